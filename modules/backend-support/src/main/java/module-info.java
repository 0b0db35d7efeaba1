/** Building blocks for storage backends. This is a library, which a backend may bundle. */
module dev.quoin.backend.support {
    requires static org.jspecify;
    requires transitive dev.quoin.api;

    exports dev.quoin.backend.support;
    exports dev.quoin.backend.support.layered;
    exports dev.quoin.backend.support.sealed;
}

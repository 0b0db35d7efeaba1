/** Encryption at rest: master keys, data keys and encrypted files. */
module dev.quoin.seal {
    requires static org.jspecify;
    requires transitive dev.quoin.api;

    exports dev.quoin.seal;
}

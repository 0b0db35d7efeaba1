/** Nodes and clusters embedded in another application, with fault injection. */
module dev.quoin.embedded {
    requires static org.jspecify;
    requires dev.quoin.distribution;
    requires dev.quoin.protocol;
    requires org.slf4j;
    requires transitive dev.quoin.api;

    exports dev.quoin.embedded;
}

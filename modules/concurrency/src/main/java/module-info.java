/** The lock and election services, which are built on the member's own API. */
@SuppressWarnings("module") // the export target is built later
module dev.quoin.concurrency {
    requires static org.jspecify;
    requires transitive dev.quoin.core;
    requires com.google.protobuf;

    exports dev.quoin.concurrency to
            dev.quoin.node;
}

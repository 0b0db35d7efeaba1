/** Assembles a member from the core, cluster control and backup. Depends on no plugin. */
@SuppressWarnings("module") // the export target is built later
module dev.quoin.node {
    requires static org.jspecify;
    requires transitive dev.quoin.backup;
    requires transitive dev.quoin.control;
    requires transitive dev.quoin.core;
    requires com.google.protobuf;
    requires org.slf4j;

    exports dev.quoin.node;
    exports dev.quoin.node.check to
            dev.quoin.distribution;
    exports dev.quoin.node.start to
            dev.quoin.distribution;
}

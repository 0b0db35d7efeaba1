/** Clusters for JUnit tests, and the node launcher for the conformance kits. */
module dev.quoin.junit {
    requires static ch.qos.logback.classic;
    requires static ch.qos.logback.core;
    requires static org.jspecify;
    requires java.logging;
    requires java.net.http;
    requires org.slf4j;
    requires transitive dev.quoin.embedded;
    requires transitive dev.quoin.testkit;
    requires transitive org.junit.jupiter.api;

    exports dev.quoin.junit;
    exports dev.quoin.junit.consensus;

    provides dev.quoin.testkit.node.NodeLauncher with
            dev.quoin.junit.kit.EmbeddedLauncher;
}

/** Cluster control: admission, membership changes, leadership, corruption checks and repair. */
module dev.quoin.control {
    requires static org.jspecify;
    requires transitive dev.quoin.core;
    requires com.google.protobuf;
    requires org.slf4j;

    exports dev.quoin.control.admission;
    exports dev.quoin.control.corruption;
    exports dev.quoin.control.leadership;
    exports dev.quoin.control.membership;
    exports dev.quoin.control.repair;
    exports dev.quoin.control.version;
    exports dev.quoin.control.view;
    exports dev.quoin.control.volume;
}

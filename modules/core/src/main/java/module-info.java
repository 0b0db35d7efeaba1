/** The core of the server: MVCC, transactions, watches, leases, auth and the apply loop. Depends on no plugin. */
module dev.quoin.core {
    requires static org.jspecify;
    requires transitive dev.quoin.api;
    requires transitive dev.quoin.protocol;
    requires com.google.gson;
    requires com.google.protobuf;
    requires com.nimbusds.jose.jwt;
    requires dev.quoin.etcd.files;
    requires org.jctools.core;
    requires org.slf4j;
    requires spring.security.crypto;

    exports dev.quoin.core.admission;
    exports dev.quoin.core.backup;
    exports dev.quoin.core.backup.restore;
    exports dev.quoin.core.backup.upload;
    exports dev.quoin.core.audit;
    exports dev.quoin.core.etcdformat;
    exports dev.quoin.core.caller;
    exports dev.quoin.core.cluster;
    exports dev.quoin.core.corruption;
    exports dev.quoin.core.inspect;
    exports dev.quoin.core.lease;
    exports dev.quoin.core.membership;
    exports dev.quoin.core.node;
    exports dev.quoin.core.peer;
    exports dev.quoin.core.quota;
    exports dev.quoin.core.repair;
    exports dev.quoin.core.rpc;
    exports dev.quoin.core.snapshot;
    exports dev.quoin.core.maintenance;
    exports dev.quoin.core.view;
    exports dev.quoin.core.watch;
}

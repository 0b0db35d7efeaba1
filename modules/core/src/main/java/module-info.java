/** The core of the server: MVCC, transactions, watches, leases, auth and the apply loop. Depends on no plugin. */
@SuppressWarnings("module") // the export targets are built later
module dev.quoin.core {
    requires static com.google.errorprone.annotations;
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

    exports dev.quoin.core.audit;
    exports dev.quoin.core.caller;
    exports dev.quoin.core.cluster;
    exports dev.quoin.core.cost;
    exports dev.quoin.core.etcdformat;
    exports dev.quoin.core.inspect;
    exports dev.quoin.core.lease;
    exports dev.quoin.core.maintenance;
    exports dev.quoin.core.membership;
    exports dev.quoin.core.peer;
    exports dev.quoin.core.quota;
    exports dev.quoin.core.rpc;
    exports dev.quoin.core.snapshot;
    exports dev.quoin.core.watch;
    exports dev.quoin.core.apply to
            dev.quoin.backup,
            dev.quoin.node;
    exports dev.quoin.core.auth.change to
            dev.quoin.node;
    exports dev.quoin.core.auth.identity to
            dev.quoin.control,
            dev.quoin.node;
    exports dev.quoin.core.auth.password to
            dev.quoin.node;
    exports dev.quoin.core.auth.rules to
            dev.quoin.backup,
            dev.quoin.control,
            dev.quoin.node;
    exports dev.quoin.core.auth.state to
            dev.quoin.node;
    exports dev.quoin.core.auth.token to
            dev.quoin.node;
    exports dev.quoin.core.concurrency to
            dev.quoin.node;
    exports dev.quoin.core.externalauth to
            dev.quoin.node;
    exports dev.quoin.core.health to
            dev.quoin.control,
            dev.quoin.node;
    exports dev.quoin.core.kv to
            dev.quoin.node;
    exports dev.quoin.core.limit to
            dev.quoin.node;
    exports dev.quoin.core.memory to
            dev.quoin.node;
    exports dev.quoin.core.pipeline to
            dev.quoin.node;
    exports dev.quoin.core.propose to
            dev.quoin.backup,
            dev.quoin.control,
            dev.quoin.node;
    exports dev.quoin.core.read to
            dev.quoin.control,
            dev.quoin.node;
    exports dev.quoin.core.recording to
            dev.quoin.node;
    exports dev.quoin.core.relay to
            dev.quoin.node;
    exports dev.quoin.core.response to
            dev.quoin.control,
            dev.quoin.node;
    exports dev.quoin.core.sort to
            dev.quoin.node;
    exports dev.quoin.core.store to
            dev.quoin.backup,
            dev.quoin.control,
            dev.quoin.node;
    exports dev.quoin.core.tuning to
            dev.quoin.control,
            dev.quoin.node;
}

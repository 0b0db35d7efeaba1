/** Reads and writes etcd's files: bbolt databases and write-ahead logs. Independent of the store. */
module dev.quoin.etcd.files {
    requires static org.jspecify;
    requires transitive dev.quoin.api;
    requires transitive dev.quoin.protocol;
    requires com.google.protobuf;

    exports dev.quoin.etcd.files.bbolt;
    exports dev.quoin.etcd.files.wal;
}

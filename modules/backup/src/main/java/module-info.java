/** Continuous backup: its format, upload and restore. */
module dev.quoin.backup {
    requires static com.google.errorprone.annotations;
    requires static org.jspecify;
    requires transitive dev.quoin.core;
    requires com.google.protobuf;
    requires org.slf4j;

    exports dev.quoin.backup;
    exports dev.quoin.backup.restore;
    exports dev.quoin.backup.upload;
}

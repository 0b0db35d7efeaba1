/** Stream compression for the log and for messages between members. */
module dev.quoin.compress {
    requires static org.jspecify;
    requires com.github.luben.zstd_jni;

    exports dev.quoin.compress;
}

/** The RocksDB storage backend. This plugin provides a service and exports no packages. */
module dev.quoin.backend.rocksdb {
    requires static com.google.errorprone.annotations;
    requires static org.jspecify;
    requires dev.quoin.api;
    requires dev.quoin.backend.support;
    requires rocksdbjni;

    provides dev.quoin.api.storage.StorageBackendProvider with
            dev.quoin.backend.rocksdb.RocksdbBackendProvider;
}

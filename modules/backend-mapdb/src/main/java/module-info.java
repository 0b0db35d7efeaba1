/** The MapDB storage backend. A plugin module: it provides a service and exports nothing. */
module dev.quoin.backend.mapdb {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires dev.quoin.backend.support;
    requires kotlin.stdlib;
    requires mapdb;

    provides dev.quoin.api.storage.StorageBackendProvider with
            dev.quoin.backend.mapdb.MapdbBackendProvider;
}

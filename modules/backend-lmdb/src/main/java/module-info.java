/** The LMDB storage backend. This plugin provides a service and exports no packages. */
module dev.quoin.backend.lmdb {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires dev.quoin.backend.support;

    provides dev.quoin.api.storage.StorageBackendProvider with
            dev.quoin.backend.lmdb.LmdbBackendProvider;
}

/** A storage backend based on SQLite. */
module com.example.sqlite {
    requires dev.quoin.api;
    requires dev.quoin.backend.support;
    requires java.sql;
    requires org.xerial.sqlitejdbc;

    provides dev.quoin.api.storage.StorageBackendProvider with
            com.example.sqlite.SqliteProvider;
}

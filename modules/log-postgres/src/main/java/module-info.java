/** A shared log in a PostgreSQL table. A plugin module: it provides a service and exports nothing. */
module dev.quoin.log.postgres {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires java.sql;
    requires org.postgresql.jdbc;

    provides dev.quoin.api.log.SharedLogProvider with
            dev.quoin.log.postgres.PostgresLogProvider;
}

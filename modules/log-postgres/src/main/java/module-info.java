/** A shared log in a PostgreSQL table. A plugin module: it provides a service and exports nothing. */
module dev.quoin.log.postgres {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires java.sql;
    requires org.postgresql.jdbc;
    // The driver has no module descriptor, so the following lines require the other JDK modules that the driver needs.
    requires java.management;
    requires java.naming;
    requires java.security.jgss;
    requires java.security.sasl;
    requires jdk.security.auth;

    provides dev.quoin.api.log.SharedLogProvider with
            dev.quoin.log.postgres.PostgresLogProvider;
}

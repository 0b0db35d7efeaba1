/** A shared log in a PostgreSQL table. A plugin module: it provides a service and exports nothing. */
module dev.quoin.log.postgres {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires java.sql;
    requires org.postgresql.jdbc;
    // The driver has no descriptor, so these name the other JDK modules that it needs.
    requires java.management;
    requires java.naming;
    requires java.security.jgss;
    requires java.security.sasl;
    requires jdk.security.auth;

    provides dev.quoin.api.log.SharedLogProvider with
            dev.quoin.log.postgres.PostgresLogProvider;
}

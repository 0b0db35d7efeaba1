package dev.quoin.tests.torture.service;

/** A log in the PostgreSQL table {@code quoin_log}. */
public interface Postgres extends LogService {
    /** Runs SQL as a superuser in the log's database on the primary, and returns one line for each row. */
    String sql(String sql);

    @Override
    default void reset() {
        sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name LIKE 'quoin %'");
        sql("DROP TABLE IF EXISTS quoin_log");
    }
}

package dev.quoin.tests.torture.service;

import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.postgres.PostgresPrograms;

/**
 * Upgrades, dumps and restores the database with PostgreSQL's own programs. It does not touch the members. Each method
 * begins and ends with a primary and two standbys, unless it says otherwise.
 */
public final class Administrator {
    private static final String RESTORE_POINT = "torture";

    private final ManualPostgres database;
    private final PostgresPrograms newest;

    Administrator(ManualPostgres database, PostgresPrograms newest) {
        this.database = database;
        this.newest = newest;
    }

    /** Returns the major version of the primary. */
    public String version() {
        return database.primary().sql("SELECT current_setting('server_version_num')::int / 10000");
    }

    /**
     * Runs {@code pg_upgrade} on the primary, and rebuilds the standbys. If the servers already run the newest version,
     * it upgrades to that version again, which also creates a new system identifier.
     */
    public void upgrade(boolean link) {
        DatabaseMachine primary = database.primary();
        PostgresPrograms old = primary.programs();
        primary.run("pg_ctl stop -D data -m fast");
        for (DatabaseMachine machine : database.machines()) {
            machine.kill();
            machine.install(newest);
        }
        primary.run("mv data old");
        ManualPostgres.initialize(primary);
        primary.run("pg_upgrade -d old -D data -U postgres -b '" + old.bin() + "'" + (link ? " --link" : ""));
        primary.run("rm -r old delete_old_cluster.sh");
        database.boot(primary);
        rebuildStandbys();
    }

    /** Dumps the log's database while members use it. */
    public void dump() {
        dump(ReplicatedPostgres.DATABASE);
    }

    private void dump(String name) {
        database.primary().run("pg_dump -Fc -f dump " + asOwner(name));
    }

    /** Locks the members out, dumps the log's database, and replaces it with an empty one. */
    public void dumpAndRecreate() {
        retire();
        dump("retired");
        createEmpty();
    }

    /** Replaces the log's database with an empty one. */
    public void recreate() {
        retire();
        createEmpty();
    }

    /** Renames the database. That succeeds only without sessions, so no member can write to it afterwards. */
    private void retire() {
        DatabaseMachine primary = database.primary();
        primary.sql("ALTER DATABASE quoin ALLOW_CONNECTIONS false");
        Poll.untilSuccess("the end of the members' sessions", DatabaseMachine.TIMEOUT, () -> {
            primary.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'quoin'");
            return primary.sql("ALTER DATABASE quoin RENAME TO retired");
        });
        primary.sql("ALTER DATABASE retired ALLOW_CONNECTIONS true");
    }

    private void createEmpty() {
        database.createDatabase();
        database.primary().sql("DROP DATABASE retired WITH (FORCE)");
    }

    /**
     * Restores the last dump into an empty database, while members may connect to it.
     *
     * @throws AssertionError if {@code pg_restore} fails
     */
    public void restoreDump(boolean inOneTransaction) {
        String options = inOneTransaction ? "--single-transaction " : "--exit-on-error ";
        database.primary().run("pg_restore " + options + asOwner(ReplicatedPostgres.DATABASE) + " dump && rm dump");
    }

    private static String asOwner(String name) {
        return "-h 127.0.0.1 -U quoin -d " + name;
    }

    /** Takes the base backup for {@link #recover}. The WAL that the primary keeps serves as its archive. */
    public void takeBaseBackup() {
        database.primary().run("pg_basebackup -D backup -c fast -N -h 127.0.0.1 -U postgres");
    }

    /** Marks the current point of the WAL, which must follow the base backup. */
    public void createRestorePoint() {
        database.primary().sql("SELECT pg_create_restore_point('" + RESTORE_POINT + "')");
        ReplicatedPostgres.commit(database.primary());
    }

    /**
     * Kills all servers, and recovers the base backup on a new timeline.
     *
     * @param toRestorePoint true to discard the commits after the restore point, and false to replay all WAL
     */
    public void recover(boolean toRestorePoint) {
        DatabaseMachine primary = database.primary();
        database.machines().forEach(DatabaseMachine::kill);
        primary.run("mv data/pg_wal archive && rm -r data && mv backup data && touch data/recovery.signal");
        // In a configuration file, these settings would reach the standbys.
        database.boot(
                primary,
                "-c restore_command='cp ../archive/%f %p' -c recovery_target_action=promote"
                        + (toRestorePoint ? " -c recovery_target_name=" + RESTORE_POINT : ""));
        primary.await("NOT pg_is_in_recovery()");
        primary.run("rm -r archive");
        rebuildStandbys();
    }

    private void rebuildStandbys() {
        database.standbys().forEach(database::rejoin);
        database.awaitHealthy();
    }
}

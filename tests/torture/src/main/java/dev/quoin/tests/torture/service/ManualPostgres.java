package dev.quoin.tests.torture.service;

import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.torture.machine.Network;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Replicated PostgreSQL that an operator fails over, as the manual describes. Each server may be behind PgBouncer. */
public final class ManualPostgres extends ReplicatedPostgres {
    private static final String PGBOUNCER = """
            [databases]
            quoin = host=127.0.0.1 port=5432 user=quoin
            [pgbouncer]
            listen_addr = 0.0.0.0
            listen_port = 6432
            unix_socket_dir =
            auth_type = any
            pool_mode = session
            default_pool_size = 50
            server_login_retry = 1
            ignore_startup_parameters = extra_float_digits
            tcp_keepidle = 3
            tcp_keepintvl = 1
            tcp_keepcnt = 3
            """;

    private static final String RECEIVED =
            "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'::pg_lsn";

    private final boolean pooled;
    private final ServiceAddresses addresses;
    private final Administrator administrator;
    private int primaryIndex;

    /**
     * Prepares the servers.
     *
     * @param pooled true if members connect through PgBouncer in session mode
     * @param newest the version to which {@link Administrator#upgrade} upgrades
     */
    public ManualPostgres(Path directory, Network network, int megabytes, boolean pooled, PostgresPrograms newest) {
        super(directory, network, megabytes, pooled ? 6432 : 5432);
        this.pooled = pooled;
        addresses = new ServiceAddresses(network, directory.resolve("hosts"));
        administrator = new Administrator(this, newest);
    }

    public ServiceAddresses addresses() {
        return addresses;
    }

    public Administrator administrator() {
        return administrator;
    }

    @Override
    String hostName(DatabaseMachine machine) {
        return machine.toString();
    }

    @Override
    public String javaOptions() {
        return addresses.javaOption();
    }

    @Override
    void install() {
        if (pooled) {
            machines().forEach(machine -> machine.append("pgbouncer.ini", PGBOUNCER));
        }
        machines().forEach(addresses::renew);
        initialize(primary());
        boot(primary());
        standbys().forEach(this::rejoin);
    }

    /** Creates an empty data directory. {@code pg_upgrade} needs equal checksum settings, whose default varies. */
    static void initialize(DatabaseMachine machine) {
        StringBuilder settings = new StringBuilder("synchronous_standby_names = 'ANY 1 (db1, db2, db3)'\n");
        SETTINGS.forEach((name, value) -> settings.append(name + " = '" + value + "'\n"));
        machine.run("initdb -D data -U postgres -A trust -E UTF8 --no-locale --no-sync --data-checksums");
        machine.append("data/postgresql.conf", settings.toString());
        machine.append("data/pg_hba.conf", ACCESS + "\n");
    }

    @Override
    public DatabaseMachine primary() {
        return machines().get(primaryIndex);
    }

    @Override
    public void boot(DatabaseMachine machine) {
        boot(machine, "");
    }

    /** Restarts a machine, and passes further options to its server. */
    void boot(DatabaseMachine machine, String options) {
        machine.reboot();
        // A standby reports its cluster_name to the primary as its own name.
        machine.launch("postgres -D data -h 0.0.0.0 -p 5432 -c cluster_name=" + machine + " " + options);
        if (pooled) {
            machine.launch("pgbouncer pgbouncer.ini");
        }
        if (machine == primary()) {
            machine.await("true");
        }
    }

    /** Restarts a former primary, and waits until it claims to be a primary again. */
    public void bootAsPrimary(DatabaseMachine former) {
        boot(former);
        former.await("NOT pg_is_in_recovery()");
    }

    @Override
    public void failOver() {
        List<DatabaseMachine> standbys = standbys();
        // The old primary may still be running. Without standbys it cannot commit, and their positions are final.
        standbys.forEach(ManualPostgres::detach);
        DatabaseMachine chosen =
                Collections.max(standbys, Comparator.comparingLong(standby -> Long.parseLong(standby.sql(RECEIVED))));
        promote(chosen);
        standbys.stream().filter(standby -> standby != chosen).forEach(other -> follow(other, chosen.connection()));
        commit(chosen);
    }

    /** Makes a standby stop receiving WAL. */
    public static void detach(DatabaseMachine standby) {
        follow(standby, "");
        standby.await("NOT EXISTS (SELECT FROM pg_stat_wal_receiver)");
    }

    /** Waits until a standby has all commits so far. */
    public void awaitCaughtUp(DatabaseMachine standby) {
        standby.await("pg_last_wal_receive_lsn() >= '" + sql("SELECT pg_current_wal_flush_lsn()") + "'");
    }

    /** Promotes a standby, whether or not it has all commits. */
    public void promote(DatabaseMachine standby) {
        standby.sql("SELECT pg_promote()");
        primaryIndex = machines().indexOf(standby);
    }

    @Override
    public void rejoin(DatabaseMachine former) {
        String source = primary().connection();
        former.reboot();
        former.run("rm -rf data && pg_basebackup -D data -c fast -N -d '" + source + "' && touch data/standby.signal");
        former.append("data/postgresql.auto.conf", "primary_conninfo = '" + source + "'\n");
        boot(former);
    }

    private static void follow(DatabaseMachine standby, String connection) {
        standby.await("pg_is_in_recovery()");
        standby.sql("ALTER SYSTEM SET primary_conninfo = '" + connection + "'");
        standby.sql("SELECT pg_reload_conf()");
    }
}

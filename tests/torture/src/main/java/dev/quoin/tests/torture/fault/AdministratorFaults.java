package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.machine.Network;
import dev.quoin.tests.torture.service.Administrator;
import dev.quoin.tests.torture.service.DatabaseMachine;
import dev.quoin.tests.torture.service.FailingProxy;
import dev.quoin.tests.torture.service.ManualPostgres;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** The operations of a database administrator that keep the log complete. The cluster must recover by itself. */
final class AdministratorFaults {
    private static final int MAX_PAUSE_MILLIS = 3000;
    private static final int MAX_LAG_MILLIS = 15_000;

    /** A proxy stays until it has failed this often, because only a few points of the protocol follow a commit. */
    private static final int PROXY_FAILURES = 100;

    /** Another fault may keep the members from the proxy. */
    private static final Duration MAX_PROXY_TIME = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private AdministratorFaults() {}

    static Runnable upgrade(Round round, Member unused) {
        Administrator administrator = beginReplacement(round);
        String before = administrator.version();
        administrator.upgrade(round.random.nextBoolean());
        round.journal.event("  upgraded PostgreSQL " + before + " to " + administrator.version());
        return () -> {};
    }

    /** Restores a complete dump into a new database of the same name. The members first find that database empty. */
    static Runnable dumpAndRestore(Round round, Member unused) {
        Administrator administrator = beginReplacement(round);
        administrator.dumpAndRecreate();
        round.sleepUpTo(MAX_PAUSE_MILLIS);
        try {
            administrator.restoreDump(round.random.nextBoolean());
            round.journal.event("  the dump is restored");
        } catch (AssertionError e) {
            round.journal.found("pg_restore fails while members run: " + e.getMessage());
        }
        return () -> {};
    }

    private static Administrator beginReplacement(Round round) {
        if (!round.impaired.isEmpty()) {
            // The victim of the first fault may then need records that the copy no longer has.
            round.sleepUpTo(MAX_LAG_MILLIS);
        }
        round.impaired.addAll(round.cluster.members());
        round.cluster.members().forEach(Member::expectReplacedLog);
        return database(round).administrator();
    }

    /** Recovers a base backup up to the end of the WAL. The log keeps its identity, so no member may exit. */
    static Runnable recoverBaseBackup(Round round, Member unused) {
        round.impaired.addAll(round.cluster.members());
        Administrator administrator = database(round).administrator();
        administrator.takeBaseBackup();
        round.sleepUpTo(MAX_PAUSE_MILLIS);
        administrator.recover(false);
        round.journal.event("  the base backup is recovered");
        return () -> {};
    }

    /** Points the primary's name at a new address. The old one drops packets, or refuses them. */
    static Runnable changeAddress(Round round, Member unused) {
        ManualPostgres database = database(round);
        Network network = round.cluster.network();
        DatabaseMachine primary = database.primary();
        String old = database.addresses().of(primary);
        boolean refuses = round.random.nextBoolean();
        database.addresses().renew(primary);
        if (refuses) {
            network.assign(old, Network.CLIENTS);
        } else {
            network.release(old);
        }
        round.journal.event(
                "  " + primary + " has moved to " + database.addresses().of(primary) + ", and " + old
                        + (refuses ? " refuses connections" : " drops packets"));
        if (round.impaired.isEmpty()) {
            long millis = PostgresFaults.awaitService(round, "the primary's new address");
            round.journal.maximum("longest pause after a move to another address, ms", millis);
        }
        return () -> network.release(old);
    }

    /** Lets a {@link FailingProxy} take over the primary's address. Without another fault, a member also restarts. */
    static Runnable failProxy(Round round, Member victim) {
        boolean restarts = round.impaired.isEmpty();
        round.impaired.addAll(round.cluster.members());
        ManualPostgres database = database(round);
        DatabaseMachine primary = database.primary();
        String address = database.addresses().of(primary);
        AtomicInteger failures = new AtomicInteger();
        round.cluster.network().assign(address, Network.CLIENTS);
        FailingProxy proxy = new FailingProxy(
                new InetSocketAddress(address, database.port()),
                new InetSocketAddress(primary.address(), database.port()),
                round.random.split(),
                failure -> {
                    failures.incrementAndGet();
                    round.journal.history("proxy: " + failure);
                    round.journal.count("proxy: " + failure, 1);
                });
        if (restarts) {
            round.journal.event("  " + victim + " restarts behind the proxy");
            victim.terminate();
            victim.start();
            round.monitor.require(
                    () -> victim.tryRead("health", Incarnation.TIMEOUT).isPresent(),
                    1,
                    () -> victim + " does not start behind a failing proxy");
        }
        long deadline = round.journal.now() + MAX_PROXY_TIME.toNanos();
        return () -> {
            while (failures.get() < PROXY_FAILURES && round.journal.now() < deadline) {
                round.journal.sleep(POLL_INTERVAL);
            }
            proxy.close();
            database.addresses().restore(primary);
            round.journal.event("  the proxy has failed " + failures + " connections");
        };
    }

    private static ManualPostgres database(Round round) {
        return round.cluster.service(ManualPostgres.class);
    }
}

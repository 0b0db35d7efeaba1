package dev.quoin.tests.torture.service;

import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.torture.machine.Daemon;
import dev.quoin.tests.torture.machine.Network;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Replicated PostgreSQL under Patroni in synchronous mode. Patroni's store is a separate Quoin member on Raft. */
public final class PatroniPostgres extends ReplicatedPostgres {
    private static final String CONFIGURATION = """
            scope: torture
            name: %1$s
            restapi: { listen: "%2$s:8008", connect_address: "%2$s:8008" }
            etcd3: { hosts: "%3$s" }
            watchdog: { mode: "off" }
            bootstrap:
              initdb: [no-locale, { encoding: UTF8 }]
              dcs:
                ttl: 20
                loop_wait: 2
                retry_timeout: 8
                synchronous_mode: true
                maximum_lag_on_failover: 1073741824
                postgresql: { use_pg_rewind: true, parameters: { %5$s } }
            postgresql:
              listen: "%2$s:5432"
              connect_address: "%2$s:5432"
              data_dir: "%4$s/data"
              pgpass: "%4$s/pgpass"
              pg_hba: ["%6$s"]
              basebackup: { checkpoint: fast }
              remove_data_directory_on_rewind_failure: true
              remove_data_directory_on_diverged_timelines: true
              authentication:
                superuser: { username: postgres, password: torture }
                replication: { username: replicator, password: torture }
            """;

    private static final String SYNCHRONOUS_PRIMARY =
            "NOT pg_is_in_recovery() AND EXISTS (SELECT FROM pg_stat_replication WHERE sync_state = 'sync')";

    private static final int HTTP_TIMEOUT_MILLIS = 5000;

    private final Path distribution;
    private @Nullable Daemon store;

    /** Prepares the servers. The distribution provides Patroni's store. */
    public PatroniPostgres(Path directory, Network network, int megabytes, Path distribution) {
        super(directory, network, megabytes, 5432);
        this.distribution = distribution;
    }

    @Override
    void install() {
        NodeSpec spec = NodeSpec.of(ServerProgram.quoin(distribution), directory.resolve("patroni.data"));
        String endpoint = Network.address(Network.CLIENTS) + ":" + spec.ports().client();
        spec.urls("http://" + endpoint, spec.ports().peerUrl()).flag("--consensus", "raft");
        store = new Daemon(spec.command(), directory.resolve("patroni-store.log"));
        awaitAny(List.of("http://" + endpoint + "/health"));
        for (DatabaseMachine machine : machines()) {
            String settings = SETTINGS.entrySet().stream()
                    .map(setting -> setting.getKey() + ": '" + setting.getValue() + "'")
                    .collect(Collectors.joining(", "));
            machine.append(
                    "patroni.yaml",
                    CONFIGURATION.formatted(machine, machine.address(), endpoint, machine.home(), settings, ACCESS));
            boot(machine);
        }
    }

    @Override
    public DatabaseMachine primary() {
        return find(SYNCHRONOUS_PRIMARY);
    }

    @Override
    public void boot(DatabaseMachine machine) {
        machine.reboot();
        machine.launch("patroni patroni.yaml");
    }

    @Override
    public void failOver() {
        commit(primary());
    }

    @Override
    public void rejoin(DatabaseMachine former) {
        boot(former);
    }

    @Override
    public void awaitHealthy() {
        super.awaitHealthy();
        // Patroni promotes only a standby that its store lists as synchronous.
        awaitAny(machines().stream()
                .map(machine -> "http://" + machine.address() + ":8008/sync")
                .toList());
        // Patroni does not sync the configuration files that it writes.
        machines().forEach(machine -> machine.run("true"));
    }

    @Override
    public void close() {
        if (store != null) {
            store.kill();
        }
        super.close();
    }

    private static void awaitAny(List<String> urls) {
        Poll.untilSuccess(
                "one of " + urls,
                DatabaseMachine.TIMEOUT,
                () -> urls.stream().filter(PatroniPostgres::isOk).findFirst().orElseThrow());
    }

    private static boolean isOk(String url) {
        try {
            URLConnection connection = URI.create(url).toURL().openConnection();
            connection.setConnectTimeout(HTTP_TIMEOUT_MILLIS);
            connection.setReadTimeout(HTTP_TIMEOUT_MILLIS);
            connection.getInputStream().close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}

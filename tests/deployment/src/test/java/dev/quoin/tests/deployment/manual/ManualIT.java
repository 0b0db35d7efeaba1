package dev.quoin.tests.deployment.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands on the manual's pages in order, on simulated machines. Most pages start from the three-member
 * cluster that {@code docs/cluster.md} bootstraps.
 */
class ManualIT {
    private static final String BOOTSTRAP_SECTION = "Found a cluster";
    private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");

    @TempDir
    private Path directory;

    private final Map<String, Machine> machines = new LinkedHashMap<>();
    private PathMapper pathMapper;

    @AfterEach
    void end() throws IOException {
        for (Machine machine : machines.values()) {
            machine.close();
        }
    }

    @Test
    void cluster() throws IOException {
        run(Page.of("cluster").steps());
    }

    @ParameterizedTest
    @ValueSource(strings = {"recovery", "monitoring", "tuning", "backends", "security"})
    void pagesForThreeMembers(String name) throws IOException {
        run(Page.of("cluster").section(BOOTSTRAP_SECTION));
        run(Page.of(name).steps());
    }

    /** The archives of both versions contain the current distribution. */
    @Test
    void install() throws IOException {
        run(Page.of("cluster").section(BOOTSTRAP_SECTION));
        for (String version : List.of("0.1.0", "0.2.0")) {
            String tree = "quoin-" + version;
            List<String> pack = List.of(
                    "ln -s $(readlink -f opt/quoin) " + tree, "tar -czf " + tree + "-linux-x86_64.tar.gz " + tree);
            run(List.of(new Step("archives", 0, List.copyOf(machines.keySet()), pack, List.of())));
        }
        run(Page.of("install").steps());
    }

    @Test
    void questions() throws IOException {
        run(Page.of("faq").steps());
    }

    @Test
    void everyAlertIsExplained() throws IOException {
        String page = Files.readString(Path.of("../../docs/monitoring.md"));
        String alerts = Files.readString(Path.of("../../deploy/monitoring/alerts.yaml"));
        assertThat(ALERT.matcher(alerts).results())
                .hasSizeGreaterThan(10)
                .allSatisfy(alert -> assertThat(page).contains("| `" + alert.group(1) + "` |"));
    }

    /**
     * Starts three etcd members from the same settings, with other variable and directory names. EtcdExchangeIT covers
     * the kubeadm section.
     */
    @Test
    void migration() throws IOException {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        for (Step step : Page.of("cluster").section(BOOTSTRAP_SECTION)) {
            run(List.of(step.edited(line -> line.replace("QUOIN_", "ETCD_")
                    .replace("/etc/quoin/member.env", "/etc/default/etcd")
                    .replace("/var/lib/quoin", "/var/lib/etcd")
                    .replace("start quoin", "start etcd"))));
        }
        run(Page.of("migration").steps().stream()
                .filter(step -> !step.section().equals("With kubeadm"))
                .toList());
    }

    private void run(List<Step> steps) throws IOException {
        if (pathMapper == null) {
            pathMapper = new PathMapper(directory);
        }
        for (Step step : steps) {
            for (String name : step.machines()) {
                if (!machines.containsKey(name)) {
                    machines.put(name, new Machine(name, pathMapper));
                }
                run(machines.get(name), step);
            }
        }
    }

    private void run(Machine machine, Step step) throws IOException {
        try {
            machine.run(step);
        } catch (AssertionError e) {
            String logs = machines.values().stream().map(Machine::logTail).reduce("", String::concat);
            throw new AssertionError(
                    "the commands in line " + step.line() + " of the section \"" + step.section() + "\": "
                            + e.getMessage() + "\n" + logs,
                    e);
        }
    }
}

package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills one member, calls every RPC, and goes beyond each limit. Writes the wall time, the member's CPU time and its
 * peak memory for each step to {@code results.md} in the run's directory. {@code docs/internals/scale.md} has the
 * results.
 *
 * <ul>
 *   <li>{@code -Dquoin.limits.keys} sets the number of keys, from which {@link Scale} derives all other sizes.
 *   <li>{@code -Dquoin.limits.memory} sets {@code --memory}.
 *   <li>{@code -Dquoin.limits.directory} keeps the data and the results in this directory. A later run with the same or
 *       a larger number of keys reuses the data.
 *   <li>{@code -Dquoin.limits.steps} is a regular expression that selects steps by name. The steps that fill the member
 *       always run, and write only the data that is missing.
 * </ul>
 */
class LimitsIT {
    private static final Scale SCALE = new Scale(Integer.getInteger("quoin.limits.keys", 10_000));
    private static final String MEMORY = System.getProperty("quoin.limits.memory", "");
    private static final String DIRECTORY = System.getProperty("quoin.limits.directory", "");
    private static final Pattern STEPS = Pattern.compile(System.getProperty("quoin.limits.steps", ".*"));

    @TempDir
    private Path temporary;

    @Test
    void servesEveryMethodAtScale() throws IOException {
        NodeSpec spec = spec(directory().resolve("data")).flag("--quota-backend-bytes", Long.toString(64L << 30));
        try (MeasuredMember member = new MeasuredMember(spec)) {
            Steps steps = steps(member, SCALE.keys() + " keys");
            runSteps(steps, member);
            steps.assertAllPassed();
            if (!steps.skippedAny()) {
                assertThat(member.called())
                        .as("the methods that have a step")
                        .containsAll(EnumSet.allOf(EtcdMethods.class));
            }
        }
    }

    private static void runSteps(Steps steps, MeasuredMember member) throws IOException {
        KeySteps keys = new KeySteps(member, SCALE);
        LeaseSteps leases = new LeaseSteps(member, SCALE);
        WatchSteps watches = new WatchSteps(member, SCALE);
        AuthSteps auth = new AuthSteps(member, SCALE);
        MaintenanceSteps maintenance = new MaintenanceSteps(member, SCALE);
        OtherSteps other = new OtherSteps(member, SCALE);
        steps.runAlways("fill-keys", keys::fill);
        steps.runAlways("fill-leases", leases::fill);
        steps.runAlways("fill-users", auth::fill);
        steps.run("lease-list", leases::list);
        steps.run("lease-renew", leases::renew);
        steps.run("count", keys::count);
        steps.run("list-pages", keys::listPages);
        steps.run("list-sorted", keys::listSorted);
        steps.run("list-too-large", keys::listTooLarge);
        steps.run("list-stream", keys::streamAll);
        steps.run("txn-compare", keys::compareRange);
        steps.run("get", keys::get);
        steps.run("status", maintenance::status);
        steps.run("hash", maintenance::hash);
        steps.run("snapshot", maintenance::snapshot);
        steps.run("put", keys::put);
        steps.run("watch-live", watches::live);
        steps.run("watch-history", watches::fromHistory);
        steps.run("auth", auth::manage);
        steps.run("members", maintenance::members);
        steps.run("lock-election", other::lockAndElect);
        steps.run("prefix-quota", other::prefixQuota);
        steps.run("prefix-usage", other::prefixUsage);
        steps.run("client-limit", other::clientLimit);
        steps.run("describe", other::describe);
        steps.run("connections", other::connections);
        steps.run("restart-kill", () -> restart(member::killAndRestart, keys, leases));
        steps.run("restart", () -> restart(member::restart, keys, leases));
        steps.run("lease-keys", leases::attachAndRevoke);
        steps.run("delete-range", keys::deleteRange);
        steps.run("compact", keys::compact);
        steps.run("defragment", keys::defragment);
    }

    private static String restart(Runnable restart, KeySteps keys, LeaseSteps leases) {
        restart.run();
        leases.assertTimed();
        return keys.count() + " and " + leases.list() + " read back";
    }

    @Test
    void refusesRequestsBeyondConfiguredLimits() throws IOException {
        NodeSpec spec = spec(temporary.resolve("flags"))
                .flag("--quota-backend-bytes", Integer.toString(FlagRefusals.QUOTA_BYTES))
                .flag("--net-max-connections", Integer.toString(FlagRefusals.MAX_CONNECTIONS));
        try (MeasuredMember member = new MeasuredMember(spec)) {
            Steps steps = steps(member, "Fixed and configured limits");
            FlagRefusals refusals = new FlagRefusals(member);
            steps.run("refuse-key", refusals::keySize);
            steps.run("refuse-value", refusals::valueSize);
            steps.run("refuse-operations", refusals::operations);
            steps.run("refuse-connections", refusals::connections);
            steps.run("refuse-bytes", refusals::quota);
            steps.assertAllPassed();
        }
    }

    /** Unless the memory is set, saves time by using the smallest budget, a shortcut and fewer members. */
    @Test
    void refusesObjectsBeforeHeapIsFull() throws IOException {
        try (MeasuredMember member = new MeasuredMember(heapSpec("leases"))) {
            Steps steps = steps(member, "Limits of the heap");
            HeapRefusals refusals = new HeapRefusals(member, MEMORY.isEmpty());
            steps.run("refuse-leases", refusals::leases);
            replaceInLongForm(member, "users");
            steps.run("refuse-users", refusals::users);
            replaceInLongForm(member, "watches");
            steps.run("refuse-watches", refusals::watches);
            replaceInLongForm(member, "streams");
            steps.run("refuse-streams", refusals::keepAliveStreams);
            // The streams of the previous step may still be closing, so this step always needs a new member.
            member.replace(heapSpec("watch-streams"));
            steps.run("refuse-watch-streams", refusals::watchStreams);
            steps.assertAllPassed();
        }
    }

    private void replaceInLongForm(MeasuredMember member, String name) {
        if (!MEMORY.isEmpty()) {
            member.replace(heapSpec(name));
        }
    }

    private NodeSpec heapSpec(String name) {
        return spec(temporary.resolve(name)).flag("--memory", MEMORY.isEmpty() ? "192MiB" : MEMORY);
    }

    private static NodeSpec spec(Path dataDir) {
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), dataDir);
        return MEMORY.isEmpty() ? spec : spec.flag("--memory", MEMORY);
    }

    private Steps steps(MeasuredMember member, String title) throws IOException {
        return new Steps(
                member,
                STEPS,
                directory().resolve("results.md"),
                MEMORY.isEmpty() ? title : title + ", --memory=" + MEMORY);
    }

    private Path directory() throws IOException {
        return DIRECTORY.isEmpty() ? temporary : Files.createDirectories(Path.of(DIRECTORY));
    }
}

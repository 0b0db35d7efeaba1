package dev.quoin.tests.simulated.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.TextFormat;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.maintenance.StoreOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.node.check.MachineFacts;
import dev.quoin.node.check.NamedCheck;
import dev.quoin.protocol.check.CheckListRequest;
import dev.quoin.protocol.check.CheckListResponse;
import dev.quoin.protocol.check.CheckResult;
import dev.quoin.protocol.check.CheckResult.Severity;
import dev.quoin.protocol.cost.CostListResponse;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.testkit.archive.MemoryArchive;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes each health check fail and clear, and runs healthy loads that look similar. */
class HealthChecksTest {
    /** The time within which a problem must be reported. */
    private static final Duration PROMPT = Duration.ofSeconds(32);

    private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT);
    private final FakeMachine machine = new FakeMachine();
    private Machine leader;
    private Machine follower;

    /** The facts that only a real process has. */
    private static final class FakeMachine implements MachineFacts {
        List<VolumeUse> volumes = List.of();
        List<Refusals> refusals = List.of();
        TlsMaterial tls;
        boolean rejectsFiles;
        long openFiles;
        long refusedConnections;
        long heapExcess;

        @Override
        public List<VolumeUse> volumes() {
            return volumes;
        }

        @Override
        public Optional<DescriptorUse> descriptors() {
            return Optional.of(new DescriptorUse(openFiles, 1000));
        }

        @Override
        public Optional<TlsMaterial> tls(Authenticator.Listener listener) {
            return Optional.ofNullable(tls);
        }

        @Override
        public boolean hasRejectedTlsFiles(Authenticator.Listener listener) {
            return rejectsFiles && listener == Authenticator.Listener.PEER;
        }

        @Override
        public List<Refusals> refusedHandshakes() {
            return refusals;
        }

        @Override
        public long refusedConnections() {
            return refusedConnections;
        }

        @Override
        public long heapExcessBytes() {
            return heapExcess;
        }
    }

    private void start() {
        cluster.machines.forEach(each -> each.facts = machine);
        leader = cluster.start().leader();
        follower = cluster.followers().getFirst();
        cluster.run(Duration.ofSeconds(5));
    }

    @AfterEach
    void stop() {
        cluster.machines.stream()
                .filter(Machine::isRunning)
                .forEach(each -> each.process().resumeAgents());
        cluster.close();
    }

    @Test
    void listsEveryCheckOfAHealthyMember() {
        start();

        assertThat(results(follower))
                .allMatch(result -> result.getSeverity() == Severity.OK
                        && result.getRemedy().isEmpty())
                .extracting(CheckResult::getId)
                .containsExactlyElementsOf(
                        Stream.of(NamedCheck.values()).map(NamedCheck::name).toList());
    }

    @Test
    void manualListsEveryCheck() throws IOException {
        assertThat(Pattern.compile("(?m)^\\| `([A-Z_]+)` \\|")
                        .matcher(Files.readString(Path.of("../../docs/checks.md")))
                        .results()
                        .map(row -> NamedCheck.valueOf(row.group(1))))
                .containsExactly(NamedCheck.values());
    }

    @Test
    void requiresRoot() {
        start();
        call(leader, EtcdMethods.AUTH_USER_ADD, "name: 'root' password: 'pw'");
        call(leader, EtcdMethods.AUTH_USER_GRANT_ROLE, "user: 'root' role: 'root'");
        call(leader, EtcdMethods.AUTH_ENABLE, "");

        assertThat(leader.call(EtcdMethods.CHECKS_LIST, CheckListRequest.getDefaultInstance())
                        .isOk())
                .isFalse();
    }

    @Test
    void reportsAMemberThatIsDownAndThenTheLostQuorum() {
        start();
        Machine other = cluster.followers().getLast();
        follower.kill();

        assertThat(await(leader, NamedCheck.MEMBER_DOWN).getSummary())
                .isEqualTo("Member " + follower.name + " is down or unreachable.");
        assertThat(leader.metric("quoin_health_check{id=\"MEMBER_DOWN\"}")).isEqualTo(1);

        other.kill();
        assertThat(await(leader, NamedCheck.QUORUM).getEvidence()).contains("reaches 1 of 3 voters");

        follower.restart();
        other.restart();
        awaitHealthy();
    }

    @Test
    void rollingRestartAndNewLearnerAreHealthy() {
        start();
        call(leader, EtcdMethods.MEMBER_ADD, "peerURLs: 'http://new:2380' isLearner: true");
        for (Machine member : cluster.machines) {
            member.stop();
            staysHealthy(15, () -> {});
            member.restart();
            member.awaitReady();
            staysHealthy(10, () -> {});
        }
    }

    @Test
    void reportsAStalledMemberAndItsLag() {
        start();
        follower.data
                .host
                .disk()
                .stallSyncsUntil(
                        cluster.simulation.now() + Duration.ofSeconds(70).toNanos());
        leader.put("key", "v").response();

        assertThat(await(leader, NamedCheck.LAG).getSubject()).isEqualTo(follower.name);
        assertThat(await(follower, NamedCheck.MEMBER_STATE).getSummary()).contains("is stalled");

        cluster.run(Duration.ofSeconds(50));
        awaitHealthy();
    }

    @Test
    void checksThatWaitForTheDiskBecomeUnknown() {
        start();
        follower.process().suspend("checks"::equals);
        cluster.run(Duration.ofSeconds(40));

        assertThat(results(follower))
                .extracting(result -> result.getId() + " " + result.getSeverity())
                .contains("DISK_SPACE UNKNOWN", "QUORUM OK");
    }

    @ParameterizedTest
    @CsvSource({"600000, 10 minutes ahead of", "-5000, 5 s behind"})
    void everyMemberNamesTheClockThatDiffersFromTheMajority(long millis, String text) {
        start();
        follower.data.host.skewWallClock(millis);
        cluster.run(PROMPT);

        for (Machine member : cluster.machines) {
            assertThat(problems(member))
                    .extracting(CheckResult::getSummary)
                    .containsExactly("The clock of member " + follower.name + " is " + text
                            + " the clocks of the other members.");
        }
        follower.data.host.skewWallClock(-millis);
        awaitHealthy();
    }

    @Test
    void reportsAnAlarmAndRecordsItInTheMinute() throws IOException {
        start();
        String alarm = " alarm: NOSPACE memberID: " + Long.toUnsignedString(follower.id());
        call(leader, EtcdMethods.MAINTENANCE_ALARM, "action: ACTIVATE" + alarm);

        assertThat(await(leader, NamedCheck.ALARM).getSubject()).isEqualTo("NOSPACE " + follower.name);

        call(leader, EtcdMethods.MAINTENANCE_ALARM, "action: DEACTIVATE" + alarm);
        awaitHealthy();
        cluster.run(Duration.ofMinutes(2));
        List<CostMinute> minutes = CostListResponse.parseFrom(call(leader, EtcdMethods.COSTS_LIST, ""))
                .getMinutesList();
        assertThat(minutes)
                .flatExtracting(CostMinute::getChecksList)
                .extracting(CheckResult::getId)
                .containsOnly("ALARM");
        assertThat(minutes.getLast().getChecksList()).isEmpty();
    }

    @Test
    void reportsHistoryThatFillsTheQuota() {
        setQuota(4 << 20);
        start();
        write(5, _ -> "key");
        staysHealthy(10, () -> {});
        write(30, _ -> "key");

        assertThat(await(follower, NamedCheck.COMPACTION).getEvidence()).contains("never been compacted");
        assertThat(await(follower, NamedCheck.STORE_QUOTA).getSummary()).matches("The store uses 8.% of its quota.");

        call(leader, EtcdMethods.KV_COMPACT, "revision: 36");
        awaitHealthy();
        // The history of one interval may be most of a store that is compacted regularly.
        write(25, _ -> "key");
        staysHealthy(300, () -> {});
        cluster.run(Duration.ofSeconds(45));
        assertThat(await(follower, NamedCheck.COMPACTION).getEvidence()).contains("no compaction for 6 minutes");
    }

    @Test
    void largeStoreOfLiveKeysNeedsNoCompaction() {
        setQuota(4 << 20);
        start();
        write(25, i -> "key" + i);

        staysHealthy(10, () -> {});
    }

    @Test
    void reportsAFailingBackupAtOnce() {
        AtomicBoolean isWritable = new AtomicBoolean(true);
        cluster.archive = new MemoryArchive() {
            @Override
            public boolean create(String name, byte[] content) throws IOException {
                if (!isWritable.get()) {
                    throw new IOException("Permission denied");
                }
                return super.create(name, content);
            }
        };
        start();
        staysHealthy(60, () -> {});
        isWritable.set(false);

        assertThat(await(leader, NamedCheck.BACKUP).getEvidence()).endsWith("Permission denied");

        isWritable.set(true);
        awaitHealthy();
        Runnable resume = leader.process().suspend("backup"::equals);
        assertThat(await(leader, NamedCheck.BACKUP).getSummary()).contains("outdated");
        resume.run();
        awaitHealthy();
    }

    @Test
    void reportsALeaderWithoutABackup() {
        start();
        cluster.archive = new MemoryArchive();
        follower.restart();
        cluster.run(PROMPT);

        assertThat(await(follower, NamedCheck.BACKUP).getSummary()).startsWith("The leader has no backup");
    }

    @Test
    void reportsAShortQueueOnlyIfItsWaitersGiveUp() {
        start();
        lock(1);
        lock(2);
        for (int restarted = 10; restarted < 15; restarted++) {
            lock(restarted);
            call(leader, EtcdMethods.LEASE_REVOKE, "ID: " + restarted);
        }
        staysHealthy(60, () -> {});

        for (int lease = 3; lease <= 5; lease++) {
            lock(lease).cancel();
        }

        assertThat(await(leader, NamedCheck.LOCK_QUEUE).getEvidence()).contains("with lease 1,", "gave up: 3.");
        cluster.run(Duration.ofMinutes(2));
        awaitHealthy();
    }

    private RecordedCall lock(int lease) {
        call(leader, EtcdMethods.LEASE_GRANT, "TTL: 3600 ID: " + lease);
        RecordedCall attempt = leader.begin(
                EtcdMethods.LOCK_LOCK, request(EtcdMethods.LOCK_LOCK, "name: 'jobs' lease: " + lease), Map.of());
        cluster.run(Duration.ofSeconds(5));
        return attempt;
    }

    @Test
    void acceptsAnElectionWithManyCandidates() {
        start();
        for (int lease = 1; lease <= 15; lease++) {
            call(leader, EtcdMethods.LEASE_GRANT, "TTL: 3600 ID: " + lease);
            leader.begin(
                    EtcdMethods.ELECTION_CAMPAIGN,
                    request(EtcdMethods.ELECTION_CAMPAIGN, "name: 'primary' value: 'node' lease: " + lease),
                    Map.of());
            cluster.run(Duration.ofMillis(100));
        }

        staysHealthy(60, () -> {});
    }

    @Test
    void reportsAWatcherThatDoesNotReadButNotOneThatPauses() {
        start();
        RecordedCall watch = follower.beginFrom(
                "10.0.0.7:4000",
                EtcdMethods.WATCH,
                request(EtcdMethods.WATCH, "create_request { key: '/app/' range_end: '/app0' }"),
                Map.of());
        cluster.run(Duration.ofSeconds(1));
        Runnable put = () -> leader.put("/app/key", "v").response();
        for (int pause = 0; pause < 4; pause++) {
            watch.ready(false);
            staysHealthy(10, put);
            watch.ready(true);
            staysHealthy(1, put);
        }

        watch.ready(false);
        staysHealthy(3, put);
        CheckResult result = await(follower, NamedCheck.BLOCKED_WATCHER);

        assertThat(result.getSubject()).isEqualTo("the client at 10.0.0.7");
        assertThat(result.getEvidence()).contains("the prefix \"/app/\" is 3 revisions behind");
        watch.ready(true);
        awaitHealthy();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesTheHolderOfAStuckLockUntilItChangesHands(boolean isClientSide) {
        start();
        for (int lease = 1; lease <= 30; lease++) {
            Machine member = cluster.machines.get(lease % 3);
            call(member, EtcdMethods.LEASE_GRANT, "TTL: 3600 ID: " + lease);
            if (isClientSide) {
                // The requests of Go's concurrency.Mutex, with keys whose names reveal nothing.
                long revision = put(member, "key: 'jobs/" + (100 - lease) + "' lease: " + lease);
                if (lease > 1) {
                    watch(member, "key: 'jobs/" + (101 - lease) + "' start_revision: " + revision);
                }
            } else {
                member.begin(
                        EtcdMethods.LOCK_LOCK,
                        request(EtcdMethods.LOCK_LOCK, "name: 'jobs' lease: " + lease),
                        Map.of());
                cluster.run(Duration.ofMillis(100));
            }
        }

        CheckResult result = await(cluster.machines.get(1), NamedCheck.LOCK_QUEUE);

        assertThat(result.getSummary()).isEqualTo("The holder of the lock \"jobs/\" does not release it.");
        assertThat(result.getEvidence()).contains("Clients that wait: 29.");
        assertThat(result.getEvidence())
                .contains(
                        "\"jobs/" + (isClientSide ? 99 : 1) + "\" with lease 1,", "The lease belongs to the client at");
        for (int lease = 1; lease <= 6; lease++) {
            call(leader, EtcdMethods.LEASE_REVOKE, "ID: " + lease);
            cluster.run(Duration.ofSeconds(3));
            staysHealthy(10, () -> {});
        }
    }

    @Test
    void fewStandbysAndClientsThatWatchTheirOwnKeysAreHealthy() {
        start();
        for (int lease = 1; lease <= 30; lease++) {
            Machine member = cluster.machines.get(lease % 3);
            call(member, EtcdMethods.LEASE_GRANT, "TTL: 3600 ID: " + lease);
            long revision = put(member, "key: 'services/" + lease + "' value: 'address' lease: " + lease);
            watch(member, "key: 'services/" + lease + "' start_revision: " + (revision + 1));
            revision = put(member, "key: 'sessions/" + lease + "' lease: " + lease);
            watch(member, "key: 'sessions/" + lease + "' start_revision: " + revision);
            if (lease <= 5) {
                leader.begin(
                        EtcdMethods.ELECTION_CAMPAIGN,
                        request(EtcdMethods.ELECTION_CAMPAIGN, "name: 'leader' value: 'v' lease: " + lease),
                        Map.of());
            }
        }

        staysHealthy(60, () -> {});
    }

    @Test
    void reportsANearlyFullDisk() {
        start();
        machine.volumes = List.of(new MachineFacts.VolumeUse(Path.of("/data"), 970L << 30, 30L << 30));

        assertThat(await(leader, NamedCheck.DISK_SPACE).getSummary())
                .isEqualTo("The disk of member " + leader.name + " is 97% full.");

        machine.volumes = List.of(new MachineFacts.VolumeUse(Path.of("/data"), 920L << 30, 80L << 30));
        awaitHealthy();
    }

    @Test
    void reportsCertificatesAsTheyExpire() {
        Authority authority = Authority.named("ca");
        IssuedCertificate issued = authority.certificate("member").issue();
        start();
        long until = issued.certificate().getNotAfter().toInstant().toEpochMilli();
        long skew =
                until - Duration.ofDays(1).toMillis() - leader.data.host.clock().wallMillis();
        cluster.machines.forEach(each -> each.data.host.skewWallClock(skew));
        machine.tls = TlsMaterial.of(
                new CertifiedKey(List.of(issued.certificate()), issued.key()),
                List.of(authority.certificate()),
                ClientCertificates.REQUIRED,
                1);

        assertThat(await(leader, NamedCheck.CERTIFICATE).getSummary())
                .isEqualTo("The certificate of member " + leader.name
                        + " for its client and peer ports expires in 24 hours.");

        cluster.machines.forEach(
                each -> each.data.host.skewWallClock(Duration.ofDays(36_500).toMillis()));
        cluster.run(PROMPT);
        assertThat(problems(leader))
                .allMatch(result -> result.getSeverity() == Severity.ERROR)
                .anyMatch(result -> result.getSummary().startsWith("The CA certificate CN=ca expired"));

        machine.tls = null;
        awaitHealthy();
    }

    @Test
    void reportsLastingFaultsOfTheProcess() {
        start();
        machine.refusals =
                List.of(new MachineFacts.Refusals("client", "10.0.0.9", "tls: unknown CA", 1, Duration.ZERO));
        machine.refusedConnections = 500;
        machine.heapExcess = 1 << 20;
        machine.rejectsFiles = true;
        staysHealthy(10, () -> {});

        machine.refusals =
                List.of(new MachineFacts.Refusals("client", "10.0.0.9", "tls: unknown CA", 3, Duration.ZERO));
        machine.openFiles = 900;
        for (int second = 0; second < 25; second++) {
            machine.refusedConnections++;
            cluster.run(Duration.ofSeconds(1));
        }

        assertThat(problems(leader))
                .extracting(CheckResult::getId)
                .containsExactly("CERTIFICATE", "TLS_HANDSHAKE", "FILE_DESCRIPTORS", "CONNECTION_LIMIT", "HEAP");
        machine.refusals = List.of();
        machine.openFiles = 0;
        machine.heapExcess = 0;
        machine.rejectsFiles = false;
        awaitHealthy();
    }

    private void setQuota(long bytes) {
        StoreOptions usual = StoreOptions.DEFAULT;
        cluster.machines.forEach(each -> each.store = new StoreOptions(
                bytes, usual.syncEntries(), usual.syncBytes(), usual.syncInterval(), usual.syncPause()));
    }

    private void write(int values, Function<Integer, String> key) {
        for (int i = 0; i < values; i++) {
            leader.put(key.apply(i), "v".repeat(100_000)).response();
        }
    }

    private long put(Machine member, String text) {
        return parse(PutResponse.parser(), call(member, EtcdMethods.KV_PUT, text))
                .getHeader()
                .getRevision();
    }

    private static void watch(Machine member, String text) {
        member.begin(EtcdMethods.WATCH, request(EtcdMethods.WATCH, "create_request { " + text + " }"), Map.of());
    }

    private CheckResult await(Machine member, NamedCheck check) {
        for (int second = 0; second < PROMPT.toSeconds(); second++) {
            cluster.run(Duration.ofSeconds(1));
            for (CheckResult result : problems(member)) {
                if (result.getId().equals(check.name())) {
                    assertThat(result.getRemedy()).isNotEmpty();
                    return result;
                }
            }
        }
        throw new AssertionError(check + " has not failed: " + problems(member));
    }

    private void awaitHealthy() {
        cluster.run(PROMPT);
        staysHealthy(1, () -> {});
    }

    private void staysHealthy(int seconds, Runnable everySecond) {
        for (int second = 0; second < seconds; second++) {
            everySecond.run();
            cluster.run(Duration.ofSeconds(1));
            cluster.machines.stream()
                    .filter(member -> member.ready)
                    .forEach(member -> assertThat(problems(member)).isEmpty());
        }
    }

    private static List<CheckResult> problems(Machine member) {
        return results(member).stream()
                .filter(result -> result.getSeverity() == Severity.WARNING || result.getSeverity() == Severity.ERROR)
                .toList();
    }

    private static List<CheckResult> results(Machine member) {
        return parse(CheckListResponse.parser(), call(member, EtcdMethods.CHECKS_LIST, ""))
                .getResultsList();
    }

    private static <T> T parse(Parser<T> parser, ByteString response) {
        try {
            return parser.parseFrom(response);
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private static ByteString call(Machine member, EtcdMethods method, String text) {
        return member.call(method, request(method, text)).response();
    }

    private static Message request(EtcdMethods method, String text) {
        Message.Builder request = method.request().newBuilderForType();
        try {
            TextFormat.merge(text, request);
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(e);
        }
        return request.build();
    }
}

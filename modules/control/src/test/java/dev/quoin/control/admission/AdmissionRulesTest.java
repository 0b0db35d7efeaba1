package dev.quoin.control.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.control.admission.Applicant.State;
import dev.quoin.control.admission.Evidence.Past;
import dev.quoin.control.admission.RepairResponse.Kind;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.MemberVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The verdicts for member a, whose initial cluster also has the members b and c. */
class AdmissionRulesTest {
    private static final InitialMembers INITIAL =
            new InitialMembers(Map.of("a", List.of("a"), "b", List.of("b"), "c", List.of("c")), "token");
    private static final MemberIdentity SELF = INITIAL.identity("a");
    private static final long NEW_ID = 99;
    private static final byte[] VOUCH = "NO_OPINION\n0\nthe member list is current".getBytes(UTF_8);

    /** The responses of a peer. Most are named after the state in which the peer lists member a. */
    enum Peer {
        SILENT,
        EMPTY,
        /** Has joined, and has no member list yet. */
        ADMITTED,
        FOUNDING,
        UNUSED,
        STARTED,
        UNLISTED,
        RESTORED,
        FOREIGN,
        TOO_NEW
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # b      | c        | state new              | state existing
            SILENT   | SILENT   | found                  | wait NO_RESPONSE
            EMPTY    | EMPTY    | found                  | wait NO_RESPONSE
            FOUNDING | SILENT   | found                  | join
            UNUSED   | UNUSED   | found                  | join
            UNUSED   | UNLISTED | found                  | join
            UNUSED   | STARTED  | refuse ALREADY_STARTED | refuse ALREADY_STARTED
            STARTED  | SILENT   | refuse ALREADY_STARTED | refuse ALREADY_STARTED
            UNLISTED | UNLISTED | found                  | refuse OTHER_MEMBERS
            RESTORED | SILENT   | join restore           | join restore
            RESTORED | FOUNDING | join restore           | join restore
            FOREIGN  | SILENT   | found                  | refuse OTHER_MEMBERS
            TOO_NEW  | UNUSED   | refuse OTHER_VERSION   | refuse OTHER_VERSION
            """)
    void withoutRepair(Peer b, Peer c, String ifNew, String ifExisting) {
        for (List<Peer> peers : List.of(List.of(b, c), List.of(c, b))) {
            assertThat(decide(false, State.NEW, Past.NONE, peers, null)).isEqualTo(ifNew);
            assertThat(decide(false, State.EXISTING, Past.NONE, peers, null)).isEqualTo(ifExisting);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # b      | c       | b's response | state new            | state existing       | removed
            EMPTY    | EMPTY   |              | found                | wait NO_RESPONSE     | wait NO_RESPONSE
            EMPTY    | SILENT  |              | wait NO_RESPONSE     | wait NO_RESPONSE     | wait NO_RESPONSE
            STARTED  | SILENT  |              | repair               | repair               | repair
            STARTED  | FOREIGN |              | wait OTHER_CLUSTER   | wait OTHER_CLUSTER   | repair
            TOO_NEW  | STARTED |              | refuse OTHER_VERSION | refuse OTHER_VERSION | refuse OTHER_VERSION
            STARTED  | STARTED | JOIN         | join with new ID     | join with new ID     | join with new ID
            RESTORED | SILENT  | JOIN         | join with new ID     | join with new ID     | join with new ID
            STARTED  | STARTED | WAIT         | wait REPAIR_PENDING  | wait REPAIR_PENDING  | wait REPAIR_PENDING
            UNLISTED | SILENT  | NOT_A_MEMBER | wait NOT_A_MEMBER    | wait NOT_A_MEMBER    | refuse NOT_A_MEMBER
            UNUSED   | UNUSED  | NEEDS_LEADER | wait NO_LEADER       | wait NO_LEADER       | wait NO_LEADER
            UNUSED   | UNUSED  | NO_OPINION   | found                | join                 | wait NO_LEADER
            UNUSED   | SILENT  | NO_OPINION   | wait NO_LEADER       | wait NO_LEADER       | wait NO_LEADER
            UNUSED   | STARTED | NO_OPINION   | wait NO_LEADER       | wait NO_LEADER       | wait NO_LEADER
            FOUNDING | EMPTY   | NO_OPINION   | found                | join                 | wait NO_LEADER
            FOUNDING | SILENT  | NO_OPINION   | wait NO_LEADER       | wait NO_LEADER       | wait NO_LEADER
            RESTORED | EMPTY   | NO_OPINION   | join restore         | join restore         | wait NO_LEADER
            RESTORED | ADMITTED | NO_OPINION  | join restore         | join restore         | wait NO_LEADER
            FOUNDING | ADMITTED | NO_OPINION  | wait NO_LEADER       | wait NO_LEADER       | wait NO_LEADER
            """)
    void withRepair(Peer b, Peer c, Kind response, String ifNew, String ifExisting, String ifRemoved) {
        assertThat(State.values())
                .extracting(state -> decide(true, state, Past.NONE, List.of(b, c), response))
                .containsExactly(ifNew, ifExisting, ifRemoved);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # repair | state    | peers   | response  | seconds | verdict
            false    | EXISTING | SILENT  |           | 999     | wait NO_RESPONSE
            true     | NEW      | EMPTY   |           | 999     | wait NO_RESPONSE
            true     | REMOVED  | SILENT  |           | 9       | wait NO_RESPONSE
            true     | REMOVED  | SILENT  |           | 10      | refuse NOT_A_MEMBER
            true     | EXISTING | STARTED | CONNECTED | 59      | wait REPAIR_PENDING
            true     | EXISTING | STARTED | CONNECTED | 60      | wait DUPLICATE_PROCESS
            """)
    void afterEarlierRounds(boolean repairs, State state, Peer peers, Kind response, int seconds, String verdict) {
        Past past = new Past(true, Duration.ofSeconds(seconds), Duration.ofSeconds(seconds));
        assertThat(decide(repairs, state, past, List.of(peers, peers), response))
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @EnumSource
    void neverFoundsOverExistingDataOrReusesAnId(State state) {
        for (Peer b : Peer.values()) {
            for (Peer c : Peer.values()) {
                List<Peer> peers = List.of(b, c);
                List<String> verdicts = new ArrayList<>(List.of(decide(false, state, Past.NONE, peers, null)));
                for (Kind response : Kind.values()) {
                    verdicts.add(decide(true, state, Past.NONE, peers, response));
                }
                if (peers.contains(Peer.STARTED) || peers.contains(Peer.RESTORED)) {
                    assertThat(verdicts).as("%s", peers).doesNotContain("found", "join");
                } else if (state != State.NEW) {
                    assertThat(verdicts).as("%s", peers).doesNotContain("found");
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # writes | source awaits | same hash | list     | later revision | verdict
            true     | false         | true      | RESTORED | false          | join
            true     | false         | true      | RESTORED |                | wait NO_RESPONSE
            true     | false         |           | RESTORED | false          | wait NO_RESPONSE
            true     | false         | true      | SILENT   | false          | wait NO_RESPONSE
            true     | false         | true      | RESTORED | true           | refuse OTHER_DATA
            true     | false         | true      | STARTED  | false          | refuse OTHER_DATA
            true     | false         | true      | UNLISTED | false          | refuse OTHER_DATA
            true     | false         | false     | RESTORED | false          | refuse OTHER_DATA
            true     | true          | true      | RESTORED | false          | refuse OTHER_DATA
            false    | false         | true      | RESTORED | false          | refuse OTHER_DATA
            """)
    void restoredMemberAndPeerWithoutHistory(
            boolean writes, boolean awaits, Boolean sameHash, Peer peer, Boolean later, String verdict) {
        assertThat(decide(new Evidence.Restored(SELF.memberId(), writes, awaits, sameHash, list(peer), later)))
                .isEqualTo(verdict);
    }

    @Test
    void waitsUnlessEveryListConfirmsThatTheIdIsUnused() {
        Applicant applicant = new Applicant("a", List.of("a"), INITIAL, "3.7.1", true, State.EXISTING, null, "test");
        RepairResponse vouch = RepairResponse.decode(VOUCH);

        for (boolean firstIsStale : List.of(true, false)) {
            Map<String, KnownCluster> lists = Map.of("b", listOfFive(firstIsStale), "c", listOfFive(!firstIsStale));
            assertThat(decide(new Evidence.Empty(
                            applicant, Past.NONE, lists, Map.of(), Map.of("b", vouch, "c", vouch), null)))
                    .isEqualTo("wait NO_LEADER");
        }
    }

    @Test
    void onlyPeersThatVouchCountTowardHalfOfTheVoters() {
        Applicant applicant = new Applicant("a", List.of("a"), INITIAL, "3.7.1", true, State.EXISTING, null, "test");
        Map<String, KnownCluster> lists = Map.of("b", listOfFive(true), "c", listOfFive(true));
        RepairResponse vouch = RepairResponse.decode(VOUCH);
        RepairResponse released = RepairResponse.decode("NO_OPINION\n0\n".getBytes(UTF_8));
        List<Map<String, RepairResponse>> rounds = List.of(
                Map.of(), Map.of("b", vouch), Map.of("b", vouch, "c", released), Map.of("b", vouch, "c", vouch));

        assertThat(rounds)
                .extracting(repairs -> decide(new Evidence.Empty(applicant, Past.NONE, lists, Map.of(), repairs, null)))
                .containsExactly("wait NO_LEADER", "wait NO_LEADER", "wait NO_LEADER", "join");
    }

    @Test
    void staleLearnerDoesNotBlockVoterThatTheQuorumNeeds() {
        Applicant applicant = new Applicant("a", List.of("a"), INITIAL, "3.7.1", true, State.EXISTING, null, "test");
        KnownMember self = new KnownMember(NEW_ID, List.of("a"), false, false);
        KnownMember learner = new KnownMember(2, List.of("b"), true, true);
        KnownMember voter = new KnownMember(3, List.of("c"), true, false);
        KnownMember removed = new KnownMember(4, List.of("d"), true, false);
        Map<String, KnownCluster> lists = Map.of(
                "b",
                new KnownCluster(SELF.clusterId(), List.of(learner, voter, removed), false, false),
                "c",
                new KnownCluster(SELF.clusterId(), List.of(self, learner, voter), false, false));
        Map<String, RepairResponse> repairs = Map.of("b", RepairResponse.VOUCH, "c", RepairResponse.VOUCH);

        assertThat(decide(new Evidence.Empty(applicant, Past.NONE, lists, Map.of(), repairs, null)))
                .startsWith("join");
    }

    private static KnownCluster listOfFive(boolean lastIsLearner) {
        List<KnownMember> members = new ArrayList<>(list(Peer.UNUSED).members());
        members.add(new KnownMember(4, List.of("d"), true, false));
        members.add(new KnownMember(5, List.of("e"), true, lastIsLearner));
        return new KnownCluster(SELF.clusterId(), members, false, false);
    }

    @Test
    void earlierReleasesReadVouchAsNoOpinion() {
        assertThat(RepairResponse.VOUCH.encode()).isEqualTo(VOUCH);
    }

    @Test
    void duplicateProcessKeepsReleasedEncoding() {
        byte[] released = "WAIT\n0\nmember 2a has these peer URLs and is still connected".getBytes(UTF_8);
        assertThat(RepairResponse.stillConnected(0x2a).encode()).isEqualTo(released);
        assertThat(RepairResponse.decode(released).kind()).isEqualTo(Kind.CONNECTED);
    }

    private static String decide(boolean repairs, State state, Past past, List<Peer> peers, Kind response) {
        MemberIdentity former = state == State.REMOVED ? SELF : null;
        Applicant applicant = new Applicant("a", List.of("a"), INITIAL, "3.7.1", repairs, state, former, "test");
        Map<String, KnownCluster> lists = new TreeMap<>();
        lists.compute("b", (_, _) -> list(peers.getFirst()));
        lists.compute("c", (_, _) -> list(peers.getLast()));
        Map<String, MemberVersion> versions = peers.contains(Peer.TOO_NEW)
                ? Map.of("b", MemberVersion.read("{\"etcdserver\":\"4.0.0\"}".getBytes(UTF_8)))
                : Map.of();
        Evidence.Empty round = new Evidence.Empty(applicant, past, lists, versions, null, null);
        if (response == null || round.lists().isEmpty()) {
            return decide(round);
        }
        Map<String, RepairResponse> responses =
                Map.of(round.lists().firstKey(), new RepairResponse(response, NEW_ID, ""));
        return decide(new Evidence.Empty(applicant, past, lists, versions, responses, null));
    }

    private static String decide(Evidence evidence) {
        return switch (AdmissionRules.decide(evidence)) {
            case Verdict.Found _ -> "found";
            case Verdict.Join join ->
                "join" + (join.awaitsRestore() ? " restore" : "")
                        + (join.identity().equals(SELF) ? "" : " with new ID");
            case Verdict.Wait wait -> "wait " + wait.cause();
            case Verdict.Repair _ -> "repair";
            case Verdict.Refuse refuse -> "refuse " + refuse.cause();
        };
    }

    private static KnownCluster list(Peer peer) {
        boolean restored = peer == Peer.RESTORED;
        boolean running = !restored && peer != Peer.FOUNDING;
        List<KnownMember> members =
                List.of(member("a", peer == Peer.STARTED), member("b", running), member("c", running));
        return switch (peer) {
            case SILENT -> null;
            case EMPTY -> new KnownCluster(0, List.of(), false, false);
            case ADMITTED -> new KnownCluster(SELF.clusterId(), List.of(), false, false);
            case FOREIGN -> new KnownCluster(7, members.subList(1, 3), false, false);
            case UNLISTED -> new KnownCluster(SELF.clusterId(), members.subList(1, 3), false, false);
            default -> new KnownCluster(SELF.clusterId(), members, restored, restored);
        };
    }

    private static KnownMember member(String name, boolean started) {
        return new KnownMember(INITIAL.identity(name).memberId(), List.of(name), started, false);
    }
}

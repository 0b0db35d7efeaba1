package dev.quoin.control.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.Membership;
import dev.quoin.control.view.ClusterView;
import dev.quoin.control.view.Views;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which membership changes are safe. The subject of a removal or promotion is member 2. */
class QuorumGuardTest {
    @ParameterizedTest
    @CsvSource({
        "ok ok ok, , , true",
        "ok unknown unknown, , , true",
        "ok down ok, UNHEALTHY, , true",
        "ok full ok, UNHEALTHY, , true",
        "ok stalled ok, UNHEALTHY, , true",
        "ok ok full, UNHEALTHY, UNHEALTHY, true",
        "ok ok stalled, UNHEALTHY, UNHEALTHY, false",
        "full ok ok, UNHEALTHY, UNHEALTHY, true",
        "ok ok recent, UNHEALTHY, UNHEALTHY, true",
        "ok ok busy, , , true",
        "ok full full, UNHEALTHY, , true",
        "ok full down, UNHEALTHY, UNHEALTHY, false",
        "ok full stalled, UNHEALTHY, UNHEALTHY, false",
        "ok ok ok ok full, , , true",
        "ok ok unstarted, MEMBER_NOT_ENOUGH_STARTED, MEMBER_NOT_ENOUGH_STARTED, true",
        "full learner, , , true",
    })
    void fullOrStalledVoterCountsAsDown(String members, EtcdError add, EtcdError remove, boolean repairs) {
        assertThat(guard(members, true).checkAdd(false)).isEqualTo(Optional.ofNullable(add));
        assertThat(guard(members, true).checkRemove(2)).isEqualTo(Optional.ofNullable(remove));
        assertThat(QuorumGuard.hasQuorumWithout(Views.of(members), 2)).isEqualTo(repairs);
        assertThat(guard(members, false).checkAdd(false)).isEmpty();
        assertThat(guard(members, false).checkRemove(2)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ok learner ok unstarted, ,",
        "ok learner unstarted unstarted, MEMBER_NOT_ENOUGH_STARTED,",
        "ok learner+down ok ok, ,",
        "ok learner ok full, ,",
        "ok learner+down ok full, LEARNER_NOT_READY,",
        "ok learner+full, LEARNER_NOT_READY,",
        "ok learner+stalled, LEARNER_NOT_READY,",
        "ok learner+behind, LEARNER_NOT_READY, LEARNER_NOT_READY",
    })
    void promotionNeedsAWorkingLearnerAndStartedVoters(String members, EtcdError strict, EtcdError lenient) {
        assertThat(guard(members, true).checkPromote(2)).isEqualTo(Optional.ofNullable(strict));
        assertThat(guard(members, false).checkPromote(2)).isEqualTo(Optional.ofNullable(lenient));
    }

    @ParameterizedTest
    @CsvSource({"full full full,", "ok ok stalled,", "ok ok down, UNHEALTHY", "ok ok recent, UNHEALTHY"})
    void learnerAdditionDependsOnlyOnConnections(String members, EtcdError error) {
        assertThat(guard(members, true).checkAdd(true)).isEqualTo(Optional.ofNullable(error));
    }

    @Test
    void learnerIsReadyAt90PercentOfLeaderLog() {
        assertThat(withProgress(Map.of(2L, 900L)).checkPromote(2)).isEmpty();
        assertThat(withProgress(Map.of(2L, 899L)).checkPromote(2)).contains(EtcdError.LEARNER_NOT_READY);
    }

    @Test
    void untrackedLearnerIsNotFound() {
        assertThat(withProgress(Map.of(3L, 1000L)).checkPromote(2)).contains(EtcdError.MEMBER_NOT_FOUND);
    }

    @Test
    void learnerIsReadyIfEngineTracksNoProgress() {
        assertThat(withProgress(Map.of()).checkPromote(2)).isEmpty();
        assertThat(withProgress(Map.of()).checkPromote(77)).contains(EtcdError.MEMBER_NOT_FOUND);
    }

    @Test
    void lastStartedVoterStaysEvenWithoutStrictMode() {
        assertThat(guard("ok unstarted", false).checkRemove(1)).contains(EtcdError.MEMBER_NOT_ENOUGH_STARTED);
    }

    private static QuorumGuard withProgress(Map<Long, Long> matches) {
        ConsensusStatus status =
                new ConsensusStatus(1, 1, true, false, 1000, 1000, 1, 1000, 0, Membership.empty(), matches);
        return new QuorumGuard(
                new ClusterView(1, status, true, Map.of()),
                guard("ok learner", true).members(),
                true);
    }

    private static QuorumGuard guard(String text, boolean strict) {
        List<Member> members = new ArrayList<>();
        for (String word : text.split(" ", -1)) {
            members.add(Member.newBuilder()
                    .setID(members.size() + 1L)
                    .setName(word.equals("unstarted") ? "" : word)
                    .setIsLearner(word.contains("learner"))
                    .build());
        }
        return new QuorumGuard(Views.of(text), members, strict);
    }
}

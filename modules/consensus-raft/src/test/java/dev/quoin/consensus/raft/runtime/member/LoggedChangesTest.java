package dev.quoin.consensus.raft.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.consensus.raft.algorithm.confchange.ChangeType;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import dev.quoin.consensus.raft.algorithm.confchange.SingleChange;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.wal.LogOptions;
import dev.quoin.consensus.raft.wal.LogStore;
import dev.quoin.testkit.consensus.RecordingMachine;
import dev.quoin.testkit.host.SimDisk;
import dev.quoin.testkit.host.SimHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests the start from a log whose membership changes were written without their commit index. */
class LoggedChangesTest {
    @Test
    void commitsAllButTheLastChange() throws IOException {
        assertThat(commitAfterStart(2, 3)).isEqualTo(2);
    }

    @Test
    void doesNotCommitASingleChange() throws IOException {
        assertThat(commitAfterStart(2, 1)).isZero();
    }

    /** The first founder would otherwise take itself for the only voter. */
    @Test
    void doesNotCommitSomeOfTheFounders() throws IOException {
        assertThat(commitAfterStart(1, 2)).isZero();
    }

    @Test
    void loggedRemovalOfTheLastVoterHasNoEffect() {
        ConfState sole = Memberships.toConfState(new Membership(Set.of(1L), Set.of(), Set.of(), Set.of(), false));

        assertThat(Memberships.after(sole, ConfChangeCodec.decode(change(ChangeType.REMOVE_NODE, 1))))
                .isEqualTo(sole);
    }

    /** The store may sync the applied changes at once, and must not get ahead of the log. */
    @Test
    void forcedChangesSurviveCrash() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            SimHost host = SimHost.alone(seed);
            LogStore log = logWithChanges(host.disk(), 1, 2);
            RecordingMachine machine = new RecordingMachine(new RecordingMachine.Durable());
            ForcedCluster.begin(
                    log,
                    new ConsensusContext(host, Path.of("/log"), new MemberIdentity(1, 1), null, machine, null),
                    new MemberChange(MemberChange.Kind.ADD_VOTER, 1, new byte[0]));
            host.disk().crash();
            assertThat(open(host.disk()).hardState().commit())
                    .as("seed %d", seed)
                    .isEqualTo(3);
        }
    }

    private static long commitAfterStart(long term, int changes) throws IOException {
        try (LogStore log = logWithChanges(SimHost.alone(1).disk(), term, changes)) {
            LoggedChanges.inferCommit(log);
            return log.hardState().commit();
        }
    }

    private static LogStore logWithChanges(SimDisk disk, long term, int changes) throws IOException {
        disk.createDirectories(Path.of("/log"));
        disk.settle();
        LogStore log = open(disk);
        log.append(
                LongStream.rangeClosed(1, changes)
                        .mapToObj(id -> change(ChangeType.ADD_NODE, id).at(term, id))
                        .toList(),
                new HardState(term, 0, 0));
        log.flush(true);
        return log;
    }

    private static LogStore open(SimDisk disk) {
        return LogStore.open(disk, Path.of("/log"), new MemberIdentity(1, 1), LogOptions.DEFAULT);
    }

    private static Entry change(ChangeType type, long id) {
        return ConfChangeCodec.singleProposal(0, new SingleChange(type, id), Entry.NO_DATA);
    }
}

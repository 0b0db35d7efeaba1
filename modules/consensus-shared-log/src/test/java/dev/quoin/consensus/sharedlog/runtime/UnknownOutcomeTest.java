package dev.quoin.consensus.sharedlog.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.SimulatedLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a log that stores a command, and then reports a failure. */
class UnknownOutcomeTest {
    /** The first byte of a command's record. */
    private static final byte COMMAND = 1;

    private final Simulation simulation = new Simulation(1);
    private final SimulatedLog log = SimulatedLog.apart(simulation, Duration.ZERO);
    private final Queue<Reason> failures = new ArrayDeque<>();

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"IO", "CORRUPT", "UNSUPPORTED"})
    void commandIsNotAppendedAgainUnlessTheLogRefusedIt(Reason reason) {
        SimCluster cluster = new SimCluster(simulation, new Engine(), Map.of(), 1);
        cluster.startAll();
        SimMember member = cluster.awaitLeader();
        failures.add(reason);

        cluster.propose(member, "a");
        simulation.runFor(Duration.ofSeconds(5));

        assertThat(failures).isEmpty();
        assertThat(SimCluster.commandsOf(member)).containsExactly("a");
    }

    private final class Engine implements ConsensusProvider {
        private final ConsensusProvider engine = new SharedLogEngineProvider();

        @Override
        public String name() {
            return engine.name();
        }

        @Override
        public String description() {
            return engine.description();
        }

        @Override
        public ConfigSpec configSpec() {
            return engine.configSpec();
        }

        @Override
        public Set<ConsensusCapability> capabilities() {
            return engine.capabilities();
        }

        @Override
        public ConsensusNode open(ConfigValues config, ConsensusContext context) {
            return engine.open(config, context, new FailingLog(log.client(context), failures));
        }
    }

    private record FailingLog(SharedLog log, Queue<Reason> failures) implements SharedLog {
        @Override
        public void append(long known, List<byte[]> records, Completion<Long> done) {
            boolean hasCommand = records.stream().anyMatch(record -> record[0] == COMMAND);
            log.append(known, records, hasCommand && !failures.isEmpty() ? failing(failures.remove(), done) : done);
        }

        private static Completion<Long> failing(Reason reason, Completion<Long> done) {
            return new Completion<>() {
                @Override
                public void done(Long position) {
                    failed(new ClusterException(reason, "the response was lost"));
                }

                @Override
                public void failed(ClusterException cause) {
                    done.failed(cause);
                }
            };
        }

        @Override
        public void read(long after, int maxBytes, Completion<LogBatch> done) {
            log.read(after, maxBytes, done);
        }

        @Override
        public void trim(long upTo, Completion<Long> done) {
            log.trim(upTo, done);
        }

        @Override
        public void close() {
            log.close();
        }
    }
}

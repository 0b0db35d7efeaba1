package dev.quoin.consensus.sharedlog.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.Entry;
import dev.quoin.consensus.sharedlog.record.RecordName;
import dev.quoin.consensus.sharedlog.record.StateEnd;
import dev.quoin.consensus.sharedlog.record.Writer;
import dev.quoin.testkit.consensus.RecordingMachine;
import java.util.List;
import org.junit.jupiter.api.Test;

class LineageTest {
    private static final int SUM = 77;

    private final RecordingMachine machine = new RecordingMachine(new RecordingMachine.Durable());
    private final Lineage lineage = new Lineage(machine, new StateChecksums(machine));

    @Test
    void doesNotVouchForEntriesThatACrashLost() {
        for (int i = 1; i <= 10; i++) {
            lineage.add(name(i), i);
        }
        restartAt(5);
        lineage.add(name(11), 20);
        restartAt(20);

        assertThat(checksumAt(5, 5)).isEqualTo(SUM);
        assertThat(checksumAt(8, 8)).isEqualTo(StateChecksums.NO_ENTRY);
        assertThat(checksumAt(11, 20)).isEqualTo(SUM);
    }

    @Test
    void reorderedAppendsNeedNoLastingRanges() {
        int count = 4 * Lineage.MAX_RANGES;
        for (int i = 1; i < count; i += 2) {
            lineage.add(name(i + 1), i);
            lineage.add(name(i), i + 1);
        }
        restartAt(count);

        assertThat(checksumAt(2, 1)).isEqualTo(SUM);
    }

    @Test
    void forgottenNameIsNeitherConfirmedNorDenied() {
        int count = Lineage.MAX_RANGES + 1;
        for (int i = 1; i <= count; i++) {
            lineage.add(name(2L * i), i);
        }
        restartAt(count);

        assertThat(checksumAt(2, 1)).isZero();
        assertThat(checksumAt(3, 2)).isEqualTo(StateChecksums.NO_ENTRY);
        assertThat(checksumAt(4, 2)).isEqualTo(SUM);
        assertThat(checksumAt(2L * count, count)).isEqualTo(SUM);
    }

    @Test
    void doesNotDenyEntriesThatAnEarlierReleaseApplied() {
        lineage.add(name(1), 1);
        restartAt(1);
        restartAt(9);

        assertThat(checksumAt(5, 5)).isZero();
        assertThat(lineage.end(9).name()).isEqualTo(RecordName.NONE);
    }

    private void restartAt(long applied) {
        lineage.save();
        machine.apply(List.of(new Entry(applied, 1, new byte[0])));
        lineage.load(applied);
    }

    private int checksumAt(long number, long index) {
        return lineage.checksumAt(new StateEnd(index, SUM, name(number), index));
    }

    private static RecordName name(long number) {
        return new RecordName(new Writer(1, 1), (byte) 1, number);
    }
}

package dev.quoin.consensus.raft.algorithm.confchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests etcd's encoding of membership changes. */
class ConfChangeCodecTest {
    private static final SingleChange ADD = new SingleChange(ChangeType.ADD_NODE, 0x8e9e05c52164694dL);

    @Test
    void olderFormHasIdTypeNodeAndContext() {
        Entry entry = ConfChangeCodec.singleProposal(5, ADD, new byte[] {'x', 'y'});
        assertThat(entry.type()).isEqualTo(EntryType.CONF_CHANGE);
        assertThat(HexFormat.of().formatHex(entry.data()))
                .isEqualTo("08051000" + "18cdd2918bd2b881cf8e01" + "22027879");
        assertThat(ConfChangeCodec.proposalId(entry)).isEqualTo(5);
        ConfChange change = ConfChangeCodec.decode(entry);
        assertThat(change.changes()).containsExactly(ADD);
        assertThat(change.context()).containsExactly('x', 'y');
        assertThat(change.entersJoint()).isFalse();
    }

    @Test
    void newerFormHasTransitionChangesAndContext() {
        ConfChange change = new ConfChange(
                Transition.JOINT_EXPLICIT,
                List.of(
                        new SingleChange(ChangeType.REMOVE_NODE, 1),
                        new SingleChange(ChangeType.ADD_LEARNER_NODE, 300)),
                new byte[] {7});
        Entry entry = ConfChangeCodec.proposal(change);
        assertThat(entry.type()).isEqualTo(EntryType.CONF_CHANGE_V2);
        assertThat(HexFormat.of().formatHex(entry.data()))
                .isEqualTo("0802" + "120408011001" + "1205080310ac02" + "1a0107");
        ConfChange read = ConfChangeCodec.decode(entry);
        assertThat(read.toString()).isEqualTo(change.toString());
        assertThat(read.shortForm()).isEqualTo("r1 l12c");
    }

    @Test
    void encodesLeaveWithoutData() {
        Entry entry = ConfChangeCodec.proposal(ConfChange.leave());
        assertThat(entry.data()).isEmpty();
        assertThat(ConfChangeCodec.decode(entry).leavesJoint()).isTrue();
    }

    @Test
    void corruptDataCausesNoUnexpectedException() {
        byte[] whole = ConfChangeCodec.singleProposal(5, ADD, new byte[20]).data();
        for (EntryType type : List.of(EntryType.CONF_CHANGE, EntryType.CONF_CHANGE_V2)) {
            for (int seed = 0; seed < 5_000; seed++) {
                Random random = new Random(seed);
                byte[] damaged = Arrays.copyOf(whole, random.nextInt(whole.length + 1));
                for (int i = 0; i < 3 && damaged.length > 0; i++) {
                    damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
                }
                try {
                    ConfChangeCodec.decode(new Entry(1, 1, type, damaged));
                } catch (ConfChangeException refused) {
                    assertThat(refused).hasMessageMatching("damaged membership change.*|un(known|expected).*");
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CONF_CHANGE, 0a0105, field 1 has wire type 2 instead of 0",
        "CONF_CHANGE, 0805120101, field 2 has wire type 2 instead of 0",
        "CONF_CHANGE, 080510011a0107, field 3 has wire type 2 instead of 0",
        "CONF_CHANGE, 0805100118072001, field 4 has wire type 0 instead of 2",
        "CONF_CHANGE, 1d07000000, fixed-width field 3",
        "CONF_CHANGE, 490700000000000000, fixed-width field 9",
        "CONF_CHANGE, 1b, wire type 3",
        "CONF_CHANGE_V2, 0a0102, field 1 has wire type 2 instead of 0",
        "CONF_CHANGE_V2, 1007, field 2 has wire type 0 instead of 2",
        "CONF_CHANGE_V2, 1807, field 3 has wire type 0 instead of 2",
        "CONF_CHANGE_V2, 12030a0101, field 1 has wire type 2 instead of 0",
        "CONF_CHANGE_V2, 1203120107, field 2 has wire type 2 instead of 0"
    })
    void rejectsWrongWireType(EntryType type, String hex, String problem) {
        assertThatThrownBy(() -> decode(type, hex))
                .isInstanceOf(ConfChangeException.class)
                .hasMessageStartingWith("damaged membership change: " + problem + " at byte ");
    }

    /** The variants of one change: plain, reordered, with a repeated field, and with unknown fields 9 and 0. */
    @ParameterizedTest
    @ValueSource(strings = {"10011807", "18071001", "180310011807", "100118074801", "4a02787910011807", "100118070000"})
    void acceptsAnyFieldOrderAndUnknownFields(String hex) {
        assertThat(decode(EntryType.CONF_CHANGE, hex).shortForm()).isEqualTo("r7");
    }

    private static ConfChange decode(EntryType type, String hex) {
        return ConfChangeCodec.decode(new Entry(1, 1, type, HexFormat.of().parseHex(hex)));
    }

    @Test
    void reportsTruncatedData() {
        byte[] data = Arrays.copyOf(
                ConfChangeCodec.singleProposal(5, ADD, new byte[20]).data(), 20);
        assertThatThrownBy(() -> ConfChangeCodec.decode(new Entry(1, 1, EntryType.CONF_CHANGE, data)))
                .isInstanceOf(ConfChangeException.class)
                .hasMessage("damaged membership change: count 20 at byte 17 of 20");
        assertThatThrownBy(() -> ConfChangeCodec.decode(Entry.proposal(data)))
                .hasMessageContaining("does not change the membership");
    }
}

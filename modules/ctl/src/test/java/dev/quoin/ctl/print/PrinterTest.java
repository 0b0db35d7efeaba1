package dev.quoin.ctl.print;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.ResponseHeader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests one response in each output format. Other tests compare the formats with etcdctl's output. */
class PrinterTest {
    private static final int RECORDS = 1000;
    private static final ResponseHeader HEADER = ResponseHeader.newBuilder()
            .setClusterId(-1)
            .setMemberId(10)
            .setRevision(7)
            .setRaftTerm(2)
            .build();
    private static final RangeResponse ONE = RangeResponse.newBuilder()
            .setHeader(HEADER)
            .setCount(1)
            .addKvs(KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k<ü"))
                    .setValue(ByteString.copyFrom(new byte[] {'v', (byte) 0xff, '\n'}))
                    .setCreateRevision(6)
                    .setModRevision(7)
                    .setVersion(2)
                    .setLease(255))
            .build();

    private static String printed(String format, boolean hex, Consumer<Printer> print) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.ISO_8859_1) {
            @Override
            public void print(String text) {
                assertThat(text.length()).as("characters held at once").isLessThan(16 << 10);
                super.print(text);
            }
        };
        print.accept(Printer.of(format, hex, out, out));
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }

    private static String get(String format, boolean hex) {
        return printed(format, hex, printer -> printer.get(ONE, false));
    }

    @Test
    void simpleFormatPrintsRawBytes() {
        assertThat(get("simple", false)).isEqualTo(Raw.ofText("k<ü") + "\nv\u00ff\n\n");
        assertThat(get("simple", true)).isEqualTo("\\x6b\\x3c\\xc3\\xbc\n\\x76\\xff\\x0a\n");
        assertThat(printed("simple", false, printer -> printer.get(ONE, true))).isEqualTo("v\u00ff\n\n");
    }

    @Test
    void jsonFormatPrintsUnquotedNumbersAndBase64Bytes() {
        assertThat(get("json", false))
                .isEqualTo("{\"header\":{\"cluster_id\":18446744073709551615,\"member_id\":10,\"revision\":7,"
                        + "\"raft_term\":2},\"kvs\":[{\"key\":\"azzDvA==\",\"create_revision\":6,\"mod_revision\":7,"
                        + "\"version\":2,\"value\":\"dv8K\",\"lease\":255}],\"count\":1}\n");
    }

    @Test
    void fieldsFormatPrintsOneQuotedFieldPerLine() {
        assertThat(get("fields", false))
                .startsWith("\"ClusterID\" : 18446744073709551615\n\"MemberID\" : 10\n\"Revision\" : 7\n")
                .contains(
                        "\"Key\" : \"" + Raw.ofText("k<ü") + "\"\n", "\"Value\" : \"v\\xff\\n\"\n", "\"Lease\" : 255\n")
                .endsWith("\"More\" : false\n\"Count\" : 1\n");
        assertThat(get("fields", true))
                .contains("\"ClusterID\" : ffffffffffffffff\n", "\"Lease\" : 00000000000000ff\n");
    }

    @Test
    void protobufFormatPrintsSerializedResponse() {
        assertThat(get("protobuf", false)).isEqualTo(Bytes.raw(ONE.toByteString()));
    }

    @Test
    void printsLargeRangeInSmallParts() {
        RangeResponse large = RangeResponse.newBuilder()
                .addAllKvs(Collections.nCopies(RECORDS, ONE.getKvs(0)))
                .build();
        String one = get("json", false);
        String record = one.substring(one.indexOf('[') + 1, one.indexOf(']'));
        assertThat(printed("json", false, printer -> printer.get(large, false)))
                .isEqualTo("{\"kvs\":[" + String.join(",", Collections.nCopies(RECORDS, record)) + "]}\n");
        assertThat(printed("simple", false, printer -> printer.get(large, false)))
                .isEqualTo(get("simple", false).repeat(RECORDS));
        assertThat(printed("fields", false, printer -> printer.get(large, false)))
                .hasLineCount(6 * RECORDS + 5);
    }

    @Test
    void printsKeysOfLargeLeaseInSmallParts() {
        String key = "k".repeat(50);
        LeaseTimeToLiveResponse lease = LeaseTimeToLiveResponse.newBuilder()
                .addAllKeys(Collections.nCopies(RECORDS, ByteString.copyFromUtf8(key)))
                .build();
        String start = "lease 0000000000000000 granted with TTL(0s), remaining(0s)";
        assertThat(printed("simple", false, printer -> printer.timeToLive(lease, true)))
                .isEqualTo(start + ", attached keys([" + String.join(" ", Collections.nCopies(RECORDS, key)) + "])\n");
        assertThat(printed("simple", false, printer -> printer.timeToLive(lease, false)))
                .isEqualTo(start + "\n");
    }

    @Test
    void rejectsUnsupportedFormat() {
        assertThatThrownBy(() -> get("table", false))
                .isInstanceOfSatisfying(
                        ExitException.class, e -> assertThat(e.code()).isEqualTo(ExitCode.BAD_FEATURE))
                .hasMessage("table not supported as output format");
        assertThatThrownBy(() -> get("xml", false)).hasMessage("unsupported output format");
    }

    @Test
    void printsLeaseIdsAs16HexDigits() {
        LeaseGrantResponse lease =
                LeaseGrantResponse.newBuilder().setID(0xab).setTTL(30).build();
        assertThat(printed("simple", false, printer -> printer.grant(lease)))
                .isEqualTo("lease 00000000000000ab granted with TTL(30s)\n");
    }
}

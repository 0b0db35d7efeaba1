package dev.quoin.server.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.audit.AuditRecord;
import dev.quoin.core.audit.AuditTargets;
import dev.quoin.core.caller.Caller;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests audit policy matching and error messages. */
class PolicyFileTest {
    private static final String EXAMPLE = """
            rules:
              - record: false
                prefixes: [/events/]
              - methods: [Put, "Auth/*"]
                prefixes: [/secrets/, /events/]
              - users: [root]
            """;

    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource({
        "alice, /secrets/a, true",
        "alice, /secret, false",
        "alice, /other, false",
        "root, /other, true",
        "root, /events/a, false",
        "alice, /events/a, false"
    })
    void firstMatchingRuleDecides(String user, String key, boolean picked) {
        assertThat(policy(EXAMPLE).picks(put(user, key))).isEqualTo(picked);
    }

    @ParameterizedTest
    @CsvSource({
        // A rule that records a prefix matches any range that overlaps the prefix. A rule that excludes a prefix
        // matches only ranges that lie entirely within it.
        "/a, /z, true, true",
        "/events/, /events0, true, false",
        "/events/1, /events/2, true, false",
        "/events/1, /z, true, true",
        "/a, /events/, false, true",
        "/a, /events/1, true, true"
    })
    void matchesOverlappingRanges(String key, String end, boolean touches, boolean touchesOthers) {
        AuditRecord deletion = record(
                "alice",
                "KV/DeleteRange",
                EtcdMethods.KV_DELETE_RANGE,
                DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setRangeEnd(ByteString.copyFromUtf8(end))
                        .build());
        assertThat(policy("rules: [{prefixes: [/events/]}]").picks(deletion)).isEqualTo(touches);
        assertThat(policy("rules: [{record: false, prefixes: [/events/]}, {}]".replace("{}", "{record: true}"))
                        .picks(deletion))
                .isEqualTo(touchesOthers);
    }

    @Test
    void alwaysRecordsDeniedCalls() {
        AuditRecord refused = new AuditRecord(
                Caller.of("alice", 1),
                "127.0.0.1:1",
                "KV/Range",
                AuditTargets.of(
                        EtcdMethods.KV_RANGE,
                        ByteBuffer.wrap(RangeRequest.getDefaultInstance().toByteArray())),
                StatusCode.PERMISSION_DENIED,
                "etcdserver: permission denied",
                0,
                0);
        assertThat(policy("rules: [{record: false}]").picks(refused)).isTrue();
    }

    @Test
    void acceptsYamlBooleanSpellings() {
        assertThat(policy("rules: [{record: FALSE, prefixes: [/events/]}, {record: on}]")
                        .picks(put("alice", "/events/a")))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "rules: [{methods: [Putt]}]; line 1: no such method: Putt; use the form KV/Put, Put or KV/*",
                "rules:\\n- methods: [Put]\\n  keys: [a]; line 3: unknown key keys",
                "rules:\\n- record: maybe; line 2: record is maybe, and must be true or false",
                "rules:\\n- users: alice; line 2: users must be a non-empty list",
                "rules: []; line 1: rules must be a non-empty list",
                "rule: []; line 1: unknown key rule",
                "- a; line 1: the file must consist of key: value lines",
                "rules:\\n- users: [a\\n- b; line 3: "
            })
    void anErrorNamesFileAndLine(String text, String why) throws IOException {
        Path file = Files.writeString(dir.resolve("policy.yaml"), text.replace("\\n", "\n"));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> PolicyFile.read(file))
                .withMessageContaining("--audit-policy: " + file + " " + why);
    }

    private Policy policy(String text) {
        try {
            return PolicyFile.read(Files.writeString(dir.resolve("policy.yaml"), text));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static AuditRecord put(String user, String key) {
        PutRequest put =
                PutRequest.newBuilder().setKey(ByteString.copyFrom(key, UTF_8)).build();
        return record(user, "KV/Put", EtcdMethods.KV_PUT, put);
    }

    static AuditRecord record(String user, String name, EtcdMethods method, Message request) {
        return new AuditRecord(
                Caller.of(user, 1),
                "127.0.0.1:1",
                name,
                AuditTargets.of(method, ByteBuffer.wrap(request.toByteArray())),
                StatusCode.OK,
                "",
                0,
                1_234_567);
    }
}

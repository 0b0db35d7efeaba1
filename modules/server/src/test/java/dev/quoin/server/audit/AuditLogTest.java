package dev.quoin.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import dev.quoin.core.audit.AuditRecord;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.server.config.AuditOptions;
import dev.quoin.server.host.ThreadHost;
import dev.quoin.testkit.host.SimHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests writing audit records to a file. */
class AuditLogTest {
    private static final String TIME = "\"ts\":\"\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z\"";

    private final ThreadHost host = new ThreadHost();

    @TempDir
    private Path dir;

    @Test
    void recordsUserMethodAndKeys() throws IOException {
        Path file = dir.resolve("audit.log");
        try (AuditLog log = AuditLog.open(host, options(file.toString(), "{}"))) {
            log.onAudit(put(ByteString.copyFromUtf8("a \"b\"")));
            log.onAudit(PolicyFileTest.record(
                    "alice",
                    "KV/Range",
                    EtcdMethods.KV_RANGE,
                    RangeRequest.newBuilder()
                            .setKey(ByteString.copyFrom(new byte[] {-1, 0}))
                            .setRangeEnd(ByteString.copyFromUtf8("\0"))
                            .build()));
        }
        List<String> lines = Files.readAllLines(file);
        assertThat(lines.get(0))
                .matches("\\{" + TIME + ",\"user\":\"alice\",\"client\":\"127.0.0.1:1\",\"method\":\"KV/Put\","
                        + "\"keys\":\\[\\{\"key\":\"a \\\\\"b\\\\\"\"}],\"code\":\"OK\",\"micros\":1234}");
        assertThat(lines.get(1)).contains("\"keys\":[{\"key_base64\":\"/wA=\",\"range_end\":\"\\u0000\"}]");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void rotatesFullFile() throws IOException {
        Path file = dir.resolve("audit.log");
        ByteString key = ByteString.copyFromUtf8("k".repeat(2000));
        for (int i = 0; i < 3; i++) {
            // Each round exceeds the file size limit of 1 MB.
            try (AuditLog log = AuditLog.open(host, options(file.toString(), "{\"maxsize\": 1}"))) {
                for (int j = 0; j < 600; j++) {
                    log.onAudit(put(key));
                }
            }
        }
        try (Stream<Path> files = Files.list(dir)) {
            long lines = 0;
            for (Path one : files.toList()) {
                lines += Files.readAllLines(one).size();
            }
            assertThat(lines).isEqualTo(1800);
        }
        assertThat(dir.toFile().list()).hasSizeBetween(3, 4);
    }

    @Test
    void countsRecordsDroppedByFailedWrites() {
        SimHost sim = SimHost.alone(1);
        try (AuditLog log = AuditLog.open(sim, options("/dev/full", "{}"))) {
            log.onAudit(put(ByteString.copyFromUtf8("a")));
            log.onAudit(put(ByteString.copyFromUtf8("b")));
        }
        assertThat(sim.meters().value("quoin_audit_dropped_total")).isEqualTo(2);
        assertThat(sim.meters().value("quoin_audit_records_total")).isZero();
    }

    @Test
    void warnsOnceIfQueueOverflowsWhileWriterMakesNoProgress() {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        var logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(AuditLog.class);
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.WARN);
        try (AuditLog log =
                AuditLog.open(SimHost.alone(1), options(dir.resolve("audit.log").toString(), "{}"))) {
            for (int i = 0; i < 20_000; i++) {
                log.onAudit(put(ByteString.copyFromUtf8("a")));
            }
            assertThat(lines.list).singleElement().asString().contains("dropping records");
        } finally {
            logger.setLevel(null);
            logger.detachAppender(lines);
        }
    }

    private static AuditOptions options(String target, String rotation) {
        return new AuditOptions(target, rotation, null);
    }

    private static AuditRecord put(ByteString key) {
        PutRequest put = PutRequest.newBuilder().setKey(key).build();
        return PolicyFileTest.record("alice", "KV/Put", EtcdMethods.KV_PUT, put);
    }
}

package dev.quoin.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.quoin.transport.grpc.peer.dial.RemotePeer;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the log lines about a peer that has not started yet. */
final class PeerStartTest {
    private static final long PEER = 0xabcdef;

    @Test
    void warnsOnlyIfThePeerStaysUnreachable() throws Exception {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getMessage().contains("reach")
                        && event.getKeyValuePairs().getFirst().value.equals(Long.toHexString(PEER))) {
                    lines.add(event.getLevel() + " " + event.getMessage());
                }
            }
        };
        appender.start();
        Logger logger = (Logger) LoggerFactory.getLogger(RemotePeer.class);
        Level usual = logger.getLevel();
        logger.setLevel(Level.INFO);
        logger.addAppender(appender);
        try (Socket notListening = new Socket();
                TestMember member = new TestMember()) {
            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            member.transport.setPeer(
                    PEER, List.of(TestMember.url((InetSocketAddress) notListening.getLocalSocketAddress())));
            assertThat(lines.poll(1, TimeUnit.MINUTES)).isEqualTo("INFO failed to reach peer");

            member.host.simulation().runFor(Duration.ofMinutes(1));
            String line = lines.poll(1, TimeUnit.MINUTES);
            // The text of the error depends on whether the connection fails at once.
            while ("INFO failed to reach peer".equals(line)) {
                line = lines.poll(1, TimeUnit.MINUTES);
            }
            assertThat(line).startsWith("WARN");
        } finally {
            logger.detachAppender(appender);
            logger.setLevel(usual);
        }
    }
}

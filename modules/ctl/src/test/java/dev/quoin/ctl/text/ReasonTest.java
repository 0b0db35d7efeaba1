package dev.quoin.ctl.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

/**
 * Tests that an error message describes the problem. The message must never end in "null", and must never consist of
 * only a file name.
 */
class ReasonTest {
    private static Throwable because(Throwable failure, Throwable cause) {
        failure.initCause(cause);
        return failure;
    }

    @Test
    void fallsBackToCauseOrTypeIfMessageIsMissing() {
        assertThat(Reason.of(because(new ConnectException(), new ClosedChannelException())))
                .isEqualTo("the connection was closed");
        assertThat(Reason.of(new ConnectException("Connection refused"))).isEqualTo("connection refused");
        assertThat(Reason.of(new IOException(new ConnectException("Connection refused"))))
                .isEqualTo("connection refused");
        assertThat(Reason.of(new ConnectException())).isEqualTo("ConnectException");
        assertThat(Reason.of(new UnknownHostException("h"))).isEqualTo("no such host");
        assertThat(Reason.of(new MalformedInputException(1))).isEqualTo("it is not UTF-8");
        assertThat(Reason.of(new IOException("Its own words"))).isEqualTo("Its own words");
    }

    @Test
    void includesFileNameOnlyOnce() {
        assertThat(Reason.of(new AccessDeniedException("f"))).isEqualTo("permission denied");
        assertThat(Reason.withFile(new NoSuchFileException("f"))).isEqualTo("f: no such file or directory");
        assertThat(Reason.withFile(new FileSystemException("f", null, "Read-only file system")))
                .isEqualTo("f: read-only file system");
        assertThat(Reason.withFile(new IOException("f is empty"))).isEqualTo("f is empty");
        assertThat(Reason.ofSystem(new IOException("No space left on device"))).isEqualTo("no space left on device");
    }
}

package dev.quoin.ctl.command.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.LinkedTransferQueue;
import org.junit.jupiter.api.Test;

class QuestionTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final LinkedTransferQueue<String> member = new LinkedTransferQueue<>();
    private final PolledQuery<String> question = new PolledQuery<>(() -> {
        try {
            return member.take();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    });

    private String answer(Duration wait, Duration valid) throws InterruptedException {
        question.start();
        return question.result(System.nanoTime() + wait.toNanos(), valid, waited -> "silent");
    }

    @Test
    void returnsFallbackOnTimeoutAndLateResultAfterwards() throws InterruptedException {
        assertThat(answer(Duration.ZERO, LONG)).isEqualTo("silent");
        member.add("first");
        assertThat(answer(LONG, LONG)).isEqualTo("first");
    }

    @Test
    void reusesPreviousResultUntilItExpires() throws InterruptedException {
        member.add("first");
        assertThat(answer(LONG, LONG)).isEqualTo("first");
        assertThat(answer(Duration.ZERO, LONG)).isEqualTo("first");
        assertThat(answer(Duration.ZERO, Duration.ZERO)).isEqualTo("silent");
        member.add("second");
        assertThat(answer(LONG, LONG)).isEqualTo("second");
    }
}

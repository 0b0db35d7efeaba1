package dev.quoin.net.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that tasks from other threads run in order, and that a connection they write to is flushed once. */
class LoopQueueTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final LoopQueue queue = TestLoops.of(channel.eventLoop());
    private final List<String> done = new ArrayList<>();
    private final Flushable connection = () -> done.add("flush");

    @Test
    void aConnectionIsFlushedAfterAllTasks() {
        for (String task : List.of("a", "b")) {
            queue.execute(() -> {
                done.add(task);
                if (task.equals("a")) {
                    queue.touched(connection);
                }
            });
        }
        channel.runPendingTasks();
        assertThat(done).containsExactly("a", "b", "flush");
    }

    @Test
    void aTaskThatFailsDoesNotStopTheOthers() {
        queue.execute(() -> {
            throw new QuietException();
        });
        queue.execute(() -> done.add("next"));
        channel.runPendingTasks();
        assertThat(done).containsExactly("next");
    }

    @Test
    void keepsRunningTasksAfterAFlushRunsOutOfMemory() {
        queue.execute(() -> queue.touched(() -> {
            throw new OutOfMemoryError("of a test");
        }));
        channel.runPendingTasks();
        queue.execute(() -> queue.touched(connection));
        channel.runPendingTasks();
        assertThat(done).containsExactly("flush");
    }

    @Test
    void flushesWritesMadeOnTheLoop() {
        queue.touched(connection);
        assertThat(done).isEmpty();
        channel.runPendingTasks();
        assertThat(done).containsExactly("flush");
    }

    /** An exception that is logged without a stack trace. */
    private static final class QuietException extends RuntimeException {
        private static final long serialVersionUID = 1;

        QuietException() {
            super("of a test", null, false, false);
        }
    }
}

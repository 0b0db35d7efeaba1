package dev.quoin.net.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultEventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that expensive tasks run one at a time, newest first, interleaved with the loop's other work. */
final class TurnsTest {
    private final DefaultEventLoop loop = new DefaultEventLoop();
    private final List<String> done = new ArrayList<>();
    private final CompletableFuture<List<String>> all = new CompletableFuture<>();

    @AfterEach
    void end() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    @Test
    void runsOtherWorkBetweenThrottledTasks() throws Exception {
        loop.execute(() -> {
            Turns turns = new Turns(loop, 3, 0, 10);
            Runnable gaveUp = () -> done.add("who gave up");
            turns.take(chunk("first"));
            turns.take(gaveUp);
            turns.goOn(chunk("oldest"));
            turns.take(chunk("newest"));
            turns.forget(gaveUp);
        });
        assertThat(all.get(60, TimeUnit.SECONDS))
                .containsExactly(
                        "first", "other after first", "newest", "other after newest", "oldest", "other after oldest");
    }

    @Test
    void skipsPausesUntilItsBurstIsSpent() throws Exception {
        int hour = (int) TimeUnit.HOURS.toMillis(1);
        loop.submit(() -> {
                    Turns turns = new Turns(loop, 0, 2 * hour, 2 * hour).withBurst(5 * hour);
                    for (String name : List.of("a", "b", "c", "d")) {
                        turns.take(() -> done.add(name));
                    }
                })
                .get();
        assertThat(done).containsExactly("a", "b", "c");
    }

    private Runnable chunk(String name) {
        return () -> {
            long begin = System.nanoTime();
            while (System.nanoTime() - begin < TimeUnit.MILLISECONDS.toNanos(1)) {
                Thread.onSpinWait();
            }
            done.add(name);
            loop.execute(() -> {
                done.add("other after " + name);
                if (name.equals("oldest")) {
                    all.complete(done);
                }
            });
        };
    }
}

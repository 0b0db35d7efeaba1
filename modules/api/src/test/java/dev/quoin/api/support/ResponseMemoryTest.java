package dev.quoin.api.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ResponseMemoryTest {
    private static final long LIMIT = 1 << 20;

    private final ResponseMemory memory = new ResponseMemory(LIMIT);

    @Test
    void bufferOfManyCallsCountsOnceUntilTheLastReleasesIt() {
        byte[] event = new byte[(int) LIMIT / 2];
        List<ResponseMemory.Share> shares = new ArrayList<>();
        List<Integer> evicted = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            int number = i;
            shares.add(memory.share(() -> 0, () -> evicted.add(number), () -> {}));
            assertThat(shares.getLast().retain(event)).isEqualTo(i + 1);
        }

        ResponseMemory.Share last = shares.removeLast();
        shares.forEach(share -> share.release(event));

        assertThat(memory.used()).isEqualTo(event.length);
        last.close();
        assertThat(memory.used()).isZero();
        assertThat(evicted).isEmpty();
    }

    @Test
    void callsThatShareOneBufferOutlastThoseThatFillTheBudget() {
        byte[] event = new byte[(int) LIMIT / 2];
        List<String> evicted = new CopyOnWriteArrayList<>();
        List<ResponseMemory.Share> shares = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            shares.add(memory.share(() -> 0, () -> evicted.add("sharer"), () -> {}));
            shares.getLast().retain(event);
        }

        for (int i = 0; i < 4; i++) {
            shares.add(memory.share(() -> LIMIT, () -> evicted.add("owner"), () -> {}));
            shares.getLast().update();
        }

        assertThat(evicted).containsOnly("owner");
        shares.forEach(ResponseMemory.Share::close);
    }

    @Test
    void callThatSendsOneBufferTwiceIsNotSpared() {
        byte[] event = new byte[(int) LIMIT / 2];
        List<String> evicted = new CopyOnWriteArrayList<>();
        ResponseMemory.Share stalled = memory.share(() -> 0, () -> evicted.add("stalled"), () -> {});
        stalled.retain(event);
        assertThat(stalled.retain(event)).isOne();

        ResponseMemory.Share later = memory.share(() -> 3 * LIMIT, () -> evicted.add("later"), () -> {});
        later.update();

        assertThat(evicted).containsExactly("stalled");
        later.close();
        assertThat(memory.used()).isZero();
    }

    @Test
    void congestionDoesNotEvictCallThatWaitsForMember() throws Exception {
        ResponseMemory.Share converting = memory.share(() -> 2 * LIMIT, () -> {}, () -> {});
        converting.awaitsClient(false);
        converting.update();
        assertThat(memory.share(() -> 0, () -> {}, () -> {}).mayGrow()).isFalse();
        CompletableFuture<Long> usedAfterEviction = new CompletableFuture<>();

        memory.share(() -> LIMIT / 2, () -> usedAfterEviction.complete(memory.used()), () -> {})
                .update();

        assertThat(usedAfterEviction.get(60, TimeUnit.SECONDS)).isEqualTo(2 * LIMIT);
        converting.close();
    }
}

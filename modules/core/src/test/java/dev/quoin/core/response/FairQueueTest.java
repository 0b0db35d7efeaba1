package dev.quoin.core.response;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private final FairQueue<Integer> queue = new FairQueue<>();

    @Test
    void rareItemPassesAFloodOverManyGroupsAndSurvivesEviction() {
        for (int i = 0; i < 3000; i++) {
            queue.add(List.of(i % 1000), i);
        }
        queue.add(List.of(-1), -1);
        for (int i = 0; i < 1000; i++) {
            queue.evict();
        }

        assertThat(List.of(queue.removeNext(), queue.removeNext())).contains(-1);
    }

    @Test
    void rareItemsCannotStarveALargeGroup() {
        for (int i = 0; i < 10; i++) {
            queue.add(List.of(0), -1);
        }
        List<Integer> served = new ArrayList<>();
        for (int i = 1; i <= 10; i++) {
            queue.add(List.of(i), i);
            served.add(queue.removeNext());
        }

        assertThat(served).contains(-1);
    }

    @Test
    void eachItemLeavesOnceAndNoGroupRemains() {
        Random random = new Random(1);
        Map<Integer, FairQueue.Node<Integer>> places = new HashMap<>();
        for (int i = 0; i < 20_000; i++) {
            places.put(
                    i,
                    queue.add(
                            Stream.generate(() -> random.nextInt(-2, 3))
                                    .limit(3)
                                    .toList(),
                            i));
            int choice = random.nextInt(4);
            if (choice < 2) {
                FairQueue.Node<Integer> place = places.remove(choice == 0 ? queue.removeNext() : queue.evict());
                assertThat(queue.remove(place)).isFalse();
            }
            assertThat(queue.size()).isEqualTo(places.size());
        }

        assertThat(places.values().stream().filter(queue::remove).count()).isEqualTo(places.size());
        assertThat(queue.heapBytes()).isZero();
    }
}

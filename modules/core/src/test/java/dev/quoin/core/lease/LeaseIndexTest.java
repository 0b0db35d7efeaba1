package dev.quoin.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LeaseIndexTest {
    @Test
    void behavesLikeMap() {
        Random random = new Random(1);
        LeaseIndex index = new LeaseIndex(random.nextLong());
        Map<Long, TimedLease> model = new HashMap<>();
        for (int i = 0; i < 30_000; i++) {
            long id = random.nextLong(-2000, 2000);
            TimedLease lease = new TimedLease(new LeaseTable.Row(id, 1, 0), 0);
            switch (random.nextInt(3)) {
                case 0 -> {
                    index.put(lease);
                    model.put(id, lease);
                }
                case 1 -> assertThat(index.putIfAbsent(lease)).isSameAs(model.putIfAbsent(id, lease));
                default -> {
                    index.remove(id);
                    model.remove(id);
                }
            }
        }
        assertThat(index.size()).isEqualTo(model.size());
        for (long id = -2000; id < 2000; id++) {
            assertThat(index.get(id)).isSameAs(model.get(id));
        }
        index.clear();
        assertThat(index.size()).isZero();
        model.keySet().forEach(id -> assertThat(index.get(id)).isNull());
    }
}

package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.testkit.rule.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the limits that a backend reports for views and deletions. */
@Rule("A backend must support maxClientViews() plus 500 open views, each with its own snapshot.")
public interface LimitTests extends StorageFixture {
    /** The declared views and the reserved ones can be open at once. At most 5,000 declared views are tested. */
    @Test
    default void supportsDeclaredAndReservedViews() {
        try (StorageBackend backend = open()) {
            assertThat(backend.maxClientViews()).isPositive();
            int count = Math.min(backend.maxClientViews(), 5000) + StorageBackend.RESERVED_VIEWS;
            List<ReadView> views = new ArrayList<>();
            for (int i = 1; i <= count; i++) {
                Records.commit(backend, i, ONE, "counter", "v" + i);
                views.add(backend.openView());
            }
            Records.commit(backend, count + 1, ONE, "counter", "last");
            assertThat(backend.sync()).isEqualTo(count + 1);
            for (int i = 1; i <= count; i++) {
                assertThat(Records.get(views.get(i - 1), ONE, "counter")).isEqualTo("v" + i);
            }
            views.forEach(ReadView::close);
        }
    }

    /** Only open views can retain too much. Otherwise, the member would limit long reads forever. */
    @Test
    @Rule("viewsRetainTooMuch() must be false without open views.")
    default void closedViewsRetainNothing() {
        try (StorageBackend backend = open()) {
            assertThat(backend.viewsRetainTooMuch()).isFalse();
            List<ReadView> views = new ArrayList<>();
            for (int i = 1; i <= 8; i++) {
                Records.commit(backend, i, ONE, "key", "v".repeat(50_000));
                views.add(backend.openView());
                backend.sync();
            }
            views.forEach(ReadView::close);
            assertThat(backend.viewsRetainTooMuch()).isFalse();
        }
    }

    /** The default quota is never below etcd's, so a backend must hold that much. */
    @Test
    @Rule("testedBytes() must be at least 2 GiB.")
    default void testedSizeCoversSmallestDefaultQuota() {
        assertThat(provider().testedBytes()).isGreaterThanOrEqualTo(2L << 30);
    }

    /** A deletion may write at least as much as any other request. */
    @Test
    @Rule("roomForDeletions() must be at least room().")
    default void roomForDeletionsIncludesRoom() {
        try (StorageBackend backend = open()) {
            Records.commit(backend, 1, ONE, "key", "value");
            backend.sync();
            assertThat(backend.roomForDeletions()).isPositive();
            // Other processes may change the volume's free space between the two calls.
            assertThat(IntStream.range(0, 100).anyMatch(_ -> backend.roomForDeletions() >= backend.room()))
                    .as("roomForDeletions() is at least room()")
                    .isTrue();
        }
    }
}

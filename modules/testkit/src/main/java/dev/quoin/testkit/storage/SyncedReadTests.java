package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.testkit.crash.DirectoryImage;
import dev.quoin.testkit.rule.Rule;
import dev.quoin.testkit.rule.RuleReporter;
import dev.quoin.testkit.storage.PlacingBackend.Placement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Repeats the read tests, which leave their data unsynced, with the data in the engine's files. */
public interface SyncedReadTests extends StorageFixture {
    /** Repeats every read test on synced, mixed and reopened data. */
    @TestFactory
    @Tag("full")
    default Stream<DynamicTest> readsSyncedMixedAndReopenedData() {
        return Stream.of(Placement.values())
                .flatMap(placement -> Stream.of(PlacedReads.class.getMethods())
                        .filter(method -> method.isAnnotationPresent(Test.class))
                        // This test syncs and reopens by itself.
                        .filter(method -> !method.getName().equals("largeValues"))
                        .sorted(Comparator.comparing(Method::getName))
                        .map(method -> placed(method, placement)));
    }

    private DynamicTest placed(Method test, Placement placement) {
        String data = placement.name().toLowerCase(Locale.ROOT);
        PlacedReads reads = new PlacedReads(this, folder().resolve(test.getName() + "-" + data), placement);
        return DynamicTest.dynamicTest(test.getName() + " on " + data + " data", () -> {
            RuleReporter.run(test, () -> PlacingBackend.invoke(reads, test));
            DirectoryImage.remove(reads.folder());
        });
    }

    /** Each view needs its own snapshot in the engine, and there are more than the usual pools hold. */
    @Test
    @Tag("full")
    @Rule("A backend must support maxClientViews() plus 500 open views, each with its own snapshot.")
    default void supportsViewsOfManySyncs() {
        try (StorageBackend backend = open()) {
            List<ReadView> views = new ArrayList<>();
            for (int i = 0; i < 140; i++) {
                Records.commit(backend, i + 1, ONE, "counter", "v" + i);
                backend.sync();
                views.add(backend.openView());
            }
            for (int i = 0; i < views.size(); i++) {
                assertThat(Records.get(views.get(i), ONE, "counter")).isEqualTo("v" + i);
                views.get(i).close();
            }
        }
    }
}

package dev.quoin.core.quota;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.quota.PrefixSize;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrefixSizesTest {
    @Test
    void findsSmallGrowingPrefixAmongManyLargerOnes() {
        PrefixSizes sizes = new PrefixSizes(new byte[0], 2);
        for (int i = 100_000; i < 200_000; i++) {
            sizes.add(bytes("/" + i + "/key"), i == 150_000 ? 1 : i, true, i == 150_000, false);
        }

        assertThat(names(sizes.finish().getPrefixesList()))
                .containsExactly("/150000/key", "/199998/key", "/199999/key");
    }

    @Test
    void groupsKeysThatAreEqualUpToTheCut() {
        PrefixSizes sizes = new PrefixSizes(bytes("p"), 10);
        String name = "p" + "k".repeat(256);
        for (String key : List.of(name, name + "1", name + "2/x")) {
            sizes.add(bytes(key), 1, true, false, false);
        }

        assertThat(sizes.finish().getPrefixesList())
                .singleElement()
                .matches(size -> size.getPrefix().toStringUtf8().equals(name) && size.getKeys() == 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "/", "a/"})
    void sumsAreExact(String root) {
        Random random = new Random(1);
        Map<String, Long> keys = new TreeMap<>();
        for (int i = 0; i < 200; i++) {
            StringBuilder key = new StringBuilder(root);
            random.ints(random.nextInt(root.isEmpty() ? 1 : 0, 6), 0, 3).forEach(c -> key.append("/a.".charAt(c)));
            keys.put(key.toString(), random.nextLong(1, 1000));
        }
        PrefixSizes sizes = new PrefixSizes(bytes(root), 1000);
        keys.forEach((key, size) -> {
            sizes.add(bytes(key), size, true, true, false);
            sizes.add(bytes(key), 1, false, false, false);
        });

        List<PrefixSize> found = sizes.finish().getPrefixesList();

        assertThat(names(found)).doesNotHaveDuplicates().isSorted().hasSizeGreaterThan(50);
        for (PrefixSize size : found) {
            String name = size.getPrefix().toStringUtf8();
            boolean isDirectory = name.endsWith("/") && name.length() > 1;
            List<Long> inside = keys.entrySet().stream()
                    .filter(key -> isDirectory
                            ? key.getKey().startsWith(name)
                            : key.getKey().equals(name))
                    .map(Map.Entry::getValue)
                    .toList();
            long sum = inside.stream().mapToLong(Long::longValue).sum();
            assertThat(List.of(size.getKeys(), size.getHistoryBytes(), size.getLiveBytes(), size.getAddedBytes()))
                    .as(name)
                    .containsExactly((long) inside.size(), (long) inside.size(), sum, sum);
        }
    }

    private static List<String> names(List<PrefixSize> sizes) {
        return sizes.stream().map(size -> size.getPrefix().toStringUtf8()).toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}

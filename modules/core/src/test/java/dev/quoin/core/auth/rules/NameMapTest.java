package dev.quoin.core.auth.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NameMapTest {
    @Test
    void behavesLikeMap() {
        compareWithModel(IntStream.range(0, 3000).mapToObj(i -> "user" + i).toList());
    }

    @Test
    void holdsManyNamesWithEqualHashCodes() {
        // "Aa" and "BB" have the same hash code.
        compareWithModel(IntStream.range(256, 512)
                .mapToObj(i -> Integer.toBinaryString(i).replace("0", "Aa").replace("1", "BB"))
                .toList());
    }

    @Test
    void changeLeavesOriginalUnchanged() {
        NameMap<Integer> map = NameMap.empty();
        for (int i = 0; i < 200; i++) {
            NameMap<Integer> changed = map.with("user" + i, i);
            assertThat(map.get("user" + i)).isNull();
            map = changed;
        }
    }

    private static void compareWithModel(List<String> names) {
        Random random = new Random(1);
        NameMap<Integer> map = NameMap.empty();
        Map<String, Integer> model = new HashMap<>();
        for (int i = 0; i < 3 * names.size(); i++) {
            String name = names.get(random.nextInt(names.size()));
            Integer value = random.nextInt(4) == 0 ? null : i;
            map = map.with(name, value);
            model.put(name, value);
        }
        for (String name : names) {
            assertThat(map.get(name)).as(name).isEqualTo(model.get(name));
        }
    }
}

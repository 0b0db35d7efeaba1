package dev.quoin.tests.compat.v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.quoin.tests.harness.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Replays one concurrent history on etcd, in the order of its indexes, and requires the same responses and events. */
final class V2Replay {
    private static final Pattern INDEX = Pattern.compile("(?<=Index\":)\\d+|(?<=\\[)\\d+(?= != )|(?<= != )\\d+(?=])");
    private static final Pattern NAME = Pattern.compile("/[\\w/]+/\\d{20}");
    private static final Pattern TTL = Pattern.compile("(?<=\"ttl\":)\\d+");
    private static final Pattern EXPIRATION = Pattern.compile("(?<=\"expiration\":\")[^\"]+");

    private final Node etcd;
    private final String root;
    /** Maps Quoin's indexes to etcd's. */
    private final Map<Long, Long> indexes = new HashMap<>(Map.of(0L, 0L));
    /** Maps Quoin's in-order keys to etcd's. */
    private final Map<String, String> names = new HashMap<>();

    private final List<JsonObject> expectedEvents = new ArrayList<>();
    private String lastName = "";

    V2Replay(Node etcd, String root) {
        this.etcd = etcd;
        this.root = root;
    }

    void compare(List<V2Call> history, List<V2Call> events) {
        // A read or a refusal follows the write that has the same index.
        history.stream()
                .sorted(Comparator.comparingLong(V2Call::index).thenComparingInt(call -> call.isWrite() ? 0 : 1))
                .forEachOrdered(this::replay);
        assertThat(events.stream().map(this::translated).toList()).containsExactlyElementsOf(expectedEvents);
    }

    private void replay(V2Call ours) {
        V2Request request = ours.request();
        String path = names.getOrDefault(request.path(), request.path());
        long prevIndex = etcdIndex(request.prevIndex());
        V2Call theirs = new V2Request(request.method(), path, request.query(), prevIndex).send(etcd);
        assertThat(ours.status()).as("Quoin: %s, etcd: %s", ours, theirs).isEqualTo(theirs.status());
        if (ours.isWrite()) {
            assertThat(indexes).as("%s", ours).doesNotContainKey(ours.index());
            indexes.put(ours.index(), theirs.index());
            if (request.method().equals("POST")) {
                assertThat(ours.key()).isGreaterThan(lastName);
                lastName = ours.key();
                names.put(lastName, theirs.key());
            }
            if (!request.query().contains("refresh") && !path.contains("/_")) {
                V2Call event = V2Request.watch(root, theirs.index()).send(etcd);
                // Quoin's watchers cannot distinguish these two actions.
                expectedEvents.add(normalized(event.body().toString().replace("compareAndDelete", "delete")));
            }
        }
        JsonObject expected = normalized(theirs.body().toString());
        assertThat(translated(ours)).as("%s", ours).isEqualTo(expected);
    }

    private long etcdIndex(long index) {
        assertThat(indexes).as("indexes of earlier writes").containsKey(index);
        return indexes.get(index);
    }

    private JsonObject translated(V2Call ours) {
        String json = replace(ours.body().toString(), NAME, name -> names.getOrDefault(name, name));
        return normalized(replace(json, INDEX, index -> Long.toString(etcdIndex(Long.parseLong(index)))));
    }

    private static JsonObject normalized(String json) {
        String rounded = replace(json, TTL, V2Replay::roundTtl);
        String timeless = EXPIRATION.matcher(rounded).replaceAll("time");
        JsonObject body = JsonParser.parseString(timeless).getAsJsonObject();
        body.remove("index");
        return body;
    }

    private static String roundTtl(String seconds) {
        return Long.toString(Math.round(Double.parseDouble(seconds) / V2Generator.TTL_UNIT));
    }

    private static String replace(String text, Pattern pattern, UnaryOperator<String> replacement) {
        return pattern.matcher(text).replaceAll(match -> replacement.apply(match.group()));
    }
}

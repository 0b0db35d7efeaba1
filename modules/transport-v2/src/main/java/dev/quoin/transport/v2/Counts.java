package dev.quoin.transport.v2;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts this member's v2 API requests, for etcd's store statistics. */
final class Counts {
    private static final List<String> ACTIONS =
            List.of("gets", "sets", "delete", "update", "create", "compareAndSwap", "compareAndDelete");

    private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();
    private final LongAdder watchers = new LongAdder();

    void count(String action, boolean succeeded) {
        String name = action.equals("get") || action.equals("set") ? action + "s" : action;
        counts.computeIfAbsent(name + (succeeded ? "Success" : "Fail"), key -> new LongAdder())
                .increment();
    }

    void watching(int change) {
        watchers.add(change);
    }

    JsonObject json() {
        JsonObject all = new JsonObject();
        Map<String, LongAdder> now = new TreeMap<>(counts);
        for (String action : ACTIONS) {
            for (String end : List.of("Success", "Fail")) {
                LongAdder count = now.get(action + end);
                all.addProperty(action + end, count == null ? 0 : count.sum());
            }
        }
        all.addProperty("watchers", watchers.sum());
        return all;
    }
}

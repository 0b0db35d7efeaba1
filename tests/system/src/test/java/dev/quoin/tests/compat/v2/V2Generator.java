package dev.quoin.tests.compat.v2;

import com.google.gson.JsonObject;
import java.util.SplittableRandom;

/**
 * Generates one client's requests, on shared keys, its own keys and a shared queue. It never updates a directory,
 * because etcd 3.5 fails that request.
 */
final class V2Generator {
    /** All TTLs are multiples of this many seconds, so that nothing expires and remaining TTLs can be rounded. */
    static final int TTL_UNIT = 10_000;

    private final SplittableRandom random;
    private final String root;
    private final String name;
    private String seenPath;
    private String seenValue = "none";
    private long seenIndex;
    private String queueHead;
    private int count;

    V2Generator(SplittableRandom random, String root, String name) {
        this.random = random;
        this.root = root;
        this.name = name;
        seenPath = root + "/shared/a";
        queueHead = root + "/queue/none";
    }

    V2Request next() {
        String area = root + "/" + pick("shared", "shared", name);
        // These names are usually directories, but may become files.
        String directory = area + pick("/d", "/d", "/d/e");
        String file = pick(area, directory) + pick("/a", "/a", "/a", "/a-b", "/_hidden");
        String ttl = "&ttl=" + TTL_UNIT * random.nextInt(1, 4);
        count++;
        String value = "value=" + name + "-" + count + pick("", ttl);
        return switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> new V2Request("PUT", pick(file, file, file, file, directory), value);
            case 4 -> new V2Request("PUT", file, value + "&prevExist=false");
            case 5 -> new V2Request("PUT", file, value + "&prevExist=true");
            case 6 -> new V2Request("PUT", file, "refresh=true" + ttl + pick("", "&prevExist=true"));
            case 7 -> new V2Request("PUT", seenPath, value + "&prevValue=" + seenValue);
            case 8 -> new V2Request("PUT", seenPath, value, seenIndex);
            case 9 -> new V2Request("DELETE", seenPath, pick("", "prevValue=" + seenValue), seenIndex);
            case 10 -> new V2Request("DELETE", file, "");
            case 11 -> new V2Request("PUT", directory, "dir=true" + pick("", ttl, ttl));
            case 12 -> new V2Request("DELETE", directory, pick("", "dir=true", "recursive=true", "recursive=true"));
            case 13, 14 -> new V2Request("POST", root + "/queue", value);
            case 15 -> V2Request.list(root + "/queue");
            case 16 -> new V2Request("DELETE", queueHead, "");
            case 17 -> V2Request.list(area);
            default -> new V2Request("GET", pick(file, file, directory), "quorum=true&sorted=true");
        };
    }

    /** Remembers a response, so that later conditional requests can succeed. */
    void observe(V2Call call) {
        JsonObject node = call.node();
        if (node == null) {
            return;
        }
        if (node.has("value")) {
            seenPath = call.key();
            seenValue = node.get("value").getAsString();
            seenIndex = node.get("modifiedIndex").getAsLong();
        } else if (node.has("nodes") && call.key().endsWith("/queue")) {
            JsonObject first = node.getAsJsonArray("nodes").get(0).getAsJsonObject();
            queueHead = first.get("key").getAsString();
        }
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}

package dev.quoin.transport.v2.answer;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.quoin.api.transport.Page;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds responses in etcd's v2 JSON format. */
public final class V2Responses {
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();
    private static final String JSON = "application/json";
    private static final String INDEX = "X-Etcd-Index";
    private static final long MILLIS = 1000;

    private V2Responses() {}

    /** The cluster ID, Raft index and term for the response headers. */
    public record Raft(String cluster, long index, long term) {}

    /**
     * Returns the response to a key request.
     *
     * @param bare whether to omit the nodes and report only success
     */
    public static Page event(Event event, Raft raft, boolean bare) {
        return event(event, raft, bare, event.isCreated() ? 201 : 200);
    }

    /** Returns the response to a watch that saw a change. */
    public static Page watched(Event event, Raft raft) {
        return event(event, raft, false, 200);
    }

    private static Page event(Event event, Raft raft, boolean bare, int status) {
        JsonObject body = new JsonObject();
        body.addProperty("action", event.action());
        if (!bare) {
            body.add("node", node(event.node()));
            if (event.before() != null) {
                body.add("prevNode", node(event.before()));
            }
        }
        return page(status, GSON.toJson(body) + "\n", event.index(), raft);
    }

    /** Returns the response to a watch that ended without a change. */
    public static Page nothing(long index, Raft raft) {
        return page(200, "", index, raft);
    }

    private static Page page(int status, String body, long index, Raft raft) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("X-Etcd-Cluster-Id", raft.cluster());
        headers.put(INDEX, Long.toString(index));
        headers.put("X-Raft-Index", Long.toString(raft.index()));
        headers.put("X-Raft-Term", Long.toString(raft.term()));
        return Page.of(status, JSON, headers, body);
    }

    private static JsonObject node(ShownNode node) {
        JsonObject shown = new JsonObject();
        if (!node.key().isEmpty()) {
            shown.addProperty("key", node.key());
        }
        if (node.value() != null) {
            shown.addProperty("value", node.value());
        }
        if (node.dir()) {
            shown.addProperty("dir", true);
        }
        if (node.expires() > 0) {
            shown.addProperty("expiration", Instant.ofEpochMilli(node.expires()).toString());
            long left = Math.ceilDiv(node.expires() - System.currentTimeMillis(), MILLIS);
            if (left > 0) {
                shown.addProperty("ttl", left);
            }
        }
        if (!node.nodes().isEmpty()) {
            JsonArray nodes = new JsonArray();
            node.nodes().forEach(inner -> nodes.add(node(inner)));
            shown.add("nodes", nodes);
        }
        if (node.modified() > 0) {
            shown.addProperty("modifiedIndex", node.modified());
            shown.addProperty("createdIndex", node.created());
        }
        return shown;
    }

    /** Returns the error response to a key request. */
    public static Page error(V2Error error) {
        JsonObject body = new JsonObject();
        body.addProperty("errorCode", error.code());
        body.addProperty("message", error.text());
        if (!error.reason().isEmpty()) {
            body.addProperty("cause", error.reason());
        }
        body.addProperty("index", error.index());
        return Page.of(error.status(), JSON, Map.of(INDEX, Long.toString(error.index())), GSON.toJson(body) + "\n");
    }

    /** Returns a response with any JSON body. */
    public static Page json(int status, JsonElement body) {
        return Page.of(status, JSON, Map.of(), GSON.toJson(body) + "\n");
    }

    /** Returns the error response to a request that is not for a key. */
    public static Page refusal(int status, String message) {
        JsonObject body = new JsonObject();
        body.addProperty("message", message);
        return Page.of(status, JSON, Map.of(), GSON.toJson(body));
    }
}

package dev.quoin.tests.compat.v2;

import com.google.gson.JsonObject;

/**
 * A request and its response.
 *
 * @param index the store index at which the request took effect
 */
record V2Call(V2Request request, int status, long index, JsonObject body) {
    boolean isWrite() {
        return status < 300 && !request.method().equals("GET");
    }

    JsonObject node() {
        return body.getAsJsonObject("node");
    }

    String key() {
        return node().get("key").getAsString();
    }
}

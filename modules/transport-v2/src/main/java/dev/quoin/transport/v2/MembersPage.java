package dev.quoin.transport.v2;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberAddResponse;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.MemberUpdateRequest;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.transport.v2.answer.V2Responses;
import dev.quoin.transport.v2.api.Api;
import dev.quoin.transport.v2.api.ApiException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves {@code /v2/members} and {@code /v2/machines}, which list and change the cluster membership. */
final class MembersPage implements V2Pages.BlockingHandler {
    private static final String JSON = "application/json";

    @Override
    public Page response(PageRequest request, String rest, Api api) {
        String id = rest.startsWith("/") ? rest.substring(1) : rest;
        try {
            return switch (request.method()) {
                case "GET" -> get(api, id);
                case "POST" -> add(request, api);
                case "PUT", "DELETE" -> id.isEmpty() ? Page.onlyAllowed("GET,POST") : change(request, api, id);
                default -> Page.onlyAllowed("GET,POST,DELETE,PUT");
            };
        } catch (ApiException e) {
            if (e.text().equals("etcdserver: member not found")) {
                return V2Responses.refusal(404, "No such member: " + id);
            }
            if (e.text().contains("already exist")) {
                return V2Responses.refusal(409, e.text());
            }
            throw e;
        }
    }

    /** Returns the client URLs of all members, which the earliest client versions request. */
    Page machines(PageRequest request, String rest, Api api) {
        return request.method().equals("GET") || request.method().equals("HEAD")
                ? Page.text(members(api).stream()
                        .flatMap(member -> member.getClientURLsList().stream())
                        .collect(Collectors.joining(", ")))
                : Page.onlyAllowed("GET,HEAD");
    }

    static List<Member> members(Api api) {
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(false).build();
        return api.call(EtcdMethods.MEMBER_LIST, request, MemberListResponse.class)
                .getMembersList();
    }

    static StatusResponse status(Api api) {
        return api.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), StatusResponse.class);
    }

    private static Page get(Api api, String which) {
        if (which.isEmpty()) {
            JsonArray all = new JsonArray();
            members(api).forEach(member -> all.add(json(member)));
            JsonObject body = new JsonObject();
            body.add("members", all);
            return V2Responses.json(200, body);
        }
        if (!which.equals("leader")) {
            return V2Responses.refusal(404, "Not found");
        }
        long leader = status(api).getLeader();
        return members(api).stream()
                .filter(member -> member.getID() == leader)
                .findFirst()
                .map(member -> V2Responses.json(200, json(member)))
                .orElseGet(() -> V2Responses.refusal(503, "During election"));
    }

    private static JsonObject json(Member member) {
        JsonObject json = new JsonObject();
        json.addProperty("id", Long.toHexString(member.getID()));
        json.addProperty("name", member.getName());
        json.add("peerURLs", array(member.getPeerURLsList()));
        json.add("clientURLs", array(member.getClientURLsList()));
        return json;
    }

    private static JsonArray array(List<String> texts) {
        JsonArray array = new JsonArray();
        texts.forEach(array::add);
        return array;
    }

    private static Page add(PageRequest request, Api api) {
        String type = String.valueOf(request.headers().apply("content-type"));
        if (!type.startsWith(JSON)) {
            return V2Responses.refusal(415, "Bad Content-Type " + type + ", accept application/json");
        }
        List<String> urls = peerUrls(request);
        if (urls == null) {
            return V2Responses.refusal(400, "expected a JSON object with peerURLs");
        }
        MemberAddRequest add =
                MemberAddRequest.newBuilder().addAllPeerURLs(urls).build();
        Member member =
                api.call(EtcdMethods.MEMBER_ADD, add, MemberAddResponse.class).getMember();
        return V2Responses.json(201, json(member));
    }

    private static Page change(PageRequest request, Api api, String text) {
        long id;
        try {
            id = Long.parseUnsignedLong(text, 16);
        } catch (NumberFormatException e) {
            return V2Responses.refusal(404, "No such member: " + text);
        }
        if (request.method().equals("DELETE")) {
            MemberRemoveRequest remove =
                    MemberRemoveRequest.newBuilder().setID(id).build();
            api.call(EtcdMethods.MEMBER_REMOVE, remove, Message.class);
        } else {
            List<String> urls = peerUrls(request);
            if (urls == null) {
                return V2Responses.refusal(400, "expected a JSON object with peerURLs");
            }
            MemberUpdateRequest update = MemberUpdateRequest.newBuilder()
                    .setID(id)
                    .addAllPeerURLs(urls)
                    .build();
            api.call(EtcdMethods.MEMBER_UPDATE, update, Message.class);
        }
        return Page.of(204, JSON, Map.of(), "");
    }

    private static @Nullable List<String> peerUrls(PageRequest request) {
        try {
            JsonArray all = JsonParser.parseString(new String(request.body(), StandardCharsets.UTF_8))
                    .getAsJsonObject()
                    .getAsJsonArray("peerURLs");
            return all == null
                    ? null
                    : all.asList().stream().map(JsonElement::getAsString).toList();
        } catch (JsonParseException | IllegalStateException | ClassCastException e) {
            return null;
        }
    }
}

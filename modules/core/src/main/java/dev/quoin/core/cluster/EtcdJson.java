package dev.quoin.core.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.quoin.api.consensus.Membership;
import dev.quoin.protocol.rpc.Member;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** etcd's JSON encoding of members and the consensus configuration. IDs are unsigned 64-bit numbers. */
public final class EtcdJson {
    private static final String CHANGE = "membership change";
    private static final String PROMOTES = "isPromote";
    /** A field that only Quoin writes. etcd ignores it. */
    private static final String MAX_LEARNERS = "maxLearners";

    private EtcdJson() {}

    /** Encodes a member. */
    public static byte[] member(Member member) {
        return bytes(json(member));
    }

    /**
     * Encodes the context of a membership change.
     *
     * @param promotes whether the change promotes a learner
     */
    public static byte[] memberChange(Member member, boolean promotes) {
        JsonObject json = json(member);
        json.addProperty(PROMOTES, promotes);
        return bytes(json);
    }

    /**
     * Encodes the context of a learner addition.
     *
     * @param limit the proposer's limit on the number of learners
     */
    static byte[] learnerAddition(Member learner, long limit) {
        JsonObject json = json(learner);
        json.addProperty(PROMOTES, false);
        json.addProperty(MAX_LEARNERS, limit);
        return bytes(json);
    }

    /**
     * Decodes the learner limit from the context of a learner addition.
     *
     * @param absent the result if the context has no limit
     */
    static long learnerLimit(byte[] json, long absent) {
        return reading(CHANGE, json, root -> {
            JsonElement limit = root.get(MAX_LEARNERS);
            return limit == null ? absent : limit.getAsLong();
        });
    }

    /** Encodes the peer URLs and learner flag of a member. */
    public static String raftAttributes(Member member) {
        return part(json(member), "peerURLs", "isLearner");
    }

    /** Encodes the name and client URLs of a member. */
    public static String attributes(Member member) {
        return part(json(member), "name", "clientURLs");
    }

    private static String part(JsonObject member, String... names) {
        JsonObject part = new JsonObject();
        for (String name : names) {
            if (member.has(name)) {
                part.add(name, member.get(name));
            }
        }
        return part.toString();
    }

    /** Returns true if the context of a membership change marks a promotion. */
    public static boolean promotes(byte[] json) {
        return reading(CHANGE, json, root -> flag(root.get(PROMOTES)));
    }

    /** Reads a member's name and client URLs. */
    public static Member attributes(byte[] json) {
        return reading(
                "attributes",
                json,
                root -> Member.newBuilder()
                        .setName(text(root.get("name")))
                        .addAllClientURLs(texts(root.get("clientURLs")))
                        .build());
    }

    private static JsonObject json(Member member) {
        JsonObject json = new JsonObject();
        json.addProperty("id", unsigned(member.getID()));
        json.add("peerURLs", texts(member.getPeerURLsList()));
        if (member.getIsLearner()) {
            json.addProperty("isLearner", true);
        }
        if (!member.getName().isEmpty()) {
            json.addProperty("name", member.getName());
        }
        if (member.getClientURLsCount() > 0) {
            json.add("clientURLs", texts(member.getClientURLsList()));
        }
        return json;
    }

    /**
     * Decodes a member.
     *
     * @param id the expected member ID
     * @throws IllegalArgumentException if the JSON is malformed or has another ID
     */
    public static Member member(long id, byte[] json) {
        return reading("member", json, root -> {
            long reported = id(root, "id");
            if (reported != id) {
                throw new IllegalArgumentException(
                        "member has ID " + Long.toHexString(reported) + ", expected " + Long.toHexString(id));
            }
            return member(root);
        });
    }

    private static Member member(JsonObject root) {
        return Member.newBuilder()
                .setID(id(root, "id"))
                .setName(text(root.get("name")))
                .addAllPeerURLs(texts(root.get("peerURLs")))
                .addAllClientURLs(texts(root.get("clientURLs")))
                .setIsLearner(flag(root.get("isLearner")))
                .build();
    }

    /**
     * Decodes the response of etcd's {@code /members} endpoint.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static List<Member> members(byte[] page) {
        String list = "{\"members\":" + new String(page, UTF_8) + "}";
        return reading(
                "list of members",
                list.getBytes(UTF_8),
                root -> root.getAsJsonArray("members").asList().stream()
                        .map(element -> member(element.getAsJsonObject()))
                        .toList());
    }

    /** Encodes the consensus configuration. */
    public static byte[] configuration(Membership membership) {
        JsonObject json = new JsonObject();
        json.add("voters", ids(membership.voters()));
        if (!membership.learners().isEmpty()) {
            json.add("learners", ids(membership.learners()));
        }
        if (!membership.outgoingVoters().isEmpty()) {
            json.add("voters_outgoing", ids(membership.outgoingVoters()));
        }
        if (!membership.nextLearners().isEmpty()) {
            json.add("learners_next", ids(membership.nextLearners()));
        }
        json.addProperty("auto_leave", membership.autoLeave());
        return bytes(json);
    }

    /** Reads the consensus configuration. */
    public static Membership configuration(byte[] json) {
        return reading(
                "confState",
                json,
                root -> new Membership(
                        ids(root.get("voters")),
                        ids(root.get("learners")),
                        ids(root.get("voters_outgoing")),
                        ids(root.get("learners_next")),
                        flag(root.get("auto_leave"))));
    }

    /**
     * Encodes the downgrade status.
     *
     * @param target the target version, or empty if there is no downgrade
     */
    public static byte[] downgrade(String target) {
        JsonObject json = new JsonObject();
        json.addProperty("target-version", target);
        json.addProperty("enabled", !target.isEmpty());
        return bytes(json);
    }

    /** Decodes the downgrade target. Returns an empty string if there is no downgrade. */
    public static String downgradeTarget(byte[] json) {
        return reading("downgrade", json, root -> flag(root.get("enabled")) ? text(root.get("target-version")) : "");
    }

    private static <T> T reading(String what, byte[] json, Function<JsonObject, T> reader) {
        try {
            return reader.apply(JsonParser.parseString(new String(json, UTF_8)).getAsJsonObject());
        } catch (JsonParseException
                | IllegalStateException
                | UnsupportedOperationException
                | ClassCastException
                | NumberFormatException e) {
            throw new IllegalArgumentException(
                    what + " cannot be read, expected JSON as etcd writes it: " + firstLine(e), e);
        }
    }

    private static String firstLine(RuntimeException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    private static byte[] bytes(JsonObject json) {
        return json.toString().getBytes(UTF_8);
    }

    private static BigInteger unsigned(long id) {
        return new BigInteger(Long.toUnsignedString(id));
    }

    private static long id(JsonObject root, String name) {
        JsonElement found = root.get(name);
        return found == null ? 0 : Long.parseUnsignedLong(found.getAsString());
    }

    private static JsonArray ids(Set<Long> ids) {
        JsonArray array = new JsonArray();
        ids.stream().sorted(Long::compareUnsigned).forEach(id -> array.add(unsigned(id)));
        return array;
    }

    private static Set<Long> ids(@Nullable JsonElement array) {
        Set<Long> ids = new HashSet<>();
        if (array != null && !array.isJsonNull()) {
            array.getAsJsonArray().forEach(id -> ids.add(Long.parseUnsignedLong(id.getAsString())));
        }
        return ids;
    }

    private static JsonArray texts(Collection<String> texts) {
        JsonArray array = new JsonArray();
        texts.forEach(array::add);
        return array;
    }

    private static List<String> texts(@Nullable JsonElement array) {
        return array == null || array.isJsonNull()
                ? List.of()
                : array.getAsJsonArray().asList().stream()
                        .map(JsonElement::getAsString)
                        .toList();
    }

    private static String text(@Nullable JsonElement text) {
        return text == null || text.isJsonNull() ? "" : text.getAsString();
    }

    private static boolean flag(@Nullable JsonElement flag) {
        return flag != null && !flag.isJsonNull() && flag.getAsBoolean();
    }
}

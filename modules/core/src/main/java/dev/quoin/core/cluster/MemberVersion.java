package dev.quoin.core.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.quoin.api.storage.ReadView;
import dev.quoin.protocol.peer.PeerVersion;
import org.jspecify.annotations.Nullable;

/**
 * The versions that a member reports, in the format of etcd's {@code /version} endpoint. Quoin adds one JSON object to
 * that format. etcd ignores the object and never sends it.
 *
 * @param server the API version that the member serves, such as {@code 3.7.1}
 * @param cluster the cluster version known to the member, such as {@code 3.7.0}
 * @param rules the highest {@link StateRules} version that the member supports
 * @param formats the highest level of formats and peer RPCs that the member supports
 * @param etcd whether the member runs etcd
 * @param quota the member's quota, which only the peer RPCs report
 */
public record MemberVersion(String server, String cluster, int rules, int formats, boolean etcd, QuotaReport quota) {
    /**
     * The format level of this release. Level 4 adds the removal of orphaned versions by a compaction, and level 5 adds
     * the generations of the history. etcd members have level 0.
     */
    public static final int FORMATS = 5;

    /** Describes a member that cannot share a cluster with this release, and names the upgrade step. */
    public static final String TOO_OLD =
            "runs a build from before 60597e31; upgrade all members to 60597e31 first, as CHANGELOG.md describes";

    /** The cluster version reported before one is agreed. */
    public static final String NOT_DECIDED = "not_decided";

    private static final int OLDEST_FORMATS = 3;
    private static final String SUPPORTED_ETCD_VERSIONS = "3\\.[567]\\..*";
    private static final String OWN = "quoin";
    private static final String RULES = "rules";
    private static final String FORMAT_LEVEL = "formats";
    private static final String OWN_QUOTA = "own-quota";
    private static final String AGREED_QUOTA = "agreed-quota";
    private static final String DELETION_SPACE = "deletion-space";

    /** Creates a report without a quota. */
    public MemberVersion(String server, String cluster, int rules, int formats, boolean etcd) {
        this(server, cluster, rules, formats, etcd, QuotaReport.NONE);
    }

    /** Returns the same versions with a quota. */
    public MemberVersion with(QuotaReport report) {
        return new MemberVersion(server, cluster, rules, formats, etcd, report);
    }

    /** Returns this member's versions for the given state. */
    public static MemberVersion own(ReadView state, String apiVersion) {
        String agreed = ClusterTable.version(state);
        return new MemberVersion(apiVersion, agreed == null ? NOT_DECIDED : agreed, StateRules.NEWEST, FORMATS, false);
    }

    /** Returns true if the member runs a build from before the oldest supported release. */
    public boolean isTooOld() {
        return !etcd && formats < OLDEST_FORMATS;
    }

    /** Returns true if the member keeps working after the state machine adopts the newest rules. */
    public boolean understandsNewestRules() {
        return etcd || rules >= StateRules.NEWEST;
    }

    /**
     * Returns true if the member's cluster version is below the agreed one. An export, or a snapshot for etcd, lowers
     * it.
     */
    public boolean isBehind(@Nullable String agreed) {
        return agreed != null && !cluster.equals(NOT_DECIDED) && ClusterVersion.isAbove(agreed, cluster);
    }

    /**
     * Checks whether a Quoin member that serves {@code apiVersion} may join the reporting member's cluster. Returns
     * null if it may join, or else the reason why it must not. For example, it must not join if the reporting member
     * runs an etcd release that is too new. That release could write log entries that Quoin does not understand, and
     * Quoin's entries could make that release exit.
     */
    public @Nullable String incompatibility(String apiVersion) {
        if (etcd && !server.matches(SUPPORTED_ETCD_VERSIONS)) {
            return "a member runs etcd " + server + ": only 3.5, 3.6 and 3.7 can share a cluster with Quoin";
        }
        if (isTooOld()) {
            return "a member " + TOO_OLD;
        }
        if (!cluster.equals(NOT_DECIDED) && ClusterVersion.isAbove(cluster, apiVersion)) {
            return "the cluster has version " + cluster + ", and this member serves " + apiVersion + " only";
        }
        return null;
    }

    /** Returns the versions of a member's status. */
    public static MemberVersion of(PeerVersion message) {
        return new MemberVersion(
                message.getServer(),
                message.getCluster(),
                message.getRules(),
                message.getFormats(),
                message.getEtcd(),
                new QuotaReport(message.getOwnQuotaBytes(), message.getAgreedQuotaBytes(), message.getDeletionBytes()));
    }

    /** Returns the versions as a part of a member's status. */
    public PeerVersion message() {
        return PeerVersion.newBuilder()
                .setServer(server)
                .setCluster(cluster)
                .setRules(rules)
                .setFormats(formats)
                .setEtcd(etcd)
                .setOwnQuotaBytes(quota.ownBytes())
                .setAgreedQuotaBytes(quota.agreedBytes())
                .setDeletionBytes(quota.deletionBytes())
                .build();
    }

    /** Encodes the versions as JSON. */
    public String json() {
        JsonObject json = new JsonObject();
        json.addProperty("etcdserver", server);
        json.addProperty("etcdcluster", cluster);
        json.addProperty("storage", cluster.equals(NOT_DECIDED) ? "unknown" : cluster);
        if (!etcd) {
            JsonObject own = new JsonObject();
            own.addProperty(RULES, rules);
            own.addProperty(FORMAT_LEVEL, formats);
            if (!quota.equals(QuotaReport.NONE)) {
                own.addProperty(OWN_QUOTA, quota.ownBytes());
                own.addProperty(AGREED_QUOTA, quota.agreedBytes());
            }
            if (quota.deletionBytes() != 0) {
                own.addProperty(DELETION_SPACE, quota.deletionBytes());
            }
            json.add(OWN, own);
        }
        return json.toString();
    }

    /** Decodes a member's response. Returns null if it is malformed. */
    public static @Nullable MemberVersion read(byte[] json) {
        try {
            JsonObject reported =
                    JsonParser.parseString(new String(json, UTF_8)).getAsJsonObject();
            JsonElement server = reported.get("etcdserver");
            JsonElement cluster = reported.get("etcdcluster");
            if (server == null) {
                return null;
            }
            return new MemberVersion(
                    server.getAsString(),
                    cluster == null ? NOT_DECIDED : cluster.getAsString(),
                    (int) ownNumber(reported, RULES),
                    (int) ownNumber(reported, FORMAT_LEVEL),
                    !reported.has(OWN),
                    new QuotaReport(
                            ownNumber(reported, OWN_QUOTA),
                            ownNumber(reported, AGREED_QUOTA),
                            ownNumber(reported, DELETION_SPACE)));
        } catch (JsonParseException
                | IllegalStateException
                | UnsupportedOperationException
                | ClassCastException
                | NumberFormatException e) {
            return null;
        }
    }

    private static long ownNumber(JsonObject reported, String name) {
        JsonObject own = reported.getAsJsonObject(OWN);
        return own != null && own.has(name) ? own.get(name).getAsLong() : 0;
    }
}

/** @import { Schema } from "./protobuf.js" */

// Schemas of the API messages, limited to the fields that the console uses.

const permission = { 1: ["type", "int"], 2: ["key", "bytes"], 3: ["rangeEnd", "bytes"] };
const keyValue = {
  1: ["key", "bytes"],
  2: ["createRevision", "int"],
  3: ["modRevision", "int"],
  4: ["version", "int"],
  5: ["value", "bytes"],
  6: ["lease", "id"],
};
const header = { 1: ["clusterId", "id"], 2: ["memberId", "id"], 3: ["revision", "int"], 4: ["raftTerm", "int"] };
const range = {
  1: ["key", "bytes"],
  2: ["rangeEnd", "bytes"],
  3: ["limit", "int"],
  4: ["revision", "int"],
  5: ["sortOrder", "int"],
  6: ["sortTarget", "int"],
  7: ["serializable", "bool"],
  8: ["keysOnly", "bool"],
  9: ["countOnly", "bool"],
};
const ranged = { 1: ["header", header], 2: ["kvs", keyValue, "many"], 3: ["more", "bool"], 4: ["count", "int"] };
const put = { 1: ["key", "bytes"], 2: ["value", "bytes"], 3: ["lease", "id"], 6: ["ignoreLease", "bool"] };
const deletion = { 1: ["key", "bytes"], 2: ["rangeEnd", "bytes"] };
const compare = { 1: ["result", "int"], 2: ["target", "int"], 3: ["key", "bytes"], 6: ["modRevision", "int"] };
const operation = { 1: ["range", range], 2: ["put", put], 3: ["delete", deletion] };
const alarm = { 1: ["memberId", "id"], 2: ["alarm", "int"] };
const member = {
  1: ["id", "id"],
  2: ["name", "string"],
  3: ["peerUrls", "string", "many"],
  4: ["clientUrls", "string", "many"],
  5: ["learner", "bool"],
};
const watchCreation = { 1: ["key", "bytes"], 2: ["rangeEnd", "bytes"], 3: ["startRevision", "int"], 4: ["progressNotify", "bool"] };
const event = { 1: ["type", "int"], 2: ["kv", keyValue] };
const watchHolder = {
  1: ["client", "string"],
  2: ["user", "string"],
  3: ["key", "bytes"],
  4: ["rangeEnd", "bytes"],
  5: ["nextRevision", "int"],
  6: ["behind", "bool"],
};
const quotaRule = { 1: ["prefix", "bytes"], 2: ["maxBytes", "int"], 3: ["maxKeys", "int"], 4: ["maxWritesPerSecond", "int"] };
const quotaUsage = {
  1: ["rule", quotaRule],
  2: ["usedBytes", "int"],
  3: ["usedKeys", "int"],
  4: ["counting", "bool"],
  6: ["spaceRejections", "int"],
  7: ["rateRejections", "int"],
};

const KV = "etcdserverpb.KV/";
const LEASE = "etcdserverpb.Lease/";
const MAINTENANCE = "etcdserverpb.Maintenance/";
const AUTH = "etcdserverpb.Auth/";

const costRow = {
  1: ["user", "string"],
  2: ["client", "string"],
  3: ["method", "string"],
  4: ["prefix", "bytes"],
  6: ["calls", "int"],
  7: ["errors", "int"],
  8: ["timeNanos", "int"],
  9: ["requestBytes", "int"],
  10: ["responseBytes", "int"],
  12: ["examinedKeys", "int"],
  13: ["deletedKeys", "int"],
  14: ["watches", "int"],
  15: ["leases", "int"],
};
const delays = { 1: ["count", "int"], 2: ["medianMicros", "int"], 3: ["maxMicros", "int"] };
const vitals = { 1: ["syncs", delays], 2: ["peers", { 2: ["roundTrips", delays] }, "many"], 3: ["pauses", delays], 6: ["throttledMillis", "int"] };
const costMinute = { 1: ["number", "int"], 2: ["startMillis", "int"], 3: ["durationMillis", "int"], 4: ["vitals", vitals], 5: ["rows", costRow, "many"] };

/**
 * The path, request schema and response schema of each method, by its short name.
 *
 * @type {{[name: string]: [string, Schema, Schema]}}
 */
export const METHODS = {
  range: [KV + "Range", range, ranged],
  rangeStream: [KV + "RangeStream", range, { 1: ["part", ranged] }],
  txn: [
    KV + "Txn",
    { 1: ["compare", compare, "many"], 2: ["success", operation, "many"], 3: ["failure", operation, "many"] },
    { 1: ["header", header], 2: ["succeeded", "bool"], 3: ["responses", { 1: ["range", ranged] }, "many"] },
  ],
  compact: [KV + "Compact", { 1: ["revision", "int"], 2: ["physical", "bool"] }, { 1: ["header", header] }],
  watch: [
    "etcdserverpb.Watch/Watch",
    { 1: ["create", watchCreation] },
    {
      1: ["header", header],
      3: ["created", "bool"],
      4: ["canceled", "bool"],
      5: ["compactRevision", "int"],
      6: ["cancelReason", "string"],
      11: ["events", event, "many"],
    },
  ],
  leases: [LEASE + "LeaseLeases", {}, { 1: ["header", header], 2: ["leases", { 1: ["id", "id"] }, "many"] }],
  timeToLive: [
    LEASE + "LeaseTimeToLive",
    { 1: ["id", "id"], 2: ["keys", "bool"] },
    { 2: ["id", "id"], 3: ["ttl", "int"], 4: ["granted", "int"], 5: ["keys", "bytes", "many"] },
  ],
  revoke: [LEASE + "LeaseRevoke", { 1: ["id", "id"] }, { 1: ["header", header] }],
  members: ["etcdserverpb.Cluster/MemberList", {}, { 1: ["header", header], 2: ["members", member, "many"] }],
  status: [
    MAINTENANCE + "Status",
    {},
    {
      1: ["header", header],
      2: ["version", "string"],
      3: ["dbSize", "int"],
      4: ["leader", "id"],
      5: ["raftIndex", "int"],
      6: ["raftTerm", "int"],
      7: ["raftAppliedIndex", "int"],
      8: ["errors", "string", "many"],
      9: ["dbSizeInUse", "int"],
      10: ["isLearner", "bool"],
      12: ["dbSizeQuota", "int"],
    },
  ],
  alarm: [
    MAINTENANCE + "Alarm",
    { 1: ["action", "int"], 2: ["memberId", "id"], 3: ["alarm", "int"] },
    { 2: ["alarms", alarm, "many"] },
  ],
  snapshot: [MAINTENANCE + "Snapshot", {}, { 2: ["remaining", "int"], 3: ["blob", "bytes"], 4: ["version", "string"] }],
  moveLeader: [MAINTENANCE + "MoveLeader", { 1: ["targetId", "id"] }, {}],
  authStatus: [AUTH + "AuthStatus", {}, { 2: ["enabled", "bool"] }],
  authenticate: [AUTH + "Authenticate", { 1: ["name", "string"], 2: ["password", "string"] }, { 2: ["token", "string"] }],
  user: [AUTH + "UserGet", { 1: ["name", "string"] }, { 2: ["roles", "string", "many"] }],
  users: [AUTH + "UserList", {}, { 2: ["users", "string", "many"] }],
  role: [AUTH + "RoleGet", { 1: ["role", "string"] }, { 2: ["permissions", permission, "many"] }],
  roles: [AUTH + "RoleList", {}, { 2: ["roles", "string", "many"] }],
  costs: [
    "quoinpb.Costs/List",
    { 1: ["by", "int"], 2: ["fromNumber", "int"], 3: ["maxAgeMillis", "int"] },
    { 2: ["minutes", costMinute, "many"], 3: ["more", "bool"], 4: ["disabled", "bool"] },
  ],
  quotas: ["quoinpb.Quotas/List", {}, { 1: ["quotas", quotaUsage, "many"], 2: ["ignored", "int"] }],
  watches: ["quoinpb.Watchers/List", {}, { 1: ["total", "int"], 2: ["watches", watchHolder, "many"] }],
};

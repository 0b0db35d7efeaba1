import { call, page } from "../wire/call.js";
import { Refusal, isSilence } from "../wire/connection.js";
import { label } from "./bytes.js";
import { alarms, isHealthy, leadership } from "./health.js";
import { read } from "./metrics.js";

/** @file Collects the status that each member reports. */

/** The timeout of a poll in seconds. It exceeds the time after which this member gives up on another member. */
const POLL = { timeout: 8 };

const NAMES = new Set([
  "etcd_server_has_leader",
  "etcd_server_is_leader",
  "etcd_server_version",
  "etcd_server_proposals_applied_total",
  "etcd_mvcc_db_total_size_in_bytes",
  "etcd_mvcc_db_total_size_in_use_in_bytes",
  "etcd_server_quota_backend_bytes",
  "quoin_member_condition",
  "quoin_store_disk_bytes",
  "quoin_tls_certificate_not_after_seconds",
  "quoin_election_begun_seconds",
  "quoin_backup_restorable_timestamp_seconds",
  "quoin_backup_restorable_revision",
  "quoin_backup_base_timestamp_seconds",
]);

/** Formats an ID in hexadecimal, as all tools display it. @param {bigint} id */
export const hex = (id) => BigInt.asUintN(64, id).toString(16);

/** Returns a member's name for display, or its ID if it has never started. @param {Member} member */
export const nameOf = (member) => label(member.name) || hex(member.id);

/**
 * @typedef {{leader: bigint, term: number, applied: number, errors: string[]}} Status
 * @typedef {{id: bigint, name: string, learner: boolean, here: boolean, clientUrls: string[], silent: string,
 *   condition: string, claimsLeadership: boolean, version: string, status: Status | null, applied: number, size: number,
 *   inUse: number, quota: number, certificates: {listener: string, until: Date}[], election: {time: Date, reason: string} | null,
 *   backup: {time: number, revision: number, base: number} | null}} Member
 *   silent: the reason why the member is unreachable, or empty
 *   condition: the state of a member that is not healthy, or empty
 * @typedef {{members: Member[], leader: bigint, term: number, revision: number, alarms: import("./health.js").Alarm[],
 *   healthy: boolean}} ClusterState
 */

/** Queries all members concurrently. @returns {Promise<ClusterState>} */
export async function cluster() {
  const [list, status] = await Promise.all([call("members", {}, POLL), call("status", {}, POLL)]);
  /** @type {Member[]} */
  const members = await Promise.all(
    list.members.map((/** @type {any} */ member) => asked(member, member.id === status.header.memberId ? status : null)),
  );
  members.sort((one, other) => one.name.localeCompare(other.name, undefined, { numeric: true }));
  const state = { members, ...leadership(members), revision: status.header.revision, alarms: alarms(members) };
  const hasLeader = members.some((member) => member.id === state.leader);
  return { ...state, healthy: hasLeader && members.every(isHealthy) && !state.alarms.length };
}

/** @param {any} member @param {any} ownStatus the status if it is this member, otherwise null @returns {Promise<Member>} */
async function asked(member, ownStatus) {
  const here = ownStatus !== null;
  const unknown = { ...member, ...told([]), here, status: null };
  if (!member.name) return { ...unknown, silent: "never started" };
  const at = here ? "" : `member/${hex(member.id)}/`;
  try {
    const figures = read(await page(`${at}metrics`, POLL), NAMES);
    return { ...unknown, ...told(figures), silent: "", status: here ? toStatus(ownStatus) : await otherStatus(at) };
  } catch (error) {
    if (here || !(error instanceof Refusal) || isSilence(error)) throw error;
    return { ...unknown, silent: error.message || error.code };
  }
}

/**
 * Returns another member's status, or null if the request fails, for example because it requires authentication.
 *
 * @param {string} at
 */
async function otherStatus(at) {
  try {
    return toStatus(JSON.parse(await page(`${at}status`, { ...POLL, method: "POST", body: "{}" })));
  } catch (error) {
    if (isSilence(error)) throw error;
    return null;
  }
}

/** Converts a status response. In JSON, numbers are strings and defaults are omitted. @param {any} response @returns {Status} */
function toStatus({ leader = 0, raftTerm = 0, raftAppliedIndex = 0, errors = [] }) {
  return { leader: BigInt(leader), term: Number(raftTerm), applied: Number(raftAppliedIndex), errors };
}

/** @param {import("./metrics.js").Series[]} figures */
function told(figures) {
  const all = (/** @type {string} */ name) => figures.filter((one) => one.name === name);
  const value = (/** @type {string} */ name) => all(name)[0]?.value ?? 0;
  const election = all("quoin_election_begun_seconds").sort((one, other) => other.value - one.value)[0];
  const leaderless = all("etcd_server_has_leader")[0]?.value === 0;
  // etcd does not report a condition.
  const state = all("quoin_member_condition").find((one) => one.value > 0)?.labels.state ?? (leaderless ? "leaderless" : "");
  return {
    condition: state === "healthy" ? "" : state,
    claimsLeadership: value("etcd_server_is_leader") > 0 && !leaderless,
    version: all("etcd_server_version")[0]?.labels.server_version ?? "",
    applied: value("etcd_server_proposals_applied_total"),
    // etcd and earlier releases report the size of their files under etcd's name.
    size: all("quoin_store_disk_bytes")[0]?.value ?? value("etcd_mvcc_db_total_size_in_bytes"),
    inUse: value("etcd_mvcc_db_total_size_in_use_in_bytes"),
    quota: value("etcd_server_quota_backend_bytes"),
    certificates: all("quoin_tls_certificate_not_after_seconds").map((one) => ({
      listener: one.labels.listener,
      until: new Date(one.value * 1000),
    })),
    election: election?.value ? { time: new Date(election.value * 1000), reason: election.labels.reason } : null,
    backup: all("quoin_backup_restorable_revision").length
      ? {
          time: value("quoin_backup_restorable_timestamp_seconds") * 1000,
          revision: value("quoin_backup_restorable_revision"),
          base: value("quoin_backup_base_timestamp_seconds") * 1000,
        }
      : null,
  };
}

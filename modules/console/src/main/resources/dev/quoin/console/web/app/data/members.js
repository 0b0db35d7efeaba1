import { Refusal, call, page } from "../wire/call.js";
import { read } from "./metrics.js";

/** @file Collects the status that each member reports. */

const NAMES = new Set([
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
  "quoin_key_prefix_requests_total",
  "quoin_backup_restorable_timestamp_seconds",
  "quoin_backup_restorable_revision",
  "quoin_backup_base_timestamp_seconds",
]);

/** Formats an ID in hexadecimal, as all tools display it. @param {bigint} id */
export const hex = (id) => BigInt.asUintN(64, id).toString(16);

/**
 * @typedef {{id: bigint, name: string, learner: boolean, here: boolean, clientUrls: string[], silent: string,
 *   condition: string, leads: boolean, version: string, term: number | null, applied: number, size: number, inUse: number, quota: number,
 *   certificates: {listener: string, until: Date}[], election: {time: Date, reason: string} | null,
 *   prefixes: {prefix: string, requests: number}[], backup: {time: number, revision: number, base: number} | null}} Member
 *   silent: the reason why the member is unreachable, or empty
 *   condition: the state of a member that is not healthy, or empty
 */

/**
 * Queries all members concurrently.
 *
 * @returns {Promise<{members: Member[], leader: bigint, term: number, revision: number, quota: number}>}
 */
export async function cluster() {
  const [{ header, members }, status] = await Promise.all([call("members"), call("status")]);
  const here = header.memberId;
  const answers = await Promise.all(members.map((/** @type {any} */ member) => asked(member, member.id === here, status)));
  answers.sort((one, other) => one.name.localeCompare(other.name, undefined, { numeric: true }));
  return { members: answers, leader: status.leader, term: status.raftTerm, revision: status.header.revision, quota: status.dbSizeQuota };
}

/** @param {any} member @param {boolean} here @param {any} status @returns {Promise<Member>} */
async function asked(member, here, status) {
  const base = { ...member, here, silent: "", leads: member.id === status.leader, election: null, certificates: [], prefixes: [] };
  const unknown = { condition: "", version: "", term: null, applied: 0, size: 0, inUse: 0, quota: 0, backup: null };
  if (!member.name) return { ...base, ...unknown, silent: "never started" };
  const at = here ? "" : `member/${hex(member.id)}/`;
  try {
    const figures = read(await page(`${at}metrics`), NAMES);
    return { ...base, ...told(figures), term: here ? status.raftTerm : await term(at) };
  } catch (error) {
    if (here || !(error instanceof Refusal) || error.code === "SILENT") throw error;
    return { ...base, ...unknown, leads: false, silent: error.message || error.code };
  }
}

/**
 * Returns another member's term, or null if the request fails, for example because it requires authentication.
 *
 * @param {string} at
 */
async function term(at) {
  try {
    return Number(JSON.parse(await page(`${at}status`, { method: "POST", body: "{}" })).raftTerm ?? 0);
  } catch {
    return null;
  }
}

/** @param {import("./metrics.js").Series[]} figures */
function told(figures) {
  const all = (/** @type {string} */ name) => figures.filter((one) => one.name === name);
  const value = (/** @type {string} */ name) => all(name)[0]?.value ?? 0;
  const election = all("quoin_election_begun_seconds").sort((one, other) => other.value - one.value)[0];
  const state = all("quoin_member_condition").find((one) => one.value > 0)?.labels.state ?? "";
  return {
    condition: state === "healthy" ? "" : state,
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
    prefixes: all("quoin_key_prefix_requests_total").map((one) => ({ prefix: one.labels.prefix, requests: one.value })),
    backup: all("quoin_backup_restorable_revision").length
      ? {
          time: value("quoin_backup_restorable_timestamp_seconds") * 1000,
          revision: value("quoin_backup_restorable_revision"),
          base: value("quoin_backup_base_timestamp_seconds") * 1000,
        }
      : null,
  };
}

package dev.quoin.net.loop;

import dev.quoin.api.host.Knobs;

/**
 * The optimization settings of this module. Zero or false disables one. AbuseIT is the workload that they target.
 *
 * @param newcomerShare handshakes get 1/n of a processor. Connected clients wait less; bursts of new clients connect
 *     more slowly
 * @param bulkShare large JSON requests get 1/n of a processor. Other clients wait less; such a request takes longer
 * @param misuseShare abusive connections get 1/n of a processor. Other clients wait less; frames must be counted
 * @param refusalRestMillis the pause between responses that close a connection. A client that reconnects immediately
 *     costs less; refusals are delayed
 */
record Tuning(int newcomerShare, int bulkShare, int misuseShare, int refusalRestMillis) {
    static Tuning of(Knobs knobs) {
        return new Tuning(
                knobs.number("net.newcomer-share", 8),
                knobs.number("net.bulk-share", 8),
                knobs.number("net.misuse-share", 20),
                knobs.number("net.refusal-rest-millis", 25));
    }
}

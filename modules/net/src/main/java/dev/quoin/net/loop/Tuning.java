package dev.quoin.net.loop;

import dev.quoin.api.host.Knobs;

/**
 * The optimization settings of this module. A value of zero or false disables the optimization. All of the
 * optimizations target the workload in AbuseIT.
 *
 * @param newcomerShare a value of n limits handshakes to 1/n of a processor. Connected clients wait less, but a burst
 *     of new clients connects more slowly
 * @param bulkShare a value of n limits large JSON requests to 1/n of a processor. Other clients wait less, but the
 *     large requests take longer
 * @param misuseShare a value of n limits abusive connections to 1/n of a processor. Other clients wait less, but frames
 *     must be counted to detect the abuse
 * @param refusalRestMillis the pause between responses that close a connection. A client that keeps reconnecting causes
 *     less load, but these responses are delayed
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

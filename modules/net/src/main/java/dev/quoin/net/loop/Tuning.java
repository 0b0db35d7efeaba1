package dev.quoin.net.loop;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. Zero or false switches one off; AbuseIT is the load that they are for.
 *
 * @param newcomerShare handshakes and greetings get one in so many parts of a processor's time. Connected clients wait
 *     less; many new ones connect more slowly
 * @param bulkShare the same for large requests in JSON. Other clients wait less; such a request takes longer
 * @param misuseShare the same for connections that misuse their protocol. Other clients wait less; frames are counted
 * @param refusalRestMillis the pause between answers that end a connection. A client that begins anew at once costs
 *     less; a refusal comes later
 */
record Tuning(int newcomerShare, int bulkShare, int misuseShare, int refusalRestMillis) {
    /** Reads the knobs. */
    static Tuning of(Knobs knobs) {
        return new Tuning(
                knobs.number("net.newcomer-share", 8),
                knobs.number("net.bulk-share", 8),
                knobs.number("net.misuse-share", 20),
                knobs.number("net.refusal-rest-millis", 25));
    }
}

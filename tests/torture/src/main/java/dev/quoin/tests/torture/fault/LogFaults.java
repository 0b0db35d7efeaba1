package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.service.LogServer;
import dev.quoin.tests.torture.service.LogService;

/** Faults of the server that stores a shared log. No member has to serve during them. */
final class LogFaults {
    private LogFaults() {}

    static Runnable crash(Round round, Member unused) {
        round.impaired.addAll(round.cluster.members());
        return round.cluster.service(LogService.class).crash();
    }

    static Runnable pause(Round round, Member unused) {
        round.impaired.addAll(round.cluster.members());
        return round.cluster.service(LogServer.class).pause();
    }

    static Runnable cutPower(Round round, Member unused) {
        round.impaired.addAll(round.cluster.members());
        return round.cluster.service(LogServer.class).cutPower();
    }
}

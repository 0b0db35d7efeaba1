package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.machine.Network;
import dev.quoin.tests.torture.machine.Network.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Faults of the links between a member and its peers or its log service. Clients can still reach every member. */
final class NetworkFaults {
    private NetworkFaults() {}

    static Runnable isolate(Round round, Member victim) {
        return degrade(round, victim, 1, 0);
    }

    static Runnable cutOneWay(Round round, Member victim) {
        round.impaired.add(victim);
        Set<Integer> own = Set.of(victim.host());
        boolean outgoing = round.random.nextBoolean();
        round.journal.event("  " + victim + " cannot " + (outgoing ? "send" : "receive"));
        return round.cluster
                .network()
                .apply(outgoing ? new Rule(own, servers(round), 1, 0) : new Rule(servers(round), own, 1, 0));
    }

    /** Cuts the link to one peer. Either end may be the leader, so neither has to serve. */
    static Runnable cutOneLink(Round round, Member victim) {
        Member peer = round.any(round.cluster.members().stream()
                .filter(member -> member != victim)
                .toList());
        round.impaired.add(victim);
        round.cutOff.add(peer);
        round.journal.event("  " + victim + " and " + peer + " cannot reach each other");
        return between(round, Set.of(victim.host()), Set.of(peer.host()), 1, 0);
    }

    static Runnable delay(Round round, Member victim) {
        int millis = round.random.nextInt(10, 200);
        round.journal.event("  packets of " + victim + " take " + millis + " ms");
        return degrade(round, victim, 0, millis);
    }

    static Runnable losePackets(Round round, Member victim) {
        int percent = round.random.nextInt(2, 16);
        round.journal.event("  " + victim + " loses " + percent + "% of its packets");
        return degrade(round, victim, percent / 100.0, 0);
    }

    /** Disconnects members from everything, including the clients. */
    static Runnable unplug(Round round, List<Member> members) {
        Set<Integer> everyone = servers(round);
        everyone.add(Network.CLIENTS);
        return between(round, hosts(members), everyone, 1, 0);
    }

    /** Cuts a group of machines off from the other servers. */
    static Runnable split(Round round, List<Member> group) {
        Set<Integer> rest = servers(round);
        rest.removeAll(hosts(group));
        return between(round, hosts(group), rest, 1, 0);
    }

    private static Runnable degrade(Round round, Member victim, double loss, long delayMillis) {
        round.impaired.add(victim);
        return between(round, Set.of(victim.host()), servers(round), loss, delayMillis);
    }

    private static Runnable between(Round round, Set<Integer> one, Set<Integer> other, double loss, long delayMillis) {
        return round.cluster
                .network()
                .apply(new Rule(one, other, loss, delayMillis), new Rule(other, one, loss, delayMillis));
    }

    private static Set<Integer> servers(Round round) {
        Set<Integer> servers = new HashSet<>(hosts(round.cluster.machines()));
        servers.addAll(round.cluster.serviceHosts());
        return servers;
    }

    private static Set<Integer> hosts(List<Member> members) {
        return members.stream().map(Member::host).collect(Collectors.toSet());
    }
}

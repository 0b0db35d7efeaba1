package dev.quoin.tests.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A cluster client that picks the available members round-robin and keeps a connection to each. Not thread-safe. */
final class Client implements AutoCloseable {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

    private final Members members;
    private final Map<Member, MemberClient> connections = new HashMap<>();
    private int next;

    /** @param first the index of the first member to use */
    Client(Members members, int first) {
        this.members = members;
        this.next = first;
    }

    Member nextMember() {
        List<Member> up = members.up();
        return up.get(Math.floorMod(next++, up.size()));
    }

    MemberClient to(Member member) {
        return connections.computeIfAbsent(member, to -> to.userClient(ATTEMPT_TIMEOUT));
    }

    /** Closes the connection after an error, so that the next request to this member reconnects. */
    void disconnect(Member member) {
        connections.remove(member).close();
    }

    @Override
    public void close() {
        connections.values().forEach(MemberClient::close);
    }
}

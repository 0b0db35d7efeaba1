package dev.quoin.tests.cluster;

import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Requests of one client, each to another member. One that fails counts against the cluster, unless that member was
 * taken away meanwhile or an election ran.
 */
record Attempts(Client client, Gaps gaps) {

    /** Asks once; without an answer, the request may have been carried out or not, or may be yet. */
    <T> Optional<T> ask(Function<MemberClient, T> request) {
        Member member = client.turn();
        long begun = System.nanoTime();
        try {
            T answer = request.apply(client.to(member));
            gaps.succeeded(begun);
            return Optional.of(answer);
        } catch (StatusRuntimeException e) {
            client.forget(member);
            if (member.isUpSince(begun)) {
                gaps.failed(member.name(), MemberClient.told(e), begun);
            }
            return Optional.empty();
        }
    }
}

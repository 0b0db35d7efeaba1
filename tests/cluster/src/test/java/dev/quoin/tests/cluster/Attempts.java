package dev.quoin.tests.cluster;

import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends one client's requests to the members in turn. A failure fails the test, unless the test took that member down
 * during the request or an election was running.
 */
record Attempts(Client client, Gaps gaps) {

    /** Sends the request once. If the result is empty, the request may have been applied or may still be applied. */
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

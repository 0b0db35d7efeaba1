package dev.quoin.tests.cluster;

import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends one client's requests to the members in turn. A request is allowed to fail during an election, or if the test
 * took the member down during the request. Any other failure fails the test.
 */
record RequestSender(Client client, ElectionGaps gaps) {

    /** Sends the request once. If the result is empty, the request may have been applied or may still be applied. */
    <T> Optional<T> send(Function<MemberClient, T> request) {
        Member member = client.nextMember();
        long begun = System.nanoTime();
        try {
            T response = request.apply(client.to(member));
            gaps.succeeded(begun);
            return Optional.of(response);
        } catch (StatusRuntimeException e) {
            client.disconnect(member);
            if (member.isUpSince(begun)) {
                gaps.failed(member.name(), MemberClient.describe(e), begun);
            }
            return Optional.empty();
        }
    }
}

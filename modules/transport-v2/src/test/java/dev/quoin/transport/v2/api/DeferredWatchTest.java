package dev.quoin.transport.v2.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.support.AssemblyBudget;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests a watch whose stream opens late, as it does while the member waits for a login. */
final class DeferredWatchTest {
    private static final class LateApi implements ApiHandler {
        private final AtomicBoolean early = new AtomicBoolean();

        @Override
        public ApiMethod method(String path) {
            return new ApiMethod.Streaming(path, MethodKind.BIDIRECTIONAL, _ -> _ -> early.set(true));
        }

        @Override
        public Collection<ApiMethod> methods() {
            return List.of();
        }
    }

    @Test
    void deliversNothingBeforeHandlerRequestsIt() {
        LateApi handler = new LateApi();
        PageRequest request = new PageRequest("GET", "/v2/keys/k", Map.of(), _ -> null, Runnable::run);
        AssemblyBudget budget = new AssemblyBudget(HeapAccounts.unlimited(), "", 1 << 20);
        try (AssemblyBudget.Reservation memory = budget.newReservation()) {
            new Api(handler, request, memory, null).watch(WatchCreateRequest.getDefaultInstance(), 0, _ -> true);
        }
        assertThat(handler.early).isFalse();
    }
}

package dev.quoin.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.support.HeapAccounts;
import dev.quoin.core.auth.password.PasswordOptions;
import dev.quoin.core.auth.password.Passwords;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.response.CallQueue;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.testkit.host.SimHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginQueueTest {
    private final SimHost host = SimHost.alone(1);
    private final LoginQueue queue = new LoginQueue(
            new Passwords(host, host.random("salt"), new PasswordOptions(4, 2)),
            new CallQueue.Limits(HeapAccounts.unlimited(), 256 << 10, host.clock()));
    private final List<RecordedCall> checked = new ArrayList<>();

    /** In a flood, {@code @} becomes a new number in each login. */
    @ParameterizedTest
    @CsvSource({
        "10.0.0.7:1,  app,   app",
        "10.0.0.8:@,  app,   app",
        "10.0.0.7:@,  other, app",
        "10.0.0.7:1,  user@, app",
        "10.0.0.7:@,  user@, root",
        "[fd00::@]:1, user@, root"
    })
    void loginOvertakesAFloodThatHasFilledTheQueue(String address, String user, String ownUser) {
        List<RecordedCall> flood = new ArrayList<>();
        for (int i = 0; i < 2000; i++) {
            flood.add(submit(address.replace("@", "" + i), user.replace("@", "" + i)));
        }
        RecordedCall own = submit("10.0.0.7:9999", ownUser);
        host.simulation().runUntilIdle();

        assertThat(checked.indexOf(own)).isBetween(0, 32);
        assertThat(flood).anyMatch(RecordedCall::isEnded).allMatch(call -> call.isEnded() != checked.contains(call));
    }

    private RecordedCall submit(String address, String user) {
        RecordedCall call = new RecordedCall("login", Runnable::run, Map.of()).from(address);
        queue.submit(
                call,
                AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword("secret")
                        .build(),
                () -> checked.add(call));
        return call;
    }
}

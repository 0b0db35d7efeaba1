package dev.quoin.testkit.peer;

import static dev.quoin.testkit.peer.PeerCases.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.testkit.peer.PeerHarness.Running;
import java.util.concurrent.BlockingQueue;
import org.junit.jupiter.api.Test;

/** Tests the greetings in the handshake of a message stream. Skipped for a transport that exchanges none. */
public interface PeerGreetingCases extends PeerCases {
    @Test
    default void bothEndsReceiveGreetingsBeforeMessages() throws InterruptedException {
        Running one = harness().start(CLUSTER, 1);
        Running two = harness().start(CLUSTER, 2);
        one.told().greeting = "a".repeat(RecordingPeer.LONGEST_GREETING);
        two.told().greeting = "b".repeat(RecordingPeer.LONGEST_GREETING);

        connect(one, two);

        assertThat(two.told().greetings).contains("INBOUND from 1: " + one.told().greeting + " dials");
        assertThat(one.told().greetings).contains("OUTBOUND from 2: " + two.told().greeting);
    }

    @Test
    default void refusedCallerGetsGreetingAndReplacesNoStream() throws InterruptedException {
        Running one = harness().start(CLUSTER, 1);
        Running two = harness().start(CLUSTER, 2);
        connect(one, two);
        Running copy = harness().start(CLUSTER, 1);
        copy.told().greeting = RecordingPeer.REFUSED_GREETING;

        copy.knows(two);

        for (int i = 0; i < 2 * Lane.values().length; i++) {
            awaitGreeting(copy.told().greetings, "REFUSED from 2: hello");
        }
        assertThat(copy.transport().activeNanos(2)).isNegative();
        PeerHarness.sendUntilTaken(one, two, Lane.URGENT, bytes("still connected"));
        assertThat(PeerHarness.next(two.told().messages, "the message")).isEqualTo(bytes("still connected"));
        assertThat(one.told().unreachable).isEmpty();
    }

    @Test
    default void sendsNothingToRefusedCallee() throws InterruptedException {
        Running one = harness().start(CLUSTER, 1);
        connect(one, harness().start(CLUSTER, 2));
        Running three = harness().start(CLUSTER, 3);
        three.told().greeting = RecordingPeer.REFUSED_GREETING;

        one.knows(three);

        // More handshakes than lanes show that the refused streams were closed.
        for (int i = 0; i < 2 * Lane.values().length; i++) {
            awaitGreeting(one.told().greetings, "OUTBOUND from 3: " + RecordingPeer.REFUSED_GREETING);
        }
        assertThat(one.transport().activeNanos(3)).isNegative();
        three.told().greeting = "hello";
        PeerHarness.sendUntilTaken(one, three, Lane.URGENT, bytes("accepted"));
        assertThat(PeerHarness.next(three.told().messages, "the message")).isEqualTo(bytes("accepted"));
    }

    private static void connect(Running from, Running to) throws InterruptedException {
        from.knows(to);
        for (Lane lane : Lane.values()) {
            PeerHarness.sendUntilTaken(from, to, lane, bytes("first"));
            PeerHarness.next(to.told().messages, "the first message");
        }
        assumeFalse(
                to.told().greetings.isEmpty(),
                "the transport exchanges no greetings, so members cannot refuse a copy of a member");
    }

    private static void awaitGreeting(BlockingQueue<String> greetings, String wanted) throws InterruptedException {
        String greeting;
        do {
            greeting = PeerHarness.next(greetings, wanted);
        } while (!greeting.equals(wanted));
    }
}

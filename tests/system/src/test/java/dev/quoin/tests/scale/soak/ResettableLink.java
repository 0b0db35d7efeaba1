package dev.quoin.tests.scale.soak;

import dev.quoin.tests.harness.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Relays one connection to a member, and ends it with a TCP reset, as a crashed client would. Closing a gRPC channel is
 * not enough for that, because it first cancels its calls.
 */
final class ResettableLink implements AutoCloseable {
    private final ServerSocket listener;
    private final Socket toMember;
    private final Ports member;

    ResettableLink(Ports member) {
        this.member = member;
        try {
            toMember = new Socket(InetAddress.getLoopbackAddress(), member.client());
            toMember.setSoLinger(true, 0);
            toMember.setTcpNoDelay(true);
            listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot relay to " + member.clientEndpoint(), e);
        }
        Thread.ofPlatform().daemon().start(this::relay);
    }

    /** Returns the ports for the client to connect to. */
    Ports ports() {
        return new Ports(listener.getLocalPort(), member.peer());
    }

    private void relay() {
        try (listener;
                Socket toClient = listener.accept()) {
            toClient.setTcpNoDelay(true);
            Thread.ofPlatform().daemon().start(() -> copy(toClient, toMember));
            copy(toMember, toClient);
        } catch (IOException e) {
            // The link was closed before the client connected.
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // The link was closed. The client's calls fail and are counted.
        }
    }

    @Override
    public void close() {
        try (listener) {
            toMember.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

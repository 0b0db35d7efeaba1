package dev.quoin.benchmarks.server;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * A TCP proxy that delays both directions. Each direction has a reading and a writing thread with a bounded queue
 * between them, so the delays of consecutive messages overlap, as on a network.
 */
public final class DelayedLink implements Closeable {
    private static final int CHUNK_BYTES = 16 << 10;
    private static final int MAX_CHUNKS = 512;

    private final ServerSocket listener;
    private final InetSocketAddress target;
    private final Duration delay;

    /** Bytes in transit. An empty chunk ends the connection. */
    private record Chunk(long dueNanos, ByteString bytes) {}

    /** Starts to accept connections at an address. The delay applies to each direction. */
    public DelayedLink(InetSocketAddress address, InetSocketAddress target, Duration delay) throws IOException {
        this.target = target;
        this.delay = delay;
        listener = new ServerSocket(address.getPort(), 0, address.getAddress());
        start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private static Thread start(Runnable task) {
        return Thread.ofPlatform().daemon().name("delayed-link").start(task);
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = listener.accept();
                start(() -> serve(caller));
            }
        } catch (IOException e) {
            // The listener was closed.
        }
    }

    private void serve(Socket caller) {
        try (caller;
                Socket member = new Socket(target.getAddress(), target.getPort())) {
            start(() -> forward(member, caller));
            forward(caller, member);
        } catch (IOException e) {
            // The member is down, and the caller sees a closed connection.
        }
    }

    private void forward(Socket from, Socket to) {
        BlockingQueue<Chunk> queue = new ArrayBlockingQueue<>(MAX_CHUNKS);
        Thread reader = start(() -> receive(from, queue));
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (Chunk chunk = queue.take(); !chunk.bytes().isEmpty(); chunk = queue.take()) {
                Thread.sleep(Duration.ofNanos(chunk.dueNanos() - System.nanoTime()));
                chunk.bytes().writeTo(to.getOutputStream());
            }
        } catch (IOException | InterruptedException e) {
            reader.interrupt();
        }
    }

    private void receive(Socket from, BlockingQueue<Chunk> queue) {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            int length;
            do {
                length = read(from, buffer);
                queue.put(new Chunk(System.nanoTime() + delay.toNanos(), ByteString.copyFrom(buffer, 0, length)));
            } while (length > 0);
        } catch (InterruptedException e) {
            // The writer has closed both sockets.
        }
    }

    /** Returns 0 if the connection has ended. */
    private static int read(Socket from, byte[] buffer) {
        try {
            return Math.max(0, from.getInputStream().read(buffer));
        } catch (IOException e) {
            return 0;
        }
    }

    /** Stops accepting. An open connection ends when either side closes it. */
    @Override
    public void close() throws IOException {
        listener.close();
    }
}

package dev.quoin.ctl.command.check;

import com.google.protobuf.ByteString;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A set of clients that write keys and measure the latency of each write. Each client has its own connection. */
final class Writers implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<Client> clients = new ArrayList<>();
    private final WriteStats measured = new WriteStats();
    private final ByteString prefix;
    private final int keySize;
    private final ByteString value;

    Writers(Run run, int number, int keySize, int valueSize) {
        this.prefix = Bytes.of(run.flags().text("prefix"));
        this.keySize = keySize;
        this.value = ByteString.copyFrom(new byte[valueSize]);
        for (int i = 0; i < number; i++) {
            clients.add(run.open());
        }
    }

    Client first() {
        return clients.getFirst();
    }

    /** Writes from all clients concurrently until {@code turn} returns false. */
    WriteStats write(BooleanSupplier turn) throws InterruptedException {
        each(this::connect);
        measured.begin();
        each(client -> writeAll(client, turn));
        measured.end();
        return measured;
    }

    private void each(Consumer<Client> work) throws InterruptedException {
        List<Thread> threads = clients.stream()
                .map(client -> Thread.ofVirtual().start(() -> work.accept(client)))
                .toList();
        for (Thread each : threads) {
            each.join();
        }
    }

    /** Warms up a client, so that connection setup and first-call overhead do not count as cluster latency. */
    private void connect(Client client) {
        RangeRequest get =
                RangeRequest.newBuilder().setKey(prefix).setCountOnly(true).build();
        try {
            client.call(EtcdMethods.KV_RANGE, get, RangeResponse.class, Deadline.in(TIMEOUT));
        } catch (RpcException e) {
            // The writes will report the failure.
        }
    }

    private void writeAll(Client client, BooleanSupplier turn) {
        Random random = new Random();
        while (turn.getAsBoolean()) {
            byte[] key = new byte[keySize];
            random.nextBytes(key);
            PutRequest put = PutRequest.newBuilder()
                    .setKey(prefix.concat(ByteString.copyFrom(key)))
                    .setValue(value)
                    .build();
            long start = System.nanoTime();
            try {
                client.call(EtcdMethods.KV_PUT, put, PutResponse.class, Deadline.in(TIMEOUT));
                measured.add(System.nanoTime() - start, "");
            } catch (RpcException e) {
                measured.add(System.nanoTime() - start, e.text());
            }
        }
    }

    @Override
    public void close() {
        clients.forEach(Client::close);
    }
}

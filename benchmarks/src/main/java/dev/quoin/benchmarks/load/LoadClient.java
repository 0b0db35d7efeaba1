package dev.quoin.benchmarks.load;

import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.http2.GrpcStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;

/** Sends a phase's requests sequentially, either as a weighted mix or as one fixed operation. */
final class LoadClient extends PacedClient {
    private final Tally tally;
    private final SplittableRandom random;
    private final IntSupplier chooser;
    private final boolean measured;
    private final List<Operation> operations;
    private final List<byte[]> frames = new ArrayList<>();
    private Operation current;
    private int choice;

    private LoadClient(
            GrpcConnection connection,
            Phase phase,
            Tally tally,
            SplittableRandom random,
            IntSupplier chooser,
            boolean measured) {
        super(connection, phase);
        this.tally = tally;
        this.random = random;
        this.chooser = chooser;
        this.measured = measured;
        operations = new ArrayList<>(phase.operations());
        operations.forEach(operation -> frames.add(operation.template().newFrame()));
        current = operations.getFirst();
    }

    static Client of(GrpcConnection connection, Phase phase, Tally tally, int number, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return new LoadClient(connection, phase, tally, random, () -> phase.choose(random), true);
    }

    /**
     * Creates a client that sends only the operation at the given index. If {@code measured} is false, its responses
     * are counted but not timed.
     */
    static Client only(
            int operation, boolean measured, GrpcConnection connection, Phase phase, Tally tally, long seed) {
        return new LoadClient(connection, phase, tally, new SplittableRandom(seed), () -> operation, measured);
    }

    @Override
    void prepare(long number) {
        choice = chooser.getAsInt();
        current = operations.get(choice);
        byte[] frame = frames.get(choice);
        current.template().fill(frame, phase.order().next(number, current.span(), random), phase.values(), random);
        setRequest(current.method(), frame);
    }

    @Override
    protected void onComplete(GrpcStatus status) {
        long now = System.nanoTime();
        Operation fallback = current.fallback();
        if (status.isUnimplemented() && fallback != null) {
            operations.set(choice, fallback);
            frames.set(choice, fallback.template().newFrame());
            next(now);
            return;
        }
        if (status.isUnimplemented()) {
            tally.unsupported(current.method());
            phase.clientEnded();
            return;
        }
        if (!status.isOk()) {
            tally.failure(status, now);
        } else if (received() < current.minResponseBytes()) {
            tally.shortResponse(received(), current.minResponseBytes(), now);
        } else if (measured) {
            tally.success(latency(now), now);
        } else {
            tally.beside++;
        }
        next(now);
    }
}

package dev.quoin.backup.upload;

import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.ObjectStore;
import dev.quoin.backup.StateHash;
import dev.quoin.backup.Timeline;
import dev.quoin.core.etcdformat.Backup;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The upload of a state's hash, and optionally of the state itself as a base.
 *
 * @param position the position in the buffer up to which commands must be in the timeline before the job may run
 */
record CheckpointJob(Timeline timeline, Checkpoint at, PinnedState state, long position, boolean withBase) {
    private static final int COPY_BYTES = 64 << 10;

    /**
     * Runs the job and closes its view. The base is streamed from the view to the archive.
     *
     * @param baseUploaded runs as soon as the base is complete
     */
    void run(ObjectStore objects, BooleanSupplier stop, Runnable baseUploaded) throws IOException {
        StateHash hash;
        try (state;
                Backup snapshot = withBase ? state.read(Backup::of) : null) {
            if (snapshot != null) {
                while (!state.read(pinned -> snapshot.prepare())) {
                    requireRunning(stop);
                }
                objects.write(timeline.baseName(at), out -> copy(snapshot, out, stop));
                baseUploaded.run();
            }
            hash = state.read(pinned -> StateHash.of(pinned.view(), stop));
        }
        timeline.recordHash(at, hash);
    }

    private void copy(Backup snapshot, OutputStream out, BooleanSupplier stop) throws IOException {
        byte[] copy = new byte[COPY_BYTES];
        for (Optional<ByteBuffer> next = next(snapshot); next.isPresent(); next = next(snapshot)) {
            requireRunning(stop);
            for (ByteBuffer chunk = next.get(); chunk.hasRemaining(); ) {
                int count = Math.min(copy.length, chunk.remaining());
                chunk.get(copy, 0, count);
                out.write(copy, 0, count);
            }
        }
    }

    private Optional<ByteBuffer> next(Backup snapshot) throws IOException {
        return state.read(pinned -> Optional.ofNullable(snapshot.next()));
    }

    private static void requireRunning(BooleanSupplier stop) throws IOException {
        if (stop.getAsBoolean()) {
            throw new IOException("the member is stopping");
        }
    }
}

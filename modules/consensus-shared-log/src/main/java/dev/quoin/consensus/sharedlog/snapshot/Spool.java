package dev.quoin.consensus.sharedlog.snapshot;

import dev.quoin.api.consensus.SnapshotSink;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.host.Disk;
import dev.quoin.api.peer.PeerHandler.SnapshotReceiver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives one snapshot at a time into a temporary file. The file is needed because the state machine installs the
 * snapshot on the apply thread, which must not wait for the network. After a crash, the file is discarded and the
 * member requests another snapshot.
 */
public final class Spool {
    private final Disk disk;
    private final Path file;
    /** True while a snapshot is arriving or awaits installation. */
    private final AtomicBoolean busy = new AtomicBoolean();
    /** The snapshot that is being received or awaits installation. */
    private volatile @Nullable Parts parts;

    /** Creates a spool in the engine's directory. */
    public Spool(Disk disk, Path directory) {
        this.disk = disk;
        this.file = directory.resolve("incoming.tmp");
    }

    /** Removes a file left by an earlier process. */
    public void clean() throws IOException {
        disk.delete(file);
    }

    /** Returns true while a snapshot is arriving or awaits installation. */
    public boolean isBusy() {
        return busy.get();
    }

    /**
     * Starts receiving a snapshot.
     *
     * @param arrived receives the header when the snapshot is complete; {@link #install} or {@link #forget} must follow
     * @throws IOException if another snapshot is in progress or disk access fails
     */
    public SnapshotReceiver receive(SnapshotHead head, Consumer<SnapshotHead> arrived) throws IOException {
        if (!busy.compareAndSet(false, true)) {
            throw new IOException("another snapshot is being received");
        }
        try {
            Parts begun = new Parts(disk, file);
            parts = begun;
            return new Receiver(begun, head, arrived);
        } catch (IOException e) {
            busy.set(false);
            throw e;
        }
    }

    /** Installs the snapshot in the state machine. If this throws, the old state is unchanged. */
    public void install(SnapshotHead head, StateMachine machine) throws IOException {
        Parts whole = parts;
        if (whole == null) {
            throw new IOException("no snapshot has arrived");
        }
        SnapshotSink sink = machine.beginInstall(head.meta());
        try {
            whole.copy(sink);
            sink.commit();
        } catch (IOException | RuntimeException e) {
            sink.abort();
            throw e;
        }
    }

    /** Deletes the file, so that the next snapshot can be received. */
    public void forget() {
        try {
            disk.delete(file);
        } catch (IOException e) {
            // The next snapshot or the next startup removes the file.
        }
        busy.set(false);
    }

    private final class Receiver implements SnapshotReceiver {
        private final Parts begun;
        private final SnapshotHead head;
        private final Consumer<SnapshotHead> arrived;

        Receiver(Parts begun, SnapshotHead head, Consumer<SnapshotHead> arrived) {
            this.begun = begun;
            this.head = head;
            this.arrived = arrived;
        }

        @Override
        public void part(ByteBuffer bytes) throws IOException {
            begun.add(bytes);
        }

        @Override
        public void end() throws IOException {
            begun.end();
            arrived.accept(head);
        }

        @Override
        public void broken() {
            try {
                begun.end();
            } catch (IOException e) {
                // Nothing in the file is needed.
            }
            forget();
        }
    }
}

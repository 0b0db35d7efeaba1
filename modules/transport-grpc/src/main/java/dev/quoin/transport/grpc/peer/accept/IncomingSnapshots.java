package dev.quoin.transport.grpc.peer.accept;

import dev.quoin.api.peer.PeerHandler;
import dev.quoin.transport.grpc.peer.stream.Grpc.Ending;
import dev.quoin.transport.grpc.peer.stream.SnapshotIntake;
import io.netty.channel.Channel;
import java.io.IOException;

/** Handles inbound snapshot streams. */
final class IncomingSnapshots {
    private final PeerHandler handler;
    private final SnapshotIntake intake;

    IncomingSnapshots(PeerHandler handler, SnapshotIntake intake) {
        this.handler = handler;
        this.intake = intake;
    }

    /**
     * Starts receiving a snapshot.
     *
     * @throws IOException if too many snapshots are being received
     */
    AcceptedStream.Purpose begin(long from, Channel stream) throws IOException {
        SnapshotIntake.Transfer transfer = intake.begin(
                stream,
                message -> handler.snapshot(from, message),
                error -> AcceptedStream.finish(
                        stream, error == null ? Ending.OK : new Ending(Ending.INTERNAL, error, ""), true));
        return new AcceptedStream.Purpose() {
            @Override
            public void message(byte[] part) {
                transfer.part(part);
            }

            @Override
            public void pause() {
                transfer.pause();
            }

            @Override
            public void finished() {
                transfer.finished();
            }

            @Override
            public void broken() {
                transfer.broken();
            }
        };
    }
}

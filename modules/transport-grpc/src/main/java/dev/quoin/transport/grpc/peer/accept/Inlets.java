package dev.quoin.transport.grpc.peer.accept;

import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.transport.grpc.peer.stream.PeerMetrics;
import io.netty.channel.Channel;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * The inbound message streams. If a member opens a new stream on a lane, the new stream replaces the member's previous
 * stream on that lane. The messages of a lane therefore never arrive from two streams at once.
 */
final class Inlets {
    private final PeerHandler handler;
    private final PeerMetrics metrics;
    private final ConcurrentHashMap<Key, Inlet> current = new ConcurrentHashMap<>();

    private record Key(long from, Lane lane) {}

    Inlets(PeerHandler handler, PeerMetrics metrics) {
        this.metrics = metrics;
        this.handler = handler;
    }

    Inlet open(long from, Lane lane, Channel stream) {
        Inlet inlet = new Inlet(new Key(from, lane), stream);
        Inlet old = current.put(inlet.key, inlet);
        if (old != null) {
            old.supersede();
        }
        return inlet;
    }

    boolean isOpen(long from) {
        return current.containsKey(new Key(from, Lane.URGENT));
    }

    /** Closes the streams from a member. */
    void close(long from) {
        for (Lane lane : Lane.values()) {
            Inlet inlet = current.remove(new Key(from, lane));
            if (inlet != null) {
                inlet.supersede();
            }
        }
    }

    /** One inbound message stream. */
    final class Inlet {
        private final Key key;
        private final Channel stream;
        private final LongAdder bytes;
        private boolean superseded;

        private Inlet(Key key, Channel stream) {
            this.key = key;
            this.stream = stream;
            this.bytes = metrics.received(key.from);
        }

        synchronized void received(byte[] message) {
            bytes.add(message.length);
            if (!superseded) {
                handler.received(key.from, message);
            }
        }

        private void supersede() {
            synchronized (this) {
                superseded = true;
            }
            stream.close();
        }

        void closed() {
            current.remove(key, this);
        }
    }
}

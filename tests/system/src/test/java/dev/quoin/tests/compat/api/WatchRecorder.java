package dev.quoin.tests.compat.api;

import com.google.protobuf.Message;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.rpc.WatchCancelRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchProgressRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiStream;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;

/** A watch stream whose responses are recorded. */
final class WatchRecorder implements AutoCloseable {

    private final Conversation conversation;
    private final ApiStream stream;

    WatchRecorder(Conversation conversation, ApiStream stream) {
        this.conversation = conversation;
        this.stream = stream;
    }

    /** Creates a watch and records the response. */
    WatchRecorder create(WatchCreateRequest.Builder request) {
        send(WatchRequest.newBuilder().setCreateRequest(request).build());
        return recordResponse("create watch " + Texts.of(request.build()));
    }

    /** Cancels a watch and records the response. */
    WatchRecorder cancel(long id) {
        cancelUnanswered(id);
        return recordResponse("cancel watch " + id);
    }

    /** Sends a cancel request without waiting. Servers do not respond if the watch does not exist. */
    WatchRecorder cancelUnanswered(long id) {
        return send(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                .build());
    }

    /** Requests progress and records the response. */
    WatchRecorder progress() {
        send(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
        return recordResponse("watch progress");
    }

    WatchRecorder send(Message request) {
        stream.send(request);
        return this;
    }

    /** Records the next response. */
    WatchRecorder recordResponse(String title) {
        try {
            conversation.note(title, Texts.of(stream.next(WatchResponse.class)));
        } catch (StatusRuntimeException e) {
            conversation.note(title, Conversation.error(e.getStatus()));
        }
        return this;
    }

    /** Records {@code count} events of one watch, regardless of how they are split into responses. */
    WatchRecorder events(int count) {
        List<Event> events = new ArrayList<>();
        while (events.size() < count) {
            events.addAll(stream.next(WatchResponse.class).getEventsList());
        }
        conversation.note("watch events", events);
        return this;
    }

    /** Records {@code count} events of one revision and the fragment flags of their responses. */
    WatchRecorder fragments(int count) {
        List<Event> events = new ArrayList<>();
        List<Boolean> more = new ArrayList<>();
        while (events.size() < count) {
            WatchResponse response = stream.next(WatchResponse.class);
            events.addAll(response.getEventsList());
            more.add(response.getFragment());
        }
        boolean onlyLastIsWhole = more.indexOf(false) == more.size() - 1;
        conversation.note("watch fragments", events);
        conversation.note(
                "watch fragment flags",
                "several: " + (more.size() > 1) + ", all but the last say more: " + onlyLastIsWhole);
        return this;
    }

    @Override
    public void close() {
        stream.close();
    }
}

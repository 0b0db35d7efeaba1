package dev.quoin.core.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.transport.Call;
import dev.quoin.core.answer.Answers;
import dev.quoin.protocol.error.EtcdError;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs a call on the leader: locally if this member is the leader, and otherwise by RPC. Retries if leadership changes.
 */
public final class OnLeader {
    private final LeaderCalls leader;
    private final BooleanSupplier leading;

    /**
     * Creates a dispatcher.
     *
     * @param leading returns true while this member responds as the leader
     */
    public OnLeader(LeaderCalls leader, BooleanSupplier leading) {
        this.leader = leader;
        this.leading = leading;
    }

    /**
     * An RPC to the leader. Nothing is encoded or parsed if this member responds locally.
     *
     * @param method the name of the RPC
     * @param request creates the encoded request
     * @param parser decodes the leader's response
     */
    public record Question<T>(String method, Supplier<byte[]> request, Parser<T> parser) {}

    /** Decodes a response. */
    @FunctionalInterface
    public interface Parser<T> {
        /** Returns the decoded response. */
        T parse(byte[] answer) throws InvalidProtocolBufferException;
    }

    /** Computes a response from the local state. */
    @FunctionalInterface
    public interface Local<T> {
        /** Responds now or later. Fails if leadership is lost in the meantime. */
        void answer(Completion<T> done);
    }

    /**
     * Runs a call on the leader. Must be called on the call's event loop.
     *
     * @param local computes the response locally; called on the call's event loop
     * @param answered receives the local or remote response, on any thread
     */
    public <T> void ask(Call call, Question<T> question, Local<T> local, Consumer<T> answered) {
        if (!leading.getAsBoolean()) {
            elsewhere(call, question, local, answered);
            return;
        }
        local.answer(new Completion<>() {
            @Override
            public void done(T answer) {
                answered.accept(answer);
            }

            @Override
            public void failed(ClusterException cause) {
                if (leading.getAsBoolean()) {
                    Answers.fail(call, LeaderVerdict.error(cause));
                } else {
                    elsewhere(call, question, local, answered);
                }
            }
        });
    }

    private <T> void elsewhere(Call call, Question<T> question, Local<T> local, Consumer<T> answered) {
        leader.ask(question.method(), question.request().get(), new Completion<>() {
            @Override
            public void done(byte[] answer) {
                T parsed;
                try {
                    parsed = question.parser().parse(answer);
                } catch (InvalidProtocolBufferException e) {
                    Answers.fail(call, EtcdError.UNHEALTHY);
                    return;
                }
                answered.accept(parsed);
            }

            @Override
            public void failed(ClusterException cause) {
                if (cause.reason() == Reason.LEADER_CHANGED) {
                    call.loop().execute(() -> ask(call, question, local, answered));
                } else {
                    Answers.fail(call, LeaderVerdict.error(cause));
                }
            }
        });
    }
}

package dev.quoin.core.rpc;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.HeldRequest;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.propose.Waiter;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Outcome;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A call that delegates to another call; subclasses override some methods. It also serves as the {@link Waiter} for the
 * request that the call proposes, which saves one allocation per put.
 */
public abstract class ForwardedCall implements Call, Waiter, CostedCall {
    /** The delegate. */
    protected final Call call;

    protected ForwardedCall(Call call) {
        this.call = call;
    }

    /** Returns a waiter that sends a proposal's outcome as the call's response. */
    static Waiter asWaiter(Call call) {
        return call instanceof ForwardedCall forwarded ? forwarded : Waiter.of(call);
    }

    @Override
    public final void done(Outcome outcome) {
        CallResponses.send(this, outcome);
    }

    @Override
    public void addExaminedKeys(long keys) {
        CostedCall.examined(call, keys);
    }

    @Override
    public void markRelayed() {
        if (call instanceof CostedCall costed) {
            costed.markRelayed();
        }
    }

    @Override
    public void markLimited() {
        CostedCall.limited(call);
    }

    @Override
    public @Nullable String chargedUser() {
        return call instanceof CostedCall costed ? costed.chargedUser() : null;
    }

    @Override
    public void send(ByteBuffer message) {
        call.send(message);
    }

    @Override
    public void send(List<ByteBuffer> parts) {
        call.send(parts);
    }

    @Override
    public boolean sendInPieces(int size, CallListener listener) {
        return call.sendInPieces(size, listener);
    }

    @Override
    public @Nullable HeldRequest hold(ByteBuffer request) {
        return call.hold(request);
    }

    @Override
    public boolean beginLargeMessage(int size) {
        return call.beginLargeMessage(size);
    }

    @Override
    public boolean previewLargeMessage(int size) {
        return call.previewLargeMessage(size);
    }

    @Override
    public void close(StatusCode code, String message) {
        call.close(code, message);
    }

    @Override
    public String method() {
        return call.method();
    }

    @Override
    public @Nullable String header(String name) {
        return call.header(name);
    }

    @Override
    public String remoteAddress() {
        return call.remoteAddress();
    }

    @Override
    public Identity identity() {
        return call.identity();
    }

    @Override
    public Identity currentIdentity() {
        return call.currentIdentity();
    }

    @Override
    public long deadlineNanos() {
        return call.deadlineNanos();
    }

    @Override
    public Executor loop() {
        return call.loop();
    }

    @Override
    public ByteBuffer allocate(int size) {
        return call.allocate(size);
    }

    @Override
    public boolean isReady() {
        return call.isReady();
    }

    @Override
    public void request(int messages) {
        call.request(messages);
    }

    @Override
    public boolean isCancelled() {
        return call.isCancelled();
    }

    @Override
    public void preferOtherMembers() {
        call.preferOtherMembers();
    }

    @Override
    public void retryElsewhere() {
        call.retryElsewhere();
    }
}

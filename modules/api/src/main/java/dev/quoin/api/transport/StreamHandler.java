package dev.quoin.api.transport;

/** Accepts streaming calls. */
@FunctionalInterface
public interface StreamHandler {
    /**
     * Accepts a call whose headers have arrived. No message is delivered before {@link Call#request}.
     *
     * <p>Thread: the event loop that owns the call.
     *
     * <p>Blocks: it must not.
     */
    CallListener open(Call call);
}

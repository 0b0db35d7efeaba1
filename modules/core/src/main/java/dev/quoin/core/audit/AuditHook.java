package dev.quoin.core.audit;

/** Receives client calls and their outcomes, including membership changes. Called by any thread; must not block. */
@FunctionalInterface
public interface AuditHook {
    /** A hook that disables auditing and has no overhead. */
    AuditHook NONE = record -> {};

    /**
     * Called when a call has ended but its response has not been sent yet. Also called when a watch is created or
     * refused.
     */
    void onAudit(AuditRecord record);
}

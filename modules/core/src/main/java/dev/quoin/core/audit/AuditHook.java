package dev.quoin.core.audit;

/** Receives client calls and their outcomes, including membership changes. Called by any thread; must not block. */
@FunctionalInterface
public interface AuditHook {
    /** A hook that disables auditing and has no overhead. */
    AuditHook NONE = record -> {};

    /** Called when a call has ended, before its response is sent, and when a watch is created or refused. */
    void onAudit(AuditRecord record);
}

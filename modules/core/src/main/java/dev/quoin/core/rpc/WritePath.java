package dev.quoin.core.rpc;

import dev.quoin.core.maintenance.Quota;
import dev.quoin.core.memory.HeapLimit;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.quota.LimitKeys;
import dev.quoin.core.quota.QuotaAdmission;

/**
 * The stages of a write request, in order.
 *
 * @param quota rejects requests for which the store has no space
 * @param heap rejects requests for which the heap has no space
 * @param authorizer rejects requests that the user may not make
 * @param limitKeys rejects changes of client limits by users without the root role
 * @param prefixes rejects puts that exceed a prefix quota, and passes the others to the proposer
 * @param proposer appends the request to the log
 */
public record WritePath(
        Quota quota,
        HeapLimit heap,
        Authorizer authorizer,
        LimitKeys limitKeys,
        QuotaAdmission prefixes,
        Proposer proposer) {}

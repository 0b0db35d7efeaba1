package dev.quoin.consensus.raft.algorithm.message;

import java.util.List;

/**
 * A request to the apply thread, which must process requests strictly in order. The applied state need not be durable
 * before the response is delivered.
 *
 * @param entries the entries to apply, in order and without gaps. There is at least one, and all are committed and
 *     locally durable
 * @param response the message to deliver to this member after all the entries are applied
 */
public record StorageApply(List<Entry> entries, StorageApplied response) {}

package dev.quoin.core.read;

import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.Store;
import dev.quoin.core.tuning.Tuning;

/**
 * The local state from which this member's services respond.
 *
 * @param store the state that this member has applied
 * @param headers identifies this member and its cluster
 * @param tuning the settings for reading the store
 */
public record LocalState(Store store, ResponseHeaders headers, Tuning tuning) {}

/**
 * Implements Raft: a deterministic algorithm, a write-ahead log, and the threads that run them. This module is a
 * plugin: it provides a service and exports no package.
 */
module dev.quoin.consensus.raft {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires dev.quoin.compress;
    requires org.jctools.core;
    requires org.slf4j;

    provides dev.quoin.api.consensus.ConsensusProvider with
            dev.quoin.consensus.raft.runtime.RaftProvider;
}

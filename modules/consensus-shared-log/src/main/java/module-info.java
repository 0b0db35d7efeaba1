/**
 * Consensus on an external shared log, which another plugin supplies. A plugin module: it provides a service and
 * exports nothing.
 */
module dev.quoin.consensus.sharedlog {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires org.slf4j;

    provides dev.quoin.api.consensus.ConsensusProvider with
            dev.quoin.consensus.sharedlog.runtime.SharedLogEngineProvider;
}

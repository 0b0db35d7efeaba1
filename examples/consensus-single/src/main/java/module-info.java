/** A consensus engine for a cluster of one member. */
module com.example.single {
    requires dev.quoin.api;

    provides dev.quoin.api.consensus.ConsensusProvider with
            com.example.single.SingleProvider;
}

package dev.quoin.tests.torture.traffic;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.election.CampaignRequest;
import dev.quoin.protocol.election.CampaignResponse;
import dev.quoin.protocol.election.LeaderKey;
import dev.quoin.protocol.election.LeaderRequest;
import dev.quoin.protocol.election.LeaderResponse;
import dev.quoin.protocol.election.ProclaimRequest;
import dev.quoin.protocol.election.ProclaimResponse;
import dev.quoin.protocol.election.ResignRequest;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;

/** Clients that compete in one election through the Election service. */
final class Elections {
    static final String PREFIX = "election/";

    private static final ByteString NAME = Requests.bytes("election");
    private static final String[] LOST = {EtcdError.LEASE_NOT_FOUND.text(), "election: not leader", Locks.EXPIRED};

    private Elections() {}

    /** Wins the election, proclaims a value or asks for the leader, leads briefly, and resigns. */
    static void use(Session session) {
        Contender contender = new Contender(session, PREFIX);
        CampaignRequest request = CampaignRequest.newBuilder()
                .setName(NAME)
                .setLease(contender.lease.id())
                .setValue(Requests.bytes("candidate"))
                .build();
        contender.lease.unlessEnded(() -> {
            LeaderKey winner = contender
                    .win(EtcdMethods.ELECTION_CAMPAIGN, request, request.getValue(), CampaignResponse.class, LOST)
                    .getLeader();
            session.attempt(() -> {
                long revision = contender.currentRevision();
                contender.check(revision, checker -> checker.won(winner, contender.began, revision));
                if (session.random.nextBoolean()) {
                    proclaim(session, contender, winner);
                } else {
                    askForLeader(session, contender);
                }
            });
            contender.hold();
            contender.release(
                    EtcdMethods.ELECTION_RESIGN,
                    ResignRequest.newBuilder().setLeader(winner).build());
        });
    }

    private static void proclaim(Session session, Contender contender, LeaderKey winner) {
        ProclaimRequest request = ProclaimRequest.newBuilder()
                .setLeader(winner)
                .setValue(Requests.bytes("leader"))
                .build();
        contender.expectPut(request.getValue());
        long revision = session.call(EtcdMethods.ELECTION_PROCLAIM, request, ProclaimResponse.class, LOST)
                .getHeader()
                .getRevision();
        contender.check(revision, checker -> checker.won(winner, revision, revision));
    }

    private static void askForLeader(Session session, Contender contender) {
        long began = session.judge.floor();
        LeaderResponse response = session.call(
                EtcdMethods.ELECTION_LEADER,
                LeaderRequest.newBuilder().setName(NAME).build(),
                LeaderResponse.class,
                "election: no leader");
        contender.check(response.getHeader().getRevision(), checker -> checker.leader(began, response));
    }
}

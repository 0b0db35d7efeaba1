package dev.quoin.benchmarks.cluster;

import dev.quoin.benchmarks.http2.BlockingCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** The members that receive the writes and gets, or the watches. */
public enum Route {
    ALL,
    LEADER,
    FOLLOWER;

    /** Returns the connections of this route, according to the members' current roles. */
    List<GrpcConnection> select(List<GrpcConnection> members) throws IOException, InterruptedException {
        if (this == ALL) {
            return members;
        }
        for (GrpcConnection member : members) {
            StatusResponse status = StatusResponse.parseFrom(
                    BlockingCall.make(member, EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance()));
            Route role = status.getLeader() == status.getHeader().getMemberId() ? LEADER : FOLLOWER;
            if (status.getLeader() != 0 && role == this) {
                return List.of(member);
            }
        }
        throw new IOException("no member is a " + this);
    }

    /** Returns the value of {@code --through} or {@code --watch-on}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

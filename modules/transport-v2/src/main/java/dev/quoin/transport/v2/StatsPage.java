package dev.quoin.transport.v2;

import com.google.gson.JsonObject;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.transport.v2.answer.V2Responses;
import dev.quoin.transport.v2.api.Api;
import java.time.Instant;

/** Serves {@code /v2/stats}, with those etcd statistics that are available outside the consensus layer. */
final class StatsPage implements V2Pages.BlockingHandler {
    private final String started = Instant.now().toString();
    private final Counts counts;

    StatsPage(Counts counts) {
        this.counts = counts;
    }

    @Override
    public Page response(PageRequest request, String rest, Api api) {
        if (!request.method().equals("GET")) {
            return Page.onlyAllowed("GET");
        }
        return switch (rest) {
            case "store" -> V2Responses.json(200, counts.json());
            case "self" -> self(api);
            case "leader" -> leader(api);
            default -> Page.error(404, "404 page not found");
        };
    }

    private Page self(Api api) {
        StatusResponse status = MembersPage.status(api);
        long id = status.getHeader().getMemberId();
        JsonObject self = new JsonObject();
        self.addProperty(
                "name",
                MembersPage.members(api).stream()
                        .filter(member -> member.getID() == id)
                        .map(Member::getName)
                        .findFirst()
                        .orElse(""));
        self.addProperty("id", Long.toHexString(id));
        self.addProperty("state", status.getLeader() == id ? "StateLeader" : "StateFollower");
        self.addProperty("startTime", started);
        JsonObject leader = new JsonObject();
        leader.addProperty("leader", Long.toHexString(status.getLeader()));
        self.add("leaderInfo", leader);
        return V2Responses.json(200, self);
    }

    private static Page leader(Api api) {
        StatusResponse status = MembersPage.status(api);
        long id = status.getHeader().getMemberId();
        if (status.getLeader() != id) {
            return V2Responses.refusal(403, "not current leader");
        }
        JsonObject followers = new JsonObject();
        MembersPage.members(api).stream()
                .filter(member -> member.getID() != id)
                .forEach(member -> followers.add(Long.toHexString(member.getID()), new JsonObject()));
        JsonObject leader = new JsonObject();
        leader.addProperty("leader", Long.toHexString(id));
        leader.add("followers", followers);
        return V2Responses.json(200, leader);
    }
}

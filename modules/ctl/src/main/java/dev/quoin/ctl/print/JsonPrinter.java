package dev.quoin.ctl.print;

import com.google.protobuf.Message;
import dev.quoin.api.internal.Json;
import dev.quoin.cli.text.PrintableJson;
import dev.quoin.cli.text.Raw;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.rpc.*;
import java.io.PrintStream;
import java.util.List;

/**
 * Prints JSON. For lease and watch responses, the JSON follows the types of etcd's Go client instead of the protocol
 * messages.
 */
final class JsonPrinter extends Printer {
    private final boolean hex;

    JsonPrinter(boolean hex, PrintStream out) {
        super("json", out);
        this.hex = hex;
    }

    /** Begins a document that is printed as it grows. {@link #print} ends it. */
    private Json document() {
        return new Json(part -> out.print(Raw.ofText(part)));
    }

    private void print(Json json) {
        out.println(Raw.ofText(json.toString()));
    }

    @Override
    public void message(Message message) {
        out.println(Raw.ofText(
                PrintableJson.of(new Json().add(GoJson.message(message)).toString())));
    }

    @Override
    void other(Message response) {
        print(document().add(GoJson.message(response)));
    }

    @Override
    public void txn(TxnResponse response) {
        Json json = document();
        TxnJson.write(json, response);
        print(json);
    }

    @Override
    public void watch(WatchResponse event) {
        Json json = document().open();
        json.name("Header").add(GoJson.message(event.getHeader()));
        json.name("Events");
        if (event.getCanceled()) {
            json.plain("null");
        } else {
            json.array(event.getEventsList(), (Event each) -> json.add(GoJson.message(each)));
        }
        json.name("CompactRevision").plain(event.getCompactRevision());
        json.name("Canceled").plain(event.getCanceled()).name("Created").plain(event.getCreated());
        print(json.name("CancelReason").string(event.getCancelReason()).close());
    }

    @Override
    public void grant(LeaseGrantResponse response) {
        Json json = document().open().add(GoJson.fields(response.getHeader()));
        json.name("ID").plain(response.getID()).name("TTL").plain(response.getTTL());
        print(json.name("Error").string(response.getError()).close());
    }

    @Override
    public void keepAlive(LeaseKeepAliveResponse response) {
        Json json = document().open().add(GoJson.fields(response.getHeader()));
        print(json.name("ID")
                .plain(response.getID())
                .name("TTL")
                .plain(response.getTTL())
                .close());
    }

    @Override
    public void timeToLive(LeaseTimeToLiveResponse response, boolean keys) {
        Json json = document().open().add(GoJson.fields(response.getHeader()));
        json.name("id").plain(response.getID()).name("ttl").plain(response.getTTL());
        json.name("granted-ttl").plain(response.getGrantedTTL()).name("keys");
        if (response.getKeysCount() == 0) {
            json.plain("null");
        } else {
            json.array(response.getKeysList(), key -> json.add(GoJson.bytes(key)));
        }
        print(json.close());
    }

    @Override
    public void leases(LeaseLeasesResponse response) {
        Json json = document().open().add(GoJson.fields(response.getHeader())).name("leases");
        json.array(
                response.getLeasesList(),
                lease -> json.open().name("id").plain(lease.getID()).close());
        print(json.close());
    }

    @Override
    public void memberAdd(MemberAddResponse response) {
        if (!hex) {
            other(response);
            return;
        }
        Json json = document().open().name("header");
        header(json, response.getHeader());
        json.name("member");
        member(json, response.getMember());
        members(json, response.getMembersList());
    }

    @Override
    public void memberRemove(long member, MemberRemoveResponse response) {
        change(response, response.getHeader(), response.getMembersList());
    }

    @Override
    public void memberUpdate(long member, MemberUpdateResponse response) {
        change(response, response.getHeader(), response.getMembersList());
    }

    @Override
    public void memberPromote(long member, MemberPromoteResponse response) {
        change(response, response.getHeader(), response.getMembersList());
    }

    @Override
    public void memberList(MemberListResponse response) {
        change(response, response.getHeader(), response.getMembersList());
    }

    private void change(Message response, ResponseHeader header, List<Member> members) {
        if (!hex) {
            other(response);
            return;
        }
        Json json = document().open().name("header");
        header(json, header);
        members(json, members);
    }

    private static void header(Json json, ResponseHeader header) {
        json.open().name("cluster_id").string(Long.toHexString(header.getClusterId()));
        json.name("member_id").string(Long.toHexString(header.getMemberId()));
        json.add(GoJson.fields(
                        header.toBuilder().clearClusterId().clearMemberId().build()))
                .close();
    }

    private static void member(Json json, Member member) {
        json.open().name("ID").string(Long.toHexString(member.getID()));
        json.add(GoJson.fields(member.toBuilder().clearID().build())).close();
    }

    private void members(Json json, List<Member> members) {
        print(json.name("members").array(members, each -> member(json, each)).close());
    }

    @Override
    public void health(List<Health> members) {
        Json json = document();
        print(json.array(members, each -> {
            json.open().name("endpoint").string(each.endpoint()).name("health").plain(each.healthy());
            json.name("took").string(Raw.text(each.took()));
            if (!each.error().isEmpty()) {
                json.name("error").string(Raw.text(each.error()));
            }
            json.close();
        }));
    }

    @Override
    public void status(List<AtEndpoint<StatusResponse>> members) {
        at("Status", members);
    }

    @Override
    public void hashKv(List<AtEndpoint<HashKVResponse>> members) {
        at("HashKV", members);
    }

    private <R extends Message> void at(String name, List<AtEndpoint<R>> members) {
        if (members.isEmpty()) {
            out.println("null");
            return;
        }
        Json json = document();
        print(json.array(
                members,
                each -> json.open()
                        .name("Endpoint")
                        .string(each.endpoint())
                        .name(name)
                        .add(GoJson.message(each.response()))
                        .close()));
    }

    @Override
    public void auth(Message response, @org.jspecify.annotations.Nullable String message) {
        other(response);
    }
}

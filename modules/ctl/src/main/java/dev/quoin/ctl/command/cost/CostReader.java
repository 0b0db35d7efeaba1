package dev.quoin.ctl.command.cost;

import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.cost.CostListRequest;
import dev.quoin.protocol.cost.CostListResponse;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Asks all members of a cluster at once, at their advertised client URLs. Needs no quorum. Thread-safe. */
public final class CostReader implements AutoCloseable {
    /** The reason that is given for a member that has not responded. */
    public static final String SILENT = "it is down, or did not respond in time";

    private static final String NEEDS_ROOT = "this needs the role root";

    private final Run run;
    private final Client cluster;
    private final Map<List<String>, Client> clients = new ConcurrentHashMap<>();

    /** Creates a reader that shares the login of a client, and does not close that client. */
    public CostReader(Run run, Client cluster) {
        this.run = run;
        this.cluster = cluster;
    }

    /** Returns the members, ordered by name. */
    public List<Member> members() throws RpcException {
        return cluster
                .call(
                        EtcdMethods.MEMBER_LIST,
                        MemberListRequest.getDefaultInstance(),
                        MemberListResponse.class,
                        run.freshLimit())
                .getMembersList()
                .stream()
                .sorted(Comparator.comparing(Member::getName))
                .toList();
    }

    /** Runs a blocking query for all members at once, and returns the results in their order. */
    public static <T> List<T> ofEach(List<Member> members, Function<Member, T> query) {
        List<CompletableFuture<T>> results = members.stream()
                .map(member -> CompletableFuture.supplyAsync(
                        () -> query.apply(member), task -> Thread.ofVirtual().start(task)))
                .toList();
        try {
            return results.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ExitException exit ? exit : e;
        }
    }

    /** Returns a client for a member that has client URLs. */
    public Client client(Member member) {
        return clients.computeIfAbsent(
                member.getClientURLsList().stream().map(Raw::ofText).toList(), urls -> Run.openAt(cluster, urls));
    }

    /** Returns the escaped name of a member, or its ID if it has not started. */
    public static String name(Member member) {
        return member.getName().isEmpty() ? Long.toHexString(member.getID()) : Display.text(member.getName());
    }

    /**
     * Returns the table of each member, with the times of the median clock.
     *
     * @throws ExitException if the members deny the permission
     */
    public List<MemberCosts> read(List<Member> members, CostListRequest request) {
        List<MemberCosts> costs = ClockAlignment.align(ofEach(
                members, member -> new ClockAlignment.Received(read(member, request), System.currentTimeMillis())));
        if (costs.stream().noneMatch(member -> member.failure().isEmpty())
                && costs.stream().anyMatch(member -> member.failure().equals(NEEDS_ROOT))) {
            throw ExitException.of(ExitCode.ERROR, EtcdError.PERMISSION_DENIED.text() + ": " + NEEDS_ROOT);
        }
        return costs;
    }

    private MemberCosts read(Member member, CostListRequest request) {
        if (member.getClientURLsCount() == 0) {
            return failed(member, "it has not started");
        }
        List<CostMinute> minutes = new ArrayList<>();
        try {
            CostListResponse page;
            do {
                long from = minutes.isEmpty() ? 0 : minutes.getLast().getNumber() + 1;
                page = client(member)
                        .call(
                                EtcdMethods.COSTS_LIST,
                                request.toBuilder().setFromNumber(from).build(),
                                CostListResponse.class,
                                run.freshLimit());
                if (page.getMemberId() != member.getID()) {
                    return failed(member, "another member responded at its client URL");
                }
                if (page.getDisabled()) {
                    return failed(member, "its cost table is turned off");
                }
                minutes.addAll(page.getMinutesList());
            } while (page.getMore() && page.getMinutesCount() > 0);
        } catch (RpcException e) {
            return failed(member, reason(e));
        }
        return new MemberCosts(member.getID(), name(member), minutes, "");
    }

    private static String reason(RpcException failure) {
        if (failure.isUnimplemented()) {
            return "it runs etcd or an older Quoin, which keep no costs";
        }
        if (failure.is(EtcdError.PERMISSION_DENIED) || failure.is(EtcdError.USER_EMPTY)) {
            return NEEDS_ROOT;
        }
        return failure.isTimeout() ? SILENT : Display.text(Bytes.of(failure.text()));
    }

    private static MemberCosts failed(Member member, String reason) {
        return new MemberCosts(member.getID(), name(member), List.of(), reason);
    }

    @Override
    public void close() {
        clients.values().forEach(Client::close);
    }
}

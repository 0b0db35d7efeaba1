package dev.quoin.ctl.command.view;

import com.google.protobuf.ByteString;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.command.view.Sample.MemberSample;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.*;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Polls the status of all members concurrently, reusing connections. This class is not thread-safe. */
final class Sampler implements AutoCloseable {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final Comparator<MemberSample> STARTED_FIRST = Comparator.comparing(MemberSample::started)
            .reversed()
            .thenComparing(MemberSample::name)
            .thenComparing(MemberSample::endpoint);

    private final Duration timeout;
    private final Client cluster;
    private final PolledQuery<List<Member>> list = new PolledQuery<>(this::members);
    private final PolledQuery<Double> read = new PolledQuery<>(this::read);
    private final PolledQuery<List<String>> alarms = new PolledQuery<>(this::alarms);
    private final Map<Member, Probe> probes = new HashMap<>();
    private volatile List<Member> members;

    /** The client and the status query for one member. */
    private record Probe(Client client, PolledQuery<MemberSample> status) {}

    /** Fetches the member list. The sampler shares the login of {@code cluster}, and does not close that client. */
    Sampler(Run run, Client cluster) throws RpcException {
        this.timeout = run.flags().duration("command-timeout");
        this.cluster = cluster;
        this.members = list(run.limit());
    }

    /**
     * Takes a sample of the cluster.
     *
     * @param wait the maximum time to wait; a member that has not responded by then keeps its previous status
     * @param valid how long the previous status may be reused before the member is shown as down
     */
    Sample take(Duration wait, Duration valid) throws InterruptedException {
        long until = System.nanoTime() + wait.toNanos();
        List<Member> now = members;
        forgetOthers(now);
        List<PolledQuery<?>> queries = new ArrayList<>(List.<PolledQuery<?>>of(list, read, alarms));
        now.stream()
                .filter(member -> member.getClientURLsCount() > 0)
                .forEach(member -> queries.add(probes(member).status()));
        queries.forEach(PolledQuery::start);
        List<MemberSample> samples = new ArrayList<>();
        for (Member member : now) {
            samples.add(
                    member.getClientURLsCount() == 0
                            ? unstarted(member)
                            : probes(member).status().result(until, valid, waited -> unresponsive(member, waited)));
        }
        samples.sort(STARTED_FIRST);
        double readMillis = read.result(until, valid, waited -> -1.0);
        List<String> raised = alarms.result(until, valid, waited -> List.of("unknown (no response)"));
        members = list.result(until, valid, waited -> now);
        return new Sample(System.nanoTime(), samples, raised, readMillis);
    }

    /** Closes the clients of members that were removed or whose URLs changed. */
    private void forgetOthers(List<Member> now) {
        probes.entrySet().removeIf(each -> {
            boolean stays = now.contains(each.getKey());
            if (!stays) {
                each.getValue().client().close();
            }
            return !stays;
        });
    }

    private Probe probes(Member member) {
        return probes.computeIfAbsent(member, fresh -> {
            Client client = Run.openAt(cluster, List.of(Raw.ofText(member.getClientURLs(0))));
            return new Probe(client, new PolledQuery<>(() -> queryStatus(member, client)));
        });
    }

    private MemberSample queryStatus(Member member, Client client) {
        long start = System.nanoTime();
        try {
            StatusResponse status = client.call(
                    EtcdMethods.MAINTENANCE_STATUS,
                    StatusRequest.getDefaultInstance(),
                    StatusResponse.class,
                    Deadline.in(timeout));
            return new MemberSample(member.getClientURLs(0), member.getName(), true, status, millisSince(start), "");
        } catch (RpcException e) {
            return down(member, e.text());
        }
    }

    private static MemberSample down(Member member, String why) {
        return new MemberSample(member.getClientURLs(0), member.getName(), true, null, 0, why);
    }

    private static MemberSample unresponsive(Member member, Duration waited) {
        return down(member, String.format(Locale.ROOT, "no response for %.1f s", waited.toMillis() / 1e3));
    }

    /** Describes a member that was added but has never started, so it has no name or client URLs yet. */
    private static MemberSample unstarted(Member member) {
        String url = member.getPeerURLsCount() == 0 ? "" : member.getPeerURLs(0);
        return new MemberSample(url, "", false, null, 0, "member " + Long.toHexString(member.getID()));
    }

    private List<Member> members() {
        try {
            return list(Deadline.in(timeout));
        } catch (RpcException e) {
            return members;
        }
    }

    private List<Member> list(Deadline limit) throws RpcException {
        return cluster.call(
                        EtcdMethods.MEMBER_LIST,
                        MemberListRequest.getDefaultInstance(),
                        MemberListResponse.class,
                        limit)
                .getMembersList();
    }

    private double read() {
        long start = System.nanoTime();
        RangeRequest get = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("health"))
                .setCountOnly(true)
                .build();
        try {
            cluster.call(EtcdMethods.KV_RANGE, get, RangeResponse.class, Deadline.in(timeout));
            return millisSince(start);
        } catch (RpcException e) {
            return -1;
        }
    }

    private List<String> alarms() {
        try {
            return cluster
                    .call(
                            EtcdMethods.MAINTENANCE_ALARM,
                            AlarmRequest.getDefaultInstance(),
                            AlarmResponse.class,
                            Deadline.in(timeout))
                    .getAlarmsList()
                    .stream()
                    .map(alarm -> alarm.getAlarm() + " at " + Long.toHexString(alarm.getMemberID()))
                    .toList();
        } catch (RpcException e) {
            return List.of("unknown (" + e.text() + ")");
        }
    }

    private static double millisSince(long start) {
        return (System.nanoTime() - start) / NANOS_PER_MILLI;
    }

    @Override
    public void close() {
        probes.values().forEach(each -> each.client().close());
    }
}

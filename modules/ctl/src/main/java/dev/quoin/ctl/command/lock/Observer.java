package dev.quoin.ctl.command.lock;

import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.client.WatchEvent;
import dev.quoin.ctl.client.Watches;
import dev.quoin.ctl.command.kv.KeyRange;
import dev.quoin.ctl.run.Interruption;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.*;
import dev.quoin.protocol.rpc.RangeRequest.SortOrder;
import dev.quoin.protocol.rpc.RangeRequest.SortTarget;

/** Prints the leader of an election, initially and after every change. */
final class Observer {
    private final Run run;
    private final Client client;
    private final KeyRange range;

    Observer(Run run, Client client, String name) {
        this.run = run;
        this.client = client;
        this.range = KeyRange.prefix(name + "/");
    }

    /** Runs until the process exits. An observer has nothing to release, so a signal ends it immediately. */
    void run(Interruption interruption) throws RpcException {
        RangeRequest oldest = RangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setSortOrder(SortOrder.ASCEND)
                .setSortTarget(SortTarget.CREATE)
                .setLimit(1)
                .build();
        boolean reached = false;
        while (true) {
            RangeResponse leaders = client.call(EtcdMethods.KV_RANGE, oldest, RangeResponse.class, run.freshLimit());
            long revision = leaders.getHeader().getRevision();
            if (leaders.getKvsCount() > 0) {
                show(leaders.getHeader(), leaders.getKvs(0));
            }
            if (!reached) {
                reached = true;
                interruption.takeOver().thenRun(Observer::end);
            }
            if (leaders.getKvsCount() == 0) {
                follow(
                        WatchCreateRequest.newBuilder()
                                .setKey(range.key())
                                .setRangeEnd(range.end())
                                .setStartRevision(revision),
                        false);
                continue;
            }
            KeyValue leader = leaders.getKvs(0);
            follow(WatchCreateRequest.newBuilder().setKey(leader.getKey()).setStartRevision(revision + 1), true);
        }
    }

    private static void end() {
        System.out.flush();
        Runtime.getRuntime().halt(0);
    }

    private void show(ResponseHeader header, KeyValue leader) {
        run.printer()
                .get(RangeResponse.newBuilder().setHeader(header).addKvs(leader).build(), false);
        run.out().flush();
    }

    /**
     * If there is a leader, prints its updates until its key is deleted. If there is none, waits until a candidate
     * appears.
     */
    private void follow(WatchCreateRequest.Builder request, boolean leads) throws RpcException {
        try (Watches watches = new Watches(client)) {
            watches.add(request.build(), event -> {
                if (event.isLast()) {
                    throw ExitException.of(ExitCode.ERROR, "elect: observer lost");
                }
                if (leads ? endsAfterShowing(event) : hasPut(event)) {
                    watches.close();
                }
            });
            watches.run();
        }
    }

    private static boolean hasPut(WatchEvent event) {
        return event.response().getEventsList().stream().anyMatch(each -> each.getType() == Event.EventType.PUT);
    }

    private boolean endsAfterShowing(WatchEvent event) {
        for (Event each : event.response().getEventsList()) {
            if (each.getType() == Event.EventType.DELETE) {
                return true;
            }
            show(event.response().getHeader(), each.getKv());
        }
        return false;
    }
}

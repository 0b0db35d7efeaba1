package dev.quoin.ctl.command.record;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.TxnResponse;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Replays a recording against a cluster and compares the results. */
final class Replay {
    private final Run run;
    private final Recording recording;
    private final Target target;
    private final double speed;
    private final int max;
    private final Findings findings;
    private boolean aligned;
    private boolean exact;
    private long skipped;
    private long lastSkipped;
    private long last;

    Replay(Run run, Recording recording, Client client, double speed, int max) {
        this.run = run;
        this.recording = recording;
        this.target = new Target(client, run.flags().duration("command-timeout"));
        this.speed = speed;
        this.max = max;
        this.findings = new Findings(run.err());
    }

    /** Sends all requests. Returns true if all results match the recording. */
    boolean run() {
        long start = System.nanoTime();
        try {
            long state = target.revision();
            aligned = state >= recording.begin();
            exact = aligned && max == 1;
            if (!aligned) {
                run.err()
                        .println("Warning: the target is at revision " + state + ", and the recording begins at "
                                + recording.begin() + ": revisions and hashes are not compared");
            }
            sendAll(state);
            if (!compareHash() && skipped > 0 && findings.count() == 0 && state > lastSkipped) {
                findings.stop("its start: the target is at revision " + state + ", after the whole recording;"
                        + " if it was restored from a snapshot, restore it with --bump-revision=0");
            }
        } catch (RpcException e) {
            throw run.failure(ExitCode.ERROR, "", e);
        } catch (InterruptedException e) {
            throw ExitException.silent(ExitCode.ERROR);
        }
        summary(System.nanoTime() - start);
        return findings.differences() == 0 && findings.stopped() == null;
    }

    private void sendAll(long state) throws InterruptedException {
        long start = System.nanoTime();
        long first = 0;
        try (InFlight inFlight = new InFlight(max)) {
            for (Recorded next = recording.next();
                    next != null && findings.stopped() == null;
                    next = recording.next()) {
                if (aligned && next.isIn(state)) {
                    skipped++;
                    lastSkipped = next.revision();
                    continue;
                }
                first = first == 0 ? next.time() : first;
                pause(start, next.time() - first);
                Recorded request = next;
                last = next.revision();
                inFlight.send(Footprint.of(next.request()), () -> send(request));
            }
        }
    }

    private void pause(long start, long millis) throws InterruptedException {
        if (speed > 0) {
            long due = start + (long) (TimeUnit.MILLISECONDS.toNanos(millis) / speed);
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        }
    }

    private void send(Recorded recorded) {
        String where = "index " + recorded.index();
        try {
            Message response = target.send(recorded.request());
            findings.sent();
            findings.differs(where, "the error", recorded.error(), "");
            if (response instanceof TxnResponse txn && recorded.error().isEmpty()) {
                findings.differs(where, "the transaction's success", recorded.succeeded(), txn.getSucceeded());
            }
            if (exact && !(response instanceof LeaseGrantResponse)) {
                findings.differs(where, "the revision", recorded.revision(), Target.revision(response));
            }
        } catch (RpcException e) {
            if (e.isRefusal()) {
                findings.sent();
                findings.differs(where, "the error", recorded.error(), e.text());
            } else {
                findings.stop(where + ": " + e.text());
            }
        } catch (InterruptedException e) {
            findings.stop(where + ": interrupted");
        }
    }

    /** Returns true if the hash was compared and is equal. */
    private boolean compareHash() {
        JsonObject end = recording.end();
        if (!exact || findings.stopped() != null) {
            return false;
        }
        if (end == null) {
            run.err().println("Warning: the recording has no end line, so the hash is not compared");
        }
        if (end == null || !end.has("hash")) {
            return false;
        }
        long revision = end.get("revision").getAsLong();
        String recorded = end.get("hash").getAsString();
        try {
            String now = Integer.toUnsignedString(target.hash(revision).getHash());
            findings.differs("at the end", "the hash", recorded, now);
            run.out().println("hash " + now + " at revision " + revision);
            return now.equals(recorded);
        } catch (RpcException e) {
            findings.differs("at the end", "the hash", recorded, e.text());
            return false;
        }
    }

    private void summary(long nanos) {
        String stopped = findings.stopped();
        if (stopped != null) {
            run.err().println("Error: the replay stopped at " + stopped);
        }
        double seconds = nanos / 1e9;
        run.out()
                .println(String.format(
                        Locale.ROOT,
                        "%d requests in %.1f s, %.0f/s; %d left out; %d differences; last recorded revision %d",
                        findings.count(),
                        seconds,
                        findings.count() / seconds,
                        skipped,
                        findings.differences(),
                        last));
        run.out().flush();
    }
}

package dev.quoin.ctl.command.record;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.command.Salvage;
import dev.quoin.cli.text.PrintableJson;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.ClientConfig;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.ResponseStream;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.run.Signals;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.record.RecordRequest;
import dev.quoin.protocol.record.RecordResponse;
import dev.quoin.protocol.record.RecordedRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The {@code record} command, which prints the requests that a Quoin member applies, one JSON object per line. */
public final class RecordCommand {
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    private final Run run;
    private final boolean withValues;
    private final long after;
    private final long max;
    private long begin;
    private long revision;
    private long count;

    private RecordCommand(Run run) {
        this.run = run;
        this.withValues = !run.flags().on("without-values");
        this.after = run.flags().number("after");
        this.max = run.flags().number("requests");
    }

    public static Command command() {
        return new Command("record", "[options]", "Prints the requests that a member applies, as JSON lines")
                .describe("Prints every request that changes keys or leases as it is applied, until the "
                        + "command is interrupted. The first endpoint is recorded and must be a Quoin "
                        + "member. The first line has the start revision. The last line has the hash of "
                        + "all keys, which replay compares. Only root may record.")
                .example("quoinctl record --for=10m > traffic.jsonl")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.bool("without-values", "record the size of each value instead of the value"),
                        Flag.number("after", 0, "skip requests that the state at this revision already includes"),
                        Flag.number("requests", 0, "stop after this many requests (0 for no limit)"),
                        Flag.duration("for", "0s", "stop after this duration (0 for no limit)"),
                        Salvage.FLAG)
                .does(arguments -> new RecordCommand(new Run(arguments)).record());
    }

    private void record() {
        run.arguments().expect(0, 0, "record takes no arguments");
        ClientConfig member = run.config().at(List.of(run.config().endpoints().getFirst()));
        CompletableFuture<Integer> signal = Signals.take();
        Client listening = run.open(member);
        CompletableFuture<Void> stopped = signal.thenAccept(number -> listening.close());
        Duration time = run.flags().duration("for");
        try (listening) {
            listen(listening, time.isZero() ? Deadline.none() : Deadline.in(time));
        } catch (RpcException e) {
            if (!stopped.isDone() && !(e.isTimeout() && !time.isZero())) {
                throw run.failure(ExitCode.INTERRUPTED, "the recording is incomplete", e);
            }
        }
        try (Client client = run.open(member)) {
            end(client);
        }
        run.out().flush();
    }

    private void listen(Client client, Deadline limit) throws RpcException {
        ResponseStream<RecordResponse> responses = client.stream(
                EtcdMethods.RECORDER_RECORD, RecordRequest.getDefaultInstance(), RecordResponse.class, limit);
        for (RecordResponse response = responses.next(); response != null; response = responses.next()) {
            if (response.getBeginRevision() > 0) {
                begin(response.getBeginRevision());
            }
            for (RecordedRequest request : response.getRequestsList()) {
                printRequest(request);
                if (max > 0 && count == max) {
                    return;
                }
            }
            run.out().flush();
        }
    }

    private void begin(long from) {
        if (after > 0 && after < from) {
            String reason = "the member is already at revision " + from + ", and --after is " + after;
            if (!Salvage.isAllowed(run.arguments())) {
                throw ExitException.of(ExitCode.ERROR, Salvage.refusal(reason));
            }
            run.err().println(Salvage.warning(reason));
        }
        begin = Math.max(from, after);
        revision = begin;
        JsonObject line = new JsonObject();
        line.addProperty("revision", begin);
        line.addProperty("time", Instant.now().toString());
        line.addProperty("values", withValues);
        print("begin", line);
    }

    private void printRequest(RecordedRequest recorded) {
        try {
            Recorded request = Recorded.of(recorded);
            if (!request.isIn(begin)) {
                revision = Math.max(revision, request.revision());
                count++;
                print((withValues ? request : request.withTakenBranch()).json(withValues));
            }
        } catch (InvalidProtocolBufferException e) {
            throw ExitException.of(
                    ExitCode.ERROR, "entry " + recorded.getIndex() + " cannot be read: " + e.getMessage());
        }
    }

    /**
     * Prints the last line of the recording. The line includes the key-value hash, unless values were omitted or the
     * final revision has been compacted.
     */
    private void end(Client client) {
        JsonObject end = new JsonObject();
        end.addProperty("requests", count);
        end.addProperty("revision", revision);
        if (withValues) {
            addHash(client, end);
        }
        print("end", end);
    }

    private void addHash(Client client, JsonObject end) {
        try {
            HashKVResponse hash = client.call(
                    EtcdMethods.MAINTENANCE_HASH_KV,
                    HashKVRequest.newBuilder().setRevision(revision).build(),
                    HashKVResponse.class,
                    run.freshLimit());
            end.addProperty("hash", Integer.toUnsignedLong(hash.getHash()));
            end.addProperty("compact_revision", hash.getCompactRevision());
        } catch (RpcException e) {
            run.err().println("Warning: the recording ends without a hash: " + e.text());
        }
    }

    private void print(String name, JsonObject content) {
        JsonObject line = new JsonObject();
        line.add(name, content);
        print(line);
    }

    private void print(JsonObject line) {
        run.out().println(Raw.ofText(PrintableJson.of(GSON.toJson(line))));
    }
}

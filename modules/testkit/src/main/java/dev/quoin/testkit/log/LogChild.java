package dev.quoin.testkit.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.testkit.crash.JavaCommand;
import dev.quoin.testkit.crash.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The second process of {@link LocalLogCases}. Its arguments are the provider class, task and configuration. */
final class LogChild {
    /** The position up to which the task {@code append} trims the log. */
    static final int TRIMMED = 2;

    private LogChild() {}

    public static void main(String[] arguments) throws Exception {
        switch (arguments[1]) {
            case "append" -> Workload.run(workload -> append(harness(arguments), workload));
            case "read" -> Workload.run(workload -> readDuringAppends(harness(arguments), workload));
            case "fail" -> Workload.run(workload -> failAppends(harness(arguments), workload));
            default -> {
                SharedLog log = harness(arguments).open();
                while (System.in.read() >= 0) {
                    System.out.println(LogHarness.append(log, "child"));
                }
                log.close();
            }
        }
    }

    private static LogHarness harness(String[] arguments) throws ReflectiveOperationException {
        return new LogHarness(
                JavaCommand.provider(arguments, SharedLogProvider.class), JavaCommand.config(arguments, 2), Map.of());
    }

    /** Returns the record for a position. The fifth is large enough to make a log start another file. */
    static String record(long position) {
        return Long.toString(position % 10).repeat(position == 5 ? SharedLog.MAX_RECORD_BYTES : 5000);
    }

    private static void append(LogHarness harness, Workload workload) {
        SharedLog log = harness.open();
        workload.begin("the first append");
        workload.returned(LogHarness.append(log, record(1), record(2)));
        for (int position = 3; position <= 6; position++) {
            workload.begin("the append at position " + position);
            workload.returned(LogHarness.append(log, record(position)));
            if (position == 3) {
                workload.begin("trim()");
                LogHarness.trim(log, TRIMMED);
            }
        }
    }

    private static void readDuringAppends(LogHarness harness, Workload workload) {
        SharedLog writer = harness.open();
        SharedLog reader = harness.open();
        workload.delaySyncs(Duration.ofMillis(50));
        for (int position = 1; position <= 4; position++) {
            long after = position - 1L;
            workload.begin("an append whose record a reader may already have received");
            CompletableFuture<?> read = CompletableFuture.runAsync(
                    () -> workload.acknowledge(LogHarness.read(reader, after).first()));
            LogHarness.append(writer, record(position));
            read.join();
        }
    }

    private static void failAppends(LogHarness harness, Workload workload) {
        // A failed open may leave the log's directory behind, with a name that is not durable.
        workload.inject(Workload.Fault.SYNC_ERROR, 0);
        Throwable _ = catchThrowable(() -> harness.open().close());
        workload.inject(Workload.Fault.NONE, 0);
        long end = LogHarness.append(harness.open(), "first");
        for (Workload.Fault fault : List.of(Workload.Fault.FULL, Workload.Fault.SYNC_ERROR)) {
            for (int successes = 0; successes < 3; successes++) {
                SharedLog log = harness.open();
                workload.begin("an append with the disk fault " + fault);
                workload.inject(fault, successes);
                Reply<Long> reply = new Reply<>();
                log.append(end, List.of("one".getBytes(UTF_8), "two".getBytes(UTF_8)), reply);
                boolean failed = catchThrowable(() -> workload.returned(reply.result())) != null;
                workload.inject(Workload.Fault.NONE, 0);
                log.close();
                SharedLog next = harness.open();
                long last = LogHarness.append(next, "next");
                List<String> stored = LogHarness.readUpTo(next, end, last);
                assertThat(stored).doesNotHaveDuplicates().endsWith("next");
                if (failed && reply.reason() != Reason.TIMEOUT) {
                    assertThat(stored)
                            .as("the new records after a failure with %s", reply.reason())
                            .containsExactly("next");
                }
                end = last;
            }
        }
    }
}

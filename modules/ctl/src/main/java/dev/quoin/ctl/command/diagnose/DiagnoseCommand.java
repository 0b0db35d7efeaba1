package dev.quoin.ctl.command.diagnose;

import com.google.protobuf.Message;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.command.cost.CostReader;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.command.cost.MemberChecks;
import dev.quoin.ctl.command.cost.MemberCosts;
import dev.quoin.ctl.command.cost.StoredCosts;
import dev.quoin.ctl.command.cost.Times;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.NativeText;
import dev.quoin.ctl.text.Reason;
import dev.quoin.protocol.check.CheckResult;
import dev.quoin.protocol.cost.CostListRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitUsage;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@code diagnose} command. */
public final class DiagnoseCommand {
    private static final String FILE = "support-file";

    private DiagnoseCommand() {}

    public static Command command() {
        return new Command("diagnose", "", "Finds the clients and members that cause trouble")
                .describe(
                        "Lists the failed health checks, and searches the last two hours for slow or failing calls, lost "
                                + "keys, leaks and lack of space. Shows the cause, the evidence and the next step for each. "
                                + "Needs the role root. Exits with 1 if no member has data for the time.")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.string("at", "", "show only the 5 minutes before and after a time: " + Times.FORMS),
                        Flag.string(FILE, "", "also write a new file for a vendor, without secrets or values"))
                .flags(StoredCosts.flags().toArray(Flag[]::new))
                .does(arguments -> diagnose(new Run(arguments)));
    }

    private static void diagnose(Run run) {
        run.arguments().expect(0, 0, "diagnose takes no arguments");
        boolean isJson = Display.isJson(run);
        Instant at = run.flags().isGiven("at") ? Times.parse(run.flags().text("at"), Instant.now()) : null;
        String file = run.flags().text(FILE);
        if (StoredCosts.isRequested(run)) {
            if (!file.isEmpty()) {
                throw ExitException.badArguments("--" + FILE + " needs running members, so it excludes --data-dir");
            }
            List<MemberCosts> costs = StoredCosts.read(run, CostListRequest.Grouping.ALL);
            Diagnosis diagnosis = Diagnosis.of(Timeline.of(costs, System.currentTimeMillis()), List.of(), null);
            Report report = new Report(diagnosis, costs, Map.of(), at);
            print(run, report, isJson);
            requireData(report);
            return;
        }
        run.with(ExitCode.ERROR, cluster -> {
            try (CostReader reader = new CostReader(run, cluster)) {
                List<Member> members = reader.members();
                // All queries run at once, so that a member that is down costs only one timeout.
                CompletableFuture<List<Optional<StatusResponse>>> askedStatuses = start(() -> CostReader.ofEach(
                        members,
                        member -> ask(run, reader, member, EtcdMethods.MAINTENANCE_STATUS, StatusResponse.class)));
                CompletableFuture<List<Optional<QuotaListResponse>>> askedRules = start(() -> CostReader.ofEach(
                        members, member -> ask(run, reader, member, EtcdMethods.QUOTAS_LIST, QuotaListResponse.class)));
                CompletableFuture<List<MemberChecks>> askedChecks =
                        start(() -> MemberChecks.read(run, reader, members));
                List<MemberCosts> costs = reader.read(members, CostListRequest.getDefaultInstance());
                List<Optional<StatusResponse>> statuses = askedStatuses.join();
                List<MemberChecks> checks = askedChecks.join();
                Diagnosis diagnosis = Diagnosis.of(Timeline.of(costs, null), checks, limits(askedRules.join()));
                Report report = new Report(diagnosis, costs, unchecked(statuses, checks), at);
                print(run, report, isJson);
                if (!file.isEmpty()) {
                    SupportFile.write(run, Path.of(NativeText.of(file)), report, members, statuses, costs);
                    run.err().println("Wrote " + file + ". It has user names, addresses, settings and key prefixes.");
                }
                requireData(report);
            } catch (IOException e) {
                throw ExitException.of(ExitCode.ERROR, "cannot write " + file + ": " + Reason.of(e));
            }
        });
    }

    private static void print(Run run, Report report, boolean isJson) {
        (isJson ? List.of(Display.json(report.fields())) : report.lines())
                .forEach(line -> run.out().println(Raw.ofText(line)));
    }

    private static void requireData(Report report) {
        if (!report.hasData()) {
            throw ExitException.silent(ExitCode.ERROR);
        }
    }

    private static <T> CompletableFuture<T> start(Supplier<T> query) {
        return CompletableFuture.supplyAsync(query, Thread::startVirtualThread);
    }

    /** Sends an empty request to a member. */
    private static <T extends Message> Optional<T> ask(
            Run run, CostReader reader, Member member, EtcdMethods method, Class<T> response) {
        if (member.getClientURLsCount() == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(reader.client(member).call(method, method.request(), response, run.freshLimit()));
        } catch (RpcException e) {
            // The request for the costs has reported the reason.
            return Optional.empty();
        }
    }

    /** Returns the client limits that any member knows, or null if a member and its clients are unknown. */
    private static @Nullable List<LimitRule> limits(List<Optional<QuotaListResponse>> responses) {
        return responses.stream().anyMatch(Optional::isEmpty)
                ? null
                : responses.stream()
                        .flatMap(Optional::stream)
                        .flatMap(response -> response.getLimitsList().stream())
                        .map(LimitUsage::getRule)
                        .toList();
    }

    /**
     * Returns what the checks do not cover, by member name: unknown results, and the status of a member without checks.
     */
    private static Map<String, List<String>> unchecked(
            List<Optional<StatusResponse>> statuses, List<MemberChecks> checks) {
        Map<String, List<String>> unchecked = new TreeMap<>();
        for (int i = 0; i < checks.size(); i++) {
            MemberChecks member = checks.get(i);
            List<String> texts = member.failure().isEmpty()
                    ? member.results().stream()
                            .filter(result -> result.getSeverity() == CheckResult.Severity.UNKNOWN)
                            .map(result -> Display.sentence(result.getSummary()))
                            .toList()
                    : statuses.get(i).stream()
                            .flatMap(status -> status.getErrorsList().stream())
                            .map(text -> Display.text(text.strip()))
                            .toList();
            if (!texts.isEmpty()) {
                unchecked.put(member.name(), texts);
            }
        }
        return unchecked;
    }
}

package dev.quoin.ctl.command.diagnose;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.command.cost.CostReader;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.command.cost.MemberCosts;
import dev.quoin.ctl.command.cost.Times;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.NativeText;
import dev.quoin.ctl.text.Reason;
import dev.quoin.protocol.cost.CostListRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The {@code diagnose} command. */
public final class DiagnoseCommand {
    private static final String FILE = "support-file";

    private DiagnoseCommand() {}

    public static Command command() {
        return new Command("diagnose", "", "Finds the clients and members that cause trouble")
                .describe(
                        "Searches the last two hours for floods, leaks, mass deletions, slow disks and links, and lack "
                                + "of CPU. Shows the evidence and the next step for each. Needs the role root. "
                                + "Exits with 1 if no member has data for the time.")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.string("at", "", "show only the 5 minutes before and after a time: " + Times.FORMS),
                        Flag.string(FILE, "", "also write a new file for a vendor, without secrets or values"))
                .does(arguments -> diagnose(new Run(arguments)));
    }

    private static void diagnose(Run run) {
        run.arguments().expect(0, 0, "diagnose takes no arguments");
        boolean isJson = Display.isJson(run);
        Instant at = run.flags().isGiven("at") ? Times.parse(run.flags().text("at"), Instant.now()) : null;
        run.with(ExitCode.ERROR, cluster -> {
            try (CostReader reader = new CostReader(run, cluster)) {
                List<Member> members = reader.members();
                // Both queries run at once, so that a member that is down costs only one timeout.
                CompletableFuture<List<Optional<StatusResponse>>> asked = CompletableFuture.supplyAsync(
                        () -> CostReader.ofEach(members, member -> status(run, reader, member)),
                        task -> Thread.ofVirtual().start(task));
                List<MemberCosts> costs = reader.read(members, CostListRequest.getDefaultInstance());
                List<Optional<StatusResponse>> statuses = asked.join();
                Diagnosis diagnosis = new Diagnosis(costs, errors(members, statuses), at);
                (isJson ? List.of(Display.json(diagnosis.fields())) : diagnosis.lines())
                        .forEach(line -> run.out().println(Raw.ofText(line)));
                String file = run.flags().text(FILE);
                if (!file.isEmpty()) {
                    SupportFile.write(run, Path.of(NativeText.of(file)), diagnosis, members, statuses, costs);
                    run.err().println("Wrote " + file + ". It has user names, addresses, settings and key prefixes.");
                }
                if (!diagnosis.hasData()) {
                    throw ExitException.silent(ExitCode.ERROR);
                }
            } catch (IOException e) {
                throw ExitException.of(
                        ExitCode.ERROR, "cannot write " + run.flags().text(FILE) + ": " + Reason.of(e));
            }
        });
    }

    private static Optional<StatusResponse> status(Run run, CostReader reader, Member member) {
        if (member.getClientURLsCount() == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(reader.client(member)
                    .call(
                            EtcdMethods.MAINTENANCE_STATUS,
                            StatusRequest.getDefaultInstance(),
                            StatusResponse.class,
                            run.freshLimit()));
        } catch (RpcException e) {
            // The request for the costs has reported the reason.
            return Optional.empty();
        }
    }

    private static Map<String, List<String>> errors(List<Member> members, List<Optional<StatusResponse>> statuses) {
        Map<String, List<String>> errors = new TreeMap<>();
        for (int i = 0; i < members.size(); i++) {
            List<String> texts = statuses.get(i).stream()
                    .flatMap(status -> status.getErrorsList().stream())
                    .map(text -> Display.text(text.strip()))
                    .toList();
            if (!texts.isEmpty()) {
                errors.put(CostReader.name(members.get(i)), texts);
            }
        }
        return errors;
    }
}

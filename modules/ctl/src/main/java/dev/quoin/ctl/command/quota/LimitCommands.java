package dev.quoin.ctl.command.quota;

import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.print.LimitText;
import dev.quoin.ctl.print.Printer;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.LimitRemoveRequest;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitSetRequest;
import dev.quoin.protocol.quota.LimitUsage;
import dev.quoin.protocol.quota.QuotaListRequest;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import java.time.Duration;
import java.util.List;

/** The forms of the {@code quota} subcommands that concern a user or an address. The server validates the rules. */
final class LimitCommands {
    /** The global flag {@code --user} is the operator's own login. */
    private static final String USER = "client-user";

    private static final String CLIENT = "client";
    private static final String DURATION = "for";

    private LimitCommands() {}

    static Flag[] targetFlags() {
        return new Flag[] {
            Flag.string(USER, "", "the user that the rule is for, instead of a prefix"),
            Flag.string(CLIENT, "", "the IP address that the rule is for, instead of a prefix")
        };
    }

    static Flag[] limitFlags() {
        return new Flag[] {
            Flag.number("reads-per-second", 0, "reads, new watches, snapshots and hashes of the client per second"),
            Flag.number("watches", 0, "open watches of the client"),
            Flag.number("leases", 0, "leases that the client is granted from now on, and still holds"),
            Flag.bool("block", "reject the client's requests, and end its watches and lease renewals"),
            Flag.duration(DURATION, "0s", "the time after which the client's rule ends, such as 10m")
        };
    }

    static boolean namesClient(Run run) {
        return run.flags().isGiven(USER) || run.flags().isGiven(CLIENT);
    }

    /** Refuses the flags that have no meaning for a prefix. */
    static void refuseLimitFlags(Run run) {
        for (Flag flag : limitFlags()) {
            if (run.flags().isGiven(flag.name())) {
                throw ExitException.badArguments(
                        "--" + flag.name() + " needs --" + USER + " or --" + CLIENT + " instead of a prefix");
            }
        }
    }

    static void set(Run run) {
        if (run.flags().isGiven("bytes") || run.flags().isGiven("keys")) {
            throw ExitException.badArguments("--bytes and --keys limit a prefix, not a client");
        }
        Duration duration = run.flags().duration(DURATION);
        if (run.flags().isGiven(DURATION) && duration.toMillis() <= 0) {
            throw ExitException.badArguments("--" + DURATION + " must be positive");
        }
        LimitSetRequest request = LimitSetRequest.newBuilder()
                .setRule(target(run).toBuilder()
                        .setMaxReadsPerSecond(run.flags().number("reads-per-second"))
                        .setMaxWritesPerSecond(run.flags().number("writes-per-second"))
                        .setMaxWatches(run.flags().number("watches"))
                        .setMaxLeases(run.flags().number("leases"))
                        .setBlock(run.flags().on("block")))
                .setDurationMillis(duration.toMillis())
                .build();
        Printer printer = run.printer();
        Endpoints.withNewEnough(run, client -> {
            long start = System.nanoTime();
            LimitRule rule = client.call(EtcdMethods.QUOTAS_SET_LIMIT, request, LimitRule.class, run.freshLimit());
            MemberLimits.ask(run, client, List.of(rule));
            if (!isInForce(run, client, rule)
                    && (duration.isZero() || System.nanoTime() - start < duration.toNanos())) {
                throw ExitException.of(
                        ExitCode.ERROR,
                        "the client limit for " + LimitText.target(rule)
                                + " was deleted or replaced at once; run the command again");
            }
            String until = rule.getExpiresMillis() == 0 ? "" : " until " + LimitText.end(rule);
            printer.limitChanged(
                    rule, "Client limit for " + LimitText.target(rule) + " set: " + LimitText.limits(rule) + until);
        });
    }

    private static boolean isInForce(Run run, Client client, LimitRule rule) throws RpcException {
        QuotaListResponse list;
        try {
            list = client.call(
                    EtcdMethods.QUOTAS_LIST,
                    QuotaListRequest.getDefaultInstance(),
                    QuotaListResponse.class,
                    run.freshLimit());
        } catch (RpcException e) {
            if (!e.isUnimplemented()) {
                throw e;
            }
            list = QuotaListResponse.getDefaultInstance();
        }
        // With several endpoints, etcd or an earlier release may respond, which cannot list the rule.
        return !list.getEnforcesLimits()
                || list.getLimitsList().stream().map(LimitUsage::getRule).anyMatch(rule::equals);
    }

    static void remove(Run run) {
        LimitRule target = target(run);
        LimitRemoveRequest request = LimitRemoveRequest.newBuilder()
                .setUser(target.getUser())
                .setClient(target.getClient())
                .build();
        Printer printer = run.printer();
        Endpoints.withNewEnough(run, client -> {
            DeleteRangeResponse response =
                    client.call(EtcdMethods.QUOTAS_REMOVE_LIMIT, request, DeleteRangeResponse.class, run.freshLimit());
            if (response.getDeleted() == 0) {
                throw ExitException.of(
                        ExitCode.ERROR, "no client limit for " + LimitText.target(target) + ": see quota list");
            }
            printer.limitChanged(response, "Client limit for " + LimitText.target(target) + " removed");
        });
    }

    /** Returns a member's list, with the counts of its client limits summed over all members that enforce them. */
    static QuotaListResponse withAllMembers(Run run, Client client, QuotaListResponse own) {
        if (!own.getEnforcesLimits()) {
            run.err().println("Warning: this member's release has no client limits, so it lists and enforces none");
        }
        if (own.getLimitsCount() == 0) {
            return own;
        }
        List<LimitRule> rules =
                own.getLimitsList().stream().map(LimitUsage::getRule).toList();
        List<LimitUsage> reports = MemberLimits.ask(run, client, rules);
        QuotaListResponse.Builder merged = own.toBuilder().clearLimits();
        for (LimitUsage usage : own.getLimitsList()) {
            merged.addLimits(reports.stream()
                    .filter(report -> report.getRule().equals(usage.getRule()))
                    .reduce(LimitCommands::sum)
                    .orElse(usage));
        }
        return merged.build();
    }

    private static LimitUsage sum(LimitUsage a, LimitUsage b) {
        return a.toBuilder()
                .setWatches(a.getWatches() + b.getWatches())
                .setDelayed(a.getDelayed() + b.getDelayed())
                .setRejected(a.getRejected() + b.getRejected())
                .build();
    }

    private static LimitRule target(Run run) {
        String usage = "name only one of a prefix, --" + USER + " and --" + CLIENT;
        run.arguments().expect(0, 0, usage);
        if (run.flags().isGiven(USER) && run.flags().isGiven(CLIENT)) {
            throw ExitException.badArguments(usage);
        }
        return LimitRule.newBuilder()
                .setUser(Raw.text(run.flags().text(USER)))
                .setClient(Raw.text(run.flags().text(CLIENT)))
                .build();
    }
}

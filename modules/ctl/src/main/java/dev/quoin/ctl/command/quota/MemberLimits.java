package dev.quoin.ctl.command.quota;

import dev.quoin.cli.text.GoQuote;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitUsage;
import dev.quoin.protocol.quota.QuotaListRequest;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Asks every member whether it enforces client limits, and warns about each one that does not. */
final class MemberLimits {
    /** A follower applies a new rule a moment after the member that has stored it. */
    private static final int ATTEMPTS = 20;

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);
    private static final String TOO_OLD = "does not enforce client limits: it runs etcd or an earlier release";

    private MemberLimits() {}

    /** A member's limits, and the reason why they may not include the expected ones, which is otherwise empty. */
    private record Answer(List<LimitUsage> limits, String problem) {}

    /** Returns the limits of all members that respond. */
    static List<LimitUsage> ask(Run run, Client client, List<LimitRule> expected) {
        List<Member> members;
        try {
            members = client.call(
                            EtcdMethods.MEMBER_LIST,
                            MemberListRequest.getDefaultInstance(),
                            MemberListResponse.class,
                            run.freshLimit())
                    .getMembersList();
        } catch (RpcException e) {
            run.err().println("Warning: the other members could not be asked: " + e.text());
            return List.of();
        }
        List<CompletableFuture<Answer>> answers = members.stream()
                .map(member -> CompletableFuture.supplyAsync(
                        () -> ask(run, member, expected), task -> Thread.startVirtualThread(task)))
                .toList();
        List<LimitUsage> limits = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            Answer answer = answers.get(i).join();
            limits.addAll(answer.limits);
            if (!answer.problem.isEmpty()) {
                Member member = members.get(i);
                run.err()
                        .println("Warning: member " + GoQuote.quote(Raw.ofText(member.getName())) + " ("
                                + Long.toHexString(member.getID()) + ") " + answer.problem);
            }
        }
        return List.copyOf(limits);
    }

    private static Answer ask(Run run, Member member, List<LimitRule> expected) {
        if (member.getClientURLsCount() == 0) {
            return new Answer(List.of(), "could not be asked: it has not started");
        }
        List<String> urls = member.getClientURLsList().stream().map(Raw::ofText).toList();
        try (Client client = Client.open(run.config().at(urls))) {
            Deadline deadline = run.freshLimit();
            for (int attempt = 1; ; attempt++) {
                QuotaListResponse list = client.call(
                        EtcdMethods.QUOTAS_LIST,
                        QuotaListRequest.getDefaultInstance(),
                        QuotaListResponse.class,
                        deadline);
                List<LimitUsage> limits = list.getLimitsList();
                if (!list.getEnforcesLimits()) {
                    return new Answer(limits, TOO_OLD);
                }
                if (limits.stream().map(LimitUsage::getRule).toList().containsAll(expected)) {
                    return new Answer(limits, "");
                }
                if (attempt == ATTEMPTS) {
                    return new Answer(limits, "does not enforce the rule: it lags behind, or the rule has ended there");
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        } catch (RpcException e) {
            return new Answer(List.of(), e.isUnimplemented() ? TOO_OLD : "could not be asked: " + e.text());
        } catch (TlsException e) {
            return new Answer(List.of(), "could not be asked: " + e.getMessage());
        }
    }
}

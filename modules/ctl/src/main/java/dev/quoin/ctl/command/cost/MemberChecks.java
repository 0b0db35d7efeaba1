package dev.quoin.ctl.command.cost;

import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.check.CheckListRequest;
import dev.quoin.protocol.check.CheckListResponse;
import dev.quoin.protocol.check.CheckResult;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import java.util.List;

/**
 * The health checks of one member.
 *
 * @param name the escaped name, or the ID if the member has not started
 * @param results all results, including those that pass; their text is not escaped
 * @param failure the reason why the member could not be asked, or empty
 */
public record MemberChecks(long id, String name, List<CheckResult> results, String failure) {
    /** Asks all members at once, and returns their results in the same order. */
    public static List<MemberChecks> read(Run run, CostReader reader, List<Member> members) {
        return CostReader.ofEach(members, member -> read(run, reader, member));
    }

    private static MemberChecks read(Run run, CostReader reader, Member member) {
        if (member.getClientURLsCount() == 0) {
            return failed(member, "it has not started");
        }
        try {
            CheckListResponse response = reader.client(member)
                    .call(
                            EtcdMethods.CHECKS_LIST,
                            CheckListRequest.getDefaultInstance(),
                            CheckListResponse.class,
                            run.freshLimit());
            return response.getMemberId() == member.getID()
                    ? new MemberChecks(member.getID(), CostReader.name(member), response.getResultsList(), "")
                    : failed(member, "another member responded at its client URL");
        } catch (RpcException e) {
            return failed(member, reason(e));
        }
    }

    private static String reason(RpcException failure) {
        if (failure.isUnimplemented()) {
            return "it runs etcd or an older Quoin, which have no health checks";
        }
        if (failure.is(EtcdError.PERMISSION_DENIED) || failure.is(EtcdError.USER_EMPTY)) {
            return "this needs the role root";
        }
        return failure.isTimeout() ? CostReader.SILENT : Display.text(Bytes.of(failure.text()));
    }

    private static MemberChecks failed(Member member, String reason) {
        return new MemberChecks(member.getID(), CostReader.name(member), List.of(), reason);
    }
}

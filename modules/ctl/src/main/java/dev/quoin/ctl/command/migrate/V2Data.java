package dev.quoin.ctl.command.migrate;

import dev.quoin.ctl.run.MemberPage;
import dev.quoin.ctl.run.Run;

/**
 * Detects v2 keys on a running etcd member, so that the operator learns of them before stopping it. This works only if
 * the member serves the v2 API without a login. {@code quoinutl import} checks the member's files in every case.
 */
final class V2Data {
    /** The list of keys starts within the first bytes of the response. */
    private static final int PREFIX_BYTES = 256;

    private V2Data() {}

    static boolean isServedBy(Run run, MemberState member) {
        return member.runs(Program.ETCD)
                && MemberPage.read(run, member.endpoint(), "/v2/keys/", PREFIX_BYTES)
                        .contains("\"nodes\":[");
    }
}

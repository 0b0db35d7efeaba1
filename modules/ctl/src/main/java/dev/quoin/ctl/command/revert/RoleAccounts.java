package dev.quoin.ctl.command.revert;

import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthUserListRequest;
import dev.quoin.protocol.rpc.AuthUserListResponse;

/** Recognizes the accounts under which the log records all external users that have the same roles. */
final class RoleAccounts {
    private static final String PREFIX = "quoin-roles-";

    static final String NOTE = "a user " + PREFIX + "HASH is shared by all external users with the same roles; only the"
            + " audit log tells them apart";

    private RoleAccounts() {}

    static boolean isShared(String user) {
        return user.startsWith(PREFIX);
    }

    /**
     * Returns true if changes under a shared account may be this user's. A name such as {@code ldap:bob} is external
     * even if it has an account, which an operator may have added after the changes. Other external names have no
     * account.
     */
    static boolean mayInclude(Run run, Client client, String user) throws RpcException {
        if (user.isEmpty() || isShared(user)) {
            return false;
        }
        return user.contains(":")
                || !client.call(
                                EtcdMethods.AUTH_USER_LIST,
                                AuthUserListRequest.getDefaultInstance(),
                                AuthUserListResponse.class,
                                run.freshLimit())
                        .getUsersList()
                        .contains(user);
    }
}

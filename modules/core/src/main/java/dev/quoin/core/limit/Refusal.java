package dev.quoin.core.limit;

import dev.quoin.api.transport.Call;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.response.LimitCodes;
import dev.quoin.protocol.error.EtcdError;
import java.util.List;

/** The reasons for which a rule rejects a request. */
enum Refusal {
    /** Has exactly etcd's text, by which clients recognize that they may repeat the request later. */
    RATE(""),
    SIZE(": the transaction has more operations than an operator's limit allows this client in 9 s"),
    BLOCKED(": an operator has blocked this client"),
    WATCHES(": an operator has limited this client's watches"),
    LEASES(": an operator has limited this client's leases");

    final String text;

    Refusal(String detail) {
        this.text = EtcdError.REQUEST_TOO_MANY_REQUESTS.text() + detail;
    }

    static boolean isBlocked(List<ClientLimit> rules) {
        return rules.stream().anyMatch(limit -> limit.rule().getBlock());
    }

    void fail(Call call) {
        LimitCodes.fail(call, text);
    }
}

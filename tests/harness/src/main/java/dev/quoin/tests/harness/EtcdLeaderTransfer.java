package dev.quoin.tests.harness;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Asks an etcd leader to transfer leadership. The target may ignore the transfer, for example while it has membership
 * changes to apply. etcd then never responds, so the caller must try again. A Quoin leader always responds.
 */
public final class EtcdLeaderTransfer {

    /** The deadline for the client of one attempt. */
    public static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Either the client or etcd may notice the deadline first. */
    private static final Pattern TIMED_OUT = Pattern.compile("DEADLINE_EXCEEDED|leader transfer took too long");

    private EtcdLeaderTransfer() {}

    /** Requests the transfer once. Ignores a timeout, and throws any other error. */
    public static void attempt(ApiClient leader, long target) {
        try {
            leader.call(
                    EtcdMethods.MAINTENANCE_MOVE_LEADER,
                    MoveLeaderRequest.newBuilder().setTargetID(target).build(),
                    Message.class);
        } catch (StatusRuntimeException e) {
            if (!TIMED_OUT.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
        }
    }
}

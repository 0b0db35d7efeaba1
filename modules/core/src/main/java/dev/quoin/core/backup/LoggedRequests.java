package dev.quoin.core.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.protocol.internal.InternalRaftRequest;

/**
 * Requests of the log as the state machine reads them. An etcd before 3.6 that is a member writes some in the form of
 * its version 2, and waits for them to come back unchanged: so the log keeps them, and they are translated here.
 */
public final class LoggedRequests {
    /** The first byte of a request of version 2: its id, or its method. One of version 3 begins with neither. */
    private static final byte ID = 0x08;

    private static final byte METHOD = 0x12;
    private static final byte[] NOTHING = new byte[0];

    private LoggedRequests() {}

    /** Whether it is a request of version 2. */
    public static boolean isFormer(byte[] command) {
        return command[0] == ID || command[0] == METHOD;
    }

    /** Returns true for the request by which a member tells its name and its client URLs. */
    public static boolean publishes(byte[] command, long member) {
        try {
            InternalRaftRequest request = InternalRaftRequest.parseFrom(modern(command));
            return request.hasClusterMemberAttrSet()
                    && request.getClusterMemberAttrSet().getMemberID() == member;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a request of the log cannot be decoded", e);
        }
    }

    /** A request of version 3, which nearly all are already. */
    public static byte[] modern(byte[] command) {
        if (!isFormer(command)) {
            return command;
        }
        try {
            ByteString translated = V2Requests.modern(ByteString.copyFrom(command));
            return translated.isEmpty() ? NOTHING : translated.toByteArray();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a committed request cannot be decoded", e);
        }
    }
}

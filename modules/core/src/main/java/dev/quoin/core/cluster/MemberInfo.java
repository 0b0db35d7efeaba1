package dev.quoin.core.cluster;

import dev.quoin.api.peer.MemberIdentity;
import java.util.List;

/**
 * The attributes that a member publishes.
 *
 * @param identity the member ID and cluster ID
 * @param name the human-readable name
 * @param clientUrls the advertised client URLs
 * @param apiVersion the etcd version whose API the member serves, such as {@code 3.7.1}
 * @param directoryId the data directory ID, which distinguishes directories with the same member ID; 0 if there is none
 */
public record MemberInfo(
        MemberIdentity identity, String name, List<String> clientUrls, String apiVersion, long directoryId) {
    /** Copies the URLs. */
    public MemberInfo {
        clientUrls = List.copyOf(clientUrls);
    }

    /** Returns the member ID. */
    public long id() {
        return identity.memberId();
    }
}

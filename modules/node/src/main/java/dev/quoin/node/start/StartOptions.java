package dev.quoin.node.start;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.control.admission.Applicant;
import dev.quoin.control.admission.Applicant.State;
import dev.quoin.core.cluster.InitialMembers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration that determines how a member enters its cluster.
 *
 * @param founders the members in {@code --initial-cluster}
 * @param listedUrls this member's peer URLs in {@code --initial-cluster}
 * @param advertisedUrls the value of {@code --initial-advertise-peer-urls}
 * @param existing whether {@code --initial-cluster-state} is {@code existing}
 * @param forceNew whether this start forces a new cluster
 */
public record StartOptions(
        String name,
        InitialMembers founders,
        List<String> listedUrls,
        List<String> advertisedUrls,
        String apiVersion,
        boolean existing,
        boolean forceNew) {
    /**
     * Returns the applicant for an empty data directory.
     *
     * @param repair the state of automatic repair, or null if it is off
     */
    public Applicant withoutData(@Nullable RepairState repair) {
        boolean exists = existing || (repair != null && repair.files.keptCount() > 0);
        return applicant(repair != null, exists ? State.EXISTING : State.NEW, null, "the data directory is empty");
    }

    Applicant applicant(boolean repairs, State state, @Nullable MemberIdentity former, String reason) {
        return new Applicant(
                name, repairs ? advertisedUrls : listedUrls, founders, apiVersion, repairs, state, former, reason);
    }
}

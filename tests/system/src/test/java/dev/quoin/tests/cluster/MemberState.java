package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.AuthUserListRequest;
import dev.quoin.protocol.rpc.AuthUserListResponse;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.LeaseStatus;
import java.util.Arrays;
import java.util.List;

/**
 * The data that a member serves.
 *
 * @param keys each key with its revisions, its lease and the hash of its value
 * @param hash the hash of the keys and their history
 */
record MemberState(long revision, int hash, List<String> keys, List<Long> leases, List<String> users) {
    static MemberState of(Member member) {
        try (MemberClient client = member.client()) {
            List<String> keys =
                    client.keysAt(0).stream().map(MemberState::describe).toList();
            long revision = client.revision();
            List<LeaseStatus> leases = client.api()
                    .call(EtcdMethods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance(), LeaseLeasesResponse.class)
                    .getLeasesList();
            List<String> users = client.api()
                    .call(
                            EtcdMethods.AUTH_USER_LIST,
                            AuthUserListRequest.getDefaultInstance(),
                            AuthUserListResponse.class)
                    .getUsersList();
            return new MemberState(
                    revision,
                    client.hash(0).getHash(),
                    keys,
                    leases.stream().map(LeaseStatus::getID).toList(),
                    List.copyOf(users));
        }
    }

    private static String describe(KeyValue key) {
        return "%s created %d, modified %d, version %d, lease %d, value %08x"
                .formatted(
                        key.getKey().toStringUtf8(),
                        key.getCreateRevision(),
                        key.getModRevision(),
                        key.getVersion(),
                        key.getLease(),
                        Arrays.hashCode(key.getValue().toByteArray()));
    }

    /** Asserts that the member has this data with its history. */
    void requireOn(Member member) {
        assertThat(of(member)).isEqualTo(this);
    }

    /** Asserts that the member has the keys, leases and users, at any revision. */
    void requireContentOn(Member member) {
        MemberState found = of(member);
        assertThat(found.keys).isEqualTo(keys);
        assertThat(found.leases).isEqualTo(leases);
        assertThat(found.users).isEqualTo(users);
    }

    /** Asserts that the member has this data at a later revision, and that it has compacted the history. */
    void requireBumpedOn(Member member) {
        requireContentOn(member);
        try (MemberClient client = member.client()) {
            assertThat(client.revision()).isGreaterThan(revision);
            assertThatThrownBy(() -> client.keysAt(revision)).hasMessageContaining("compacted");
        }
    }
}

package dev.quoin.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.Tables;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.membership.ClusterMemberAttrSetRequest;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the exchange of IDs between the stores of three started members. Member N has the directory ID 100 + N. */
class SharedIdsTest {
    private static final List<String> URLS = List.of("http://member:2379");

    private final List<StorageBackend> backends = new ArrayList<>();
    private final List<WriteTxn> stores = new ArrayList<>();

    @AfterEach
    void close() {
        stores.forEach(WriteTxn::close);
        backends.forEach(StorageBackend::close);
    }

    @Test
    void membersLearnTheIdsThatWerePublishedBeforeTheirImport() {
        store(1, 2, 3);
        store(2, 3);
        store(3);

        exchange();

        assertThat(stores).allSatisfy(store -> assertThat(ids(store)).containsExactly(101L, 102L, 103L));
        assertThat(stores.stream().map(ClusterHistory::of).distinct()).hasSize(1);
    }

    @Test
    void answersARequestThatFollowsACompleteList() {
        store(1, 2, 3);
        exchange();
        WriteTxn imported = store();

        exchange();

        assertThat(ids(imported)).containsExactly(101L, 102L, 103L);
    }

    @Test
    void exchangeEndsWhileAMemberRunsEtcd() {
        store(1, 2);
        store(2);

        exchange();

        assertThat(stores).allSatisfy(store -> assertThat(ids(store)).containsExactly(101L, 102L, 0L));
        assertThat(stores).allMatch(SharedIds::hasOpenRequest);

        stores.forEach(store -> ClusterTable.remove(store, 3));
        assertThat(stores).noneMatch(SharedIds::hasOpenRequest);
    }

    @Test
    void restoredHistoryPrevails() {
        ClusterHistory restored = new ClusterHistory(7, true, 5);
        restored.write(store(1, 2, 3));
        exchange();
        store(1, 2, 3);

        exchange();

        assertThat(stores).extracting(ClusterHistory::of).containsOnly(restored);
    }

    @Test
    void ignoresTheListOfAWipedMember() {
        WriteTxn store = store(1);

        MemberAttributes.apply(store, MemberAttributes.request(member(1, 999), store(2, 3)));

        assertThat(ids(store)).containsExactly(101L, 0L, 0L);
    }

    @Test
    void keepsARecordedIdThatAListContradicts() {
        WriteTxn store = store(1, 2);
        WriteTxn misled = store(2);
        ClusterTable.directoryId(misled, 1, 999);

        MemberAttributes.apply(store, MemberAttributes.request(member(2, 102), misled));

        assertThat(ids(store)).containsExactly(101L, 102L, 0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"truncated", "not hexadecimal", "newer version", "unknown history"})
    void appliesAttributesWithoutADamagedList(String damage) {
        WriteTxn store = store();
        ClusterMemberAttrSetRequest.Builder request =
                MemberAttributes.request(member(1, 101), store(1, 2, 3)).toBuilder();
        String list = PrivateFields.text(request.getMemberAttributes());
        PrivateFields.text(
                request.getMemberAttributesBuilder(),
                switch (damage) {
                    case "truncated" -> list.substring(0, list.length() - 2);
                    case "not hexadecimal" -> "x" + list.substring(1);
                    case "newer version" -> "02" + list.substring(2);
                    default -> "0103" + list.substring(4);
                });

        MemberAttributes.apply(store, request.build());

        assertThat(ids(store)).containsExactly(101L, 0L, 0L);
    }

    /** Lets the members publish, the newest first, until none has a reason to. */
    private void exchange() {
        for (int round = 0; round < stores.size(); round++) {
            for (int id = stores.size(); id >= 1; id--) {
                WriteTxn sender = stores.get(id - 1);
                if (SharedIds.isDue(sender)) {
                    ClusterMemberAttrSetRequest request = MemberAttributes.request(member(id, 100 + id), sender);
                    stores.forEach(store -> MemberAttributes.apply(store, request));
                }
            }
        }
        assertThat(stores).noneMatch(SharedIds::isDue);
    }

    private static MemberInfo member(long id, long directoryId) {
        return new MemberInfo(new MemberIdentity(9, id), "m" + id, URLS, "3.7.1", directoryId);
    }

    private static List<Long> ids(WriteTxn store) {
        return ClusterTable.members(store).stream()
                .map(member -> ClusterTable.directoryId(store, member.getID()))
                .toList();
    }

    /** Adds the store of the next member, with the directory IDs of the given members. */
    private WriteTxn store(long... known) {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        StorageBackend backend = provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("/store"), Tables.ALL));
        backends.add(backend);
        WriteTxn txn = backend.begin();
        stores.add(txn);
        for (long id = 1; id <= 3; id++) {
            ClusterTable.put(
                    txn, Member.newBuilder().setID(id).addAllClientURLs(URLS).build());
        }
        for (long id : known) {
            ClusterTable.directoryId(txn, id, 100 + id);
        }
        return txn;
    }
}

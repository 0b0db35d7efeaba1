package dev.quoin.tests.fuzz;

import static dev.quoin.tests.fuzz.Oracle.require;
import static dev.quoin.tests.fuzz.Oracle.requireEqual;

import com.google.protobuf.ByteString;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.etcdformat.EtcdFile;
import dev.quoin.core.etcdformat.EtcdSnapshot;
import dev.quoin.etcd.files.bbolt.BboltException;
import dev.quoin.etcd.files.bbolt.BboltFile;
import dev.quoin.etcd.files.bbolt.Bucket;
import dev.quoin.etcd.files.bbolt.BucketCursor;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.SnapshotResponse;
import dev.quoin.testkit.host.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Reads a bbolt file, and installs it as a snapshot from etcd. Each part of the input is a page without its trailing
 * zeros. If the file passes its check, a scan must succeed, and a lookup must find every row of that scan.
 */
final class BboltTarget implements Target {
    private static final Path FILE = Disks.DIRECTORY.resolve("db");
    private static final int PAGE = 4096;
    private static final int MAX_PAGES = 64;
    private static final int META_AT = 16;
    private static final int CHECKSUM_AT = 72;

    @Override
    public List<byte[]> seeds() throws IOException {
        try (SimulatedMember member = new SimulatedMember()) {
            for (byte[] part : RequestsTarget.population()) {
                member.call(Samples.method(Inputs.first(part)), Inputs.rest(part));
            }
            byte[] small = backup(member);
            // A bucket of this size has a branch page.
            for (String key : List.of("x", "y")) {
                PutRequest put = PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(new byte[key.equals("x") ? 1 << 16 : 1]))
                        .build();
                member.call(EtcdMethods.KV_PUT, put.toByteArray());
            }
            return List.of(small, backup(member));
        }
    }

    private static byte[] backup(SimulatedMember member) throws IOException {
        ByteString file = ByteString.EMPTY;
        for (byte[] response : member.call(EtcdMethods.MAINTENANCE_SNAPSHOT, new byte[0])) {
            file = file.concat(SnapshotResponse.parseFrom(response).getBlob());
        }
        require(file.size() > PAGE, "the member sends a backup");
        List<byte[]> pages = new ArrayList<>();
        for (byte[] page :
                Inputs.chunks(file.substring(0, file.size() / PAGE * PAGE).toByteArray(), PAGE)) {
            int length = PAGE;
            while (length > 0 && page[length - 1] == 0) {
                length--;
            }
            pages.add(Arrays.copyOf(page, length));
        }
        return Inputs.prefixed(Inputs.REPAIR, Inputs.join(pages));
    }

    @Override
    public void run(byte[] input) throws IOException {
        List<byte[]> pages = Inputs.split(Inputs.rest(input), MAX_PAGES);
        byte[] content = new byte[pages.size() * PAGE];
        for (int i = 0; i < pages.size(); i++) {
            System.arraycopy(pages.get(i), 0, content, i * PAGE, Math.min(PAGE, pages.get(i).length));
            if (i < 2 && Inputs.repairs(input)) {
                repairMeta(content, i * PAGE);
            }
        }
        SimDisk disk = Disks.empty();
        Disks.write(disk, FILE, content);
        read(disk);
        try (StorageBackend backend = SimulatedMember.emptyBackend();
                EtcdFile file = EtcdFile.open(FILE, disk.openForRead(FILE), 0)) {
            EtcdSnapshot.install(file, backend, new SnapshotMeta(100, 1, Membership.empty()), bytes -> {});
        } catch (IOException e) {
            require(e.getMessage() != null, "the error has a message");
        }
    }

    /** Recomputes the FNV-1a checksum of a meta page. */
    private static void repairMeta(byte[] content, int page) {
        long hash = 0xcbf29ce484222325L;
        for (int at = META_AT; at < CHECKSUM_AT; at++) {
            hash = (hash ^ (content[page + at] & 0xff)) * 0x100000001b3L;
        }
        Inputs.littleEndian(content).putLong(page + CHECKSUM_AT, hash);
    }

    private static void read(SimDisk disk) throws IOException {
        boolean valid = false;
        try (BboltFile file = BboltFile.open(FILE, disk.openForRead(FILE), 0)) {
            file.check();
            valid = true;
            scan(file.root());
        } catch (BboltException e) {
            require(!valid, "a file that passes its check can be read: " + e.getMessage());
        }
    }

    private static void scan(Bucket bucket) throws IOException {
        BucketCursor rows = bucket.rows();
        while (rows.next()) {
            byte[] key = ByteString.copyFrom(rows.key()).toByteArray();
            if (rows.isBucket()) {
                scan(Objects.requireNonNull(bucket.bucket(key)));
            } else {
                requireEqual(ByteString.copyFrom(rows.value()).toByteArray(), bucket.get(key), "the value of a lookup");
            }
        }
    }

    @Override
    public long fixedAllocation() {
        return 64 << 20;
    }
}

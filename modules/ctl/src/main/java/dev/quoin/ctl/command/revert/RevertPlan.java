package dev.quoin.ctl.command.revert;

import com.google.protobuf.ByteString;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.command.revert.RevertOutput.Action;
import dev.quoin.ctl.print.Shown;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.record.KeyChange;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.CipherOutputStream;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The writes that revert a prefix. They are kept in an unlinked temporary file, so that memory is bounded and exactly
 * the plan that was shown is applied.
 *
 * <p>A write is a {@code KeyValue}. Its modification revision is the one that the key must still have, or 0 if the key
 * must not exist. Version 0 marks a deletion.
 */
final class RevertPlan implements AutoCloseable {
    private static final int CACHED_LEASES = 100_000;
    private static final String LIMIT_PREFIX = "__quoin/limit/";
    private static final ByteString LIMIT_KEYS = ByteString.copyFromUtf8(LIMIT_PREFIX);

    private final Run run;
    private final Client client;
    private final RevertOutput output;
    private final byte[] fileKey = new byte[32];
    private final FileChannel file;
    private final OutputStream writes;
    private final Map<Long, Boolean> leases = new HashMap<>();
    private long created;
    private long changed;
    private long deleted;
    private long skipped;
    private boolean hasKeptLimit;

    /** Keys in ascending order. */
    interface Keys {
        @Nullable
        KeyValue next() throws RpcException, IOException;
    }

    RevertPlan(Run run, Client client, RevertOutput output) throws IOException {
        this.output = output;
        this.run = run;
        this.client = client;
        new SecureRandom().nextBytes(fileKey);
        this.file = FileChannel.open(
                Files.createTempFile("quoinctl-revert", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        this.writes = new BufferedOutputStream(
                new CipherOutputStream(Channels.newOutputStream(file), cipher(Cipher.ENCRYPT_MODE)));
    }

    /** Returns a stream cipher for the file, because the values may come from an encrypted backup. */
    private Cipher cipher(int mode) throws IOException {
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            // The key encrypts only one stream, so the counter may start at 0.
            cipher.init(mode, new SecretKeySpec(fileKey, "AES"), new IvParameterSpec(new byte[cipher.getBlockSize()]));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot encrypt the plan: " + e.getMessage(), e);
        }
    }

    /** Merges the two states, and prints each difference. */
    void compare(Keys earlier, Keys current) throws RpcException, IOException {
        KeyValue before = earlier.next();
        KeyValue now = current.next();
        while (before != null || now != null) {
            int order = before == null
                    ? 1
                    : now == null
                            ? -1
                            : ByteString.unsignedLexicographicalComparator().compare(before.getKey(), now.getKey());
            add(order <= 0 ? before : null, order >= 0 ? now : null);
            before = order <= 0 ? earlier.next() : before;
            now = order >= 0 ? current.next() : now;
        }
    }

    /**
     * Merges a user's net changes with the current keys, and prints each difference. Returns false if there are no
     * changes.
     */
    boolean undo(ArchivedChanges changes, Keys current) throws RpcException, IOException {
        KeyChange change = changes.next();
        if (change == null) {
            return false;
        }
        // Read the keys after the replay, so that they are at least as new as the archive.
        KeyValue now = current.next();
        for (; change != null; change = changes.next()) {
            ByteString key = change.getEvent().getKv().getKey();
            while (now != null && ByteString.unsignedLexicographicalComparator().compare(now.getKey(), key) < 0) {
                now = current.next();
            }
            undo(change, now != null && now.getKey().equals(key) ? now : null);
        }
        return true;
    }

    private void undo(KeyChange change, @Nullable KeyValue now) throws RpcException, IOException {
        Event event = change.getEvent();
        if (keepsLimit(event.getKv())) {
            return;
        }
        KeyValue before = event.hasPrevKv() ? event.getPrevKv() : null;
        boolean isDeletion = event.getType() == Event.EventType.DELETE;
        boolean isUndone =
                before == null ? now == null : now != null && now.getValue().equals(before.getValue());
        long expected = isDeletion ? 0 : event.getKv().getModRevision();
        if (!change.hasOverwrittenBy() && expected == (now == null ? 0 : now.getModRevision())) {
            add(before, now);
        } else if (!isUndone && (isDeletion || !run.flags().on("only-deleted"))) {
            String other = change.getOverwrittenBy();
            skip(
                    event.getKv().getKey(),
                    other.isEmpty() ? "it has changed since" : "user " + Shown.quoted(other) + " has changed it since");
        }
    }

    /** Returns true for a client limit that the prefix does not name. Reverting it could unblock a harmful client. */
    private boolean keepsLimit(KeyValue kv) {
        if (!kv.getKey().startsWith(LIMIT_KEYS) || run.arguments().word(0).startsWith(LIMIT_PREFIX)) {
            return false;
        }
        if (!hasKeptLimit) {
            hasKeptLimit = true;
            run.err().println("Note: client limits stay as they are; to revert them, name the prefix " + LIMIT_PREFIX);
        }
        return true;
    }

    private void skip(ByteString key, String reason) {
        skipped++;
        output.skipped(key, reason);
    }

    private void add(@Nullable KeyValue before, @Nullable KeyValue now) throws RpcException, IOException {
        if (now != null && run.flags().on("only-deleted")) {
            return;
        }
        if (!Objects.equals(before, now) && keepsLimit(before != null ? before : Objects.requireNonNull(now))) {
            return;
        }
        if (before != null) {
            restore(before, now);
        } else if (now != null) {
            deleted++;
            write(Action.DELETE, now.toBuilder().clearValue().clearVersion());
        }
    }

    private void restore(KeyValue before, @Nullable KeyValue now) throws RpcException, IOException {
        boolean sameValue = now != null && now.getValue().equals(before.getValue());
        long lease = before.getLease();
        if (now != null && sameValue && now.getLease() == lease) {
            return;
        }
        if (lease != 0 && !exists(lease)) {
            if (!run.flags().on("without-lease")) {
                skip(before.getKey(), "its lease " + Raw.hex16(lease) + " is gone");
                return;
            }
            lease = 0;
        }
        if (now == null) {
            created++;
        } else if (sameValue && now.getLease() == lease) {
            return;
        } else {
            changed++;
        }
        write(
                now == null ? Action.CREATE : Action.CHANGE,
                before.toBuilder().setLease(lease).setModRevision(now == null ? 0 : now.getModRevision()));
    }

    private void write(Action action, KeyValue.Builder write) throws IOException {
        output.planned(action, write.getKey());
        write.build().writeDelimitedTo(writes);
    }

    private boolean exists(long lease) throws RpcException {
        Boolean known = leases.get(lease);
        if (known == null) {
            LeaseTimeToLiveRequest request =
                    LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
            known = client.call(
                                    EtcdMethods.LEASE_TIME_TO_LIVE,
                                    request,
                                    LeaseTimeToLiveResponse.class,
                                    run.freshLimit())
                            .getTTL()
                    >= 0;
            if (leases.size() == CACHED_LEASES) {
                leases.clear();
            }
            leases.put(lease, known);
        }
        return known;
    }

    long size() {
        return created + changed + deleted;
    }

    long skipped() {
        return skipped;
    }

    String summary() {
        return created + " to create, " + changed + " to change, " + deleted + " to delete, " + skipped + " skipped";
    }

    /** Returns the writes. */
    Keys read() throws IOException {
        writes.flush();
        InputStream in = new BufferedInputStream(
                new CipherInputStream(Channels.newInputStream(file.position(0)), cipher(Cipher.DECRYPT_MODE)));
        return () -> KeyValue.parseDelimitedFrom(in);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

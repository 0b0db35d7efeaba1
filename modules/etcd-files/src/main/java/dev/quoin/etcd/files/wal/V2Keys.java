package dev.quoin.etcd.files.wal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.quoin.protocol.raft.Entry;
import dev.quoin.protocol.raft.EntryType;
import dev.quoin.protocol.wal.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds keys of the v2 API in the files of an etcd member. The database does not contain them. They are in the newest
 * {@code .snap} file, as JSON, and in the WAL entries that follow it.
 */
public final class V2Keys {
    /** The v2 store keeps the keys of clients below this directory, and the membership below {@code /0}. */
    private static final String CLIENT_ROOT = "/1";

    private static final Pattern STORED = Pattern.compile("\"Path\":\"" + CLIENT_ROOT + "(/[^\"]+)\"");
    private static final Set<String> WRITES = Set.of("PUT", "POST");
    private static final int METHOD_FIELD = 2;
    private static final int PATH_FIELD = 3;
    /** The field of a v3 request that wraps a v2 request. */
    private static final int WRAPPED_FIELD = 2;

    private V2Keys() {}

    /**
     * Returns one v2 key, or empty if there is none. Deletions in the WAL are not replayed, so the key may have been
     * deleted since the newest snapshot.
     *
     * @param snap the directory of the snapshot files
     */
    public static Optional<String> findAny(Path wal, Path snap) throws IOException {
        EtcdWal log = EtcdWal.open(wal);
        Snapshot snapshot = log.newestSnapshot();
        long replayAfter = 0;
        if (snapshot != null) {
            Path file = snap.resolve("%016x-%016x.snap".formatted(snapshot.getTerm(), snapshot.getIndex()));
            if (Files.isRegularFile(file)) {
                Matcher stored = STORED.matcher(new String(Files.readAllBytes(file), UTF_8));
                if (stored.find()) {
                    return Optional.of(stored.group(1));
                }
                replayAfter = snapshot.getIndex();
            }
        }
        try (EtcdWal.Entries entries = log.entriesAfter(replayAfter)) {
            while (entries.hasNext()) {
                Entry entry = entries.next();
                if (entry.getType() == EntryType.EntryNormal) {
                    UnknownFieldSet request = parse(entry.getData());
                    Optional<String> key =
                            writtenKey(request).or(() -> writtenKey(parse(field(request, WRAPPED_FIELD))));
                    if (key.isPresent()) {
                        return key;
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> writtenKey(UnknownFieldSet request) {
        if (!WRITES.contains(field(request, METHOD_FIELD).toStringUtf8())) {
            return Optional.empty();
        }
        String path = field(request, PATH_FIELD).toStringUtf8();
        return path.equals(CLIENT_ROOT) || path.startsWith(CLIENT_ROOT + "/")
                ? Optional.of(path.substring(CLIENT_ROOT.length()))
                : Optional.empty();
    }

    private static ByteString field(UnknownFieldSet message, int number) {
        List<ByteString> values = message.getField(number).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getFirst();
    }

    /** Returns the fields of a message, or no fields if the bytes are not a message. */
    private static UnknownFieldSet parse(ByteString bytes) {
        try {
            return UnknownFieldSet.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            return UnknownFieldSet.getDefaultInstance();
        }
    }
}

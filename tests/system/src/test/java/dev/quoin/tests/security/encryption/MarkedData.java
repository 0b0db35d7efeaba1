package dev.quoin.tests.security.encryption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.tests.harness.ApiClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Helpers that write keys and values with a marker and search raw files for it. */
final class MarkedData {
    private static final String KEY = "marked-key/";
    private static final String VALUE = "marked-value/";

    private MarkedData() {}

    /** Puts keys, some of them twice, and removes some. */
    static void put(ApiClient client, int count, Random random) {
        for (int i = 0; i < count; i++) {
            ByteString key = ByteString.copyFromUtf8(KEY + random.nextInt(2 * count));
            ByteString value =
                    ByteString.copyFromUtf8(VALUE.repeat(1 + random.nextInt(random.nextInt(20) == 0 ? 300 : 9)));
            client.call(
                    EtcdMethods.KV_PUT,
                    PutRequest.newBuilder().setKey(key).setValue(value).build(),
                    PutResponse.class);
            if (i % 10 == 0) {
                client.call(
                        EtcdMethods.KV_DELETE_RANGE,
                        DeleteRangeRequest.newBuilder().setKey(key).build(),
                        DeleteRangeResponse.class);
            }
        }
    }

    /** Returns the KV hash and the revision that it covers. */
    static String hash(ApiClient client) {
        HashKVResponse hash =
                client.call(EtcdMethods.MAINTENANCE_HASH_KV, HashKVRequest.getDefaultInstance(), HashKVResponse.class);
        return Integer.toUnsignedString(hash.getHash()) + " at " + hash.getHashRevision();
    }

    /** Returns the files under a directory that contain a marker in plaintext. */
    static List<Path> filesWithPlaintext(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).filter(MarkedData::isIn).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isIn(Path file) {
        try {
            String content = new String(Files.readAllBytes(file), ISO_8859_1);
            return content.contains(KEY) || content.contains(VALUE);
        } catch (NoSuchFileException e) {
            // The member deleted the file in the meantime.
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes an encryption key file. The first key is the current one. */
    static Path keys(Path file, String... names) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (String name : names) {
            byte[] key = new byte[32];
            new Random(name.hashCode()).nextBytes(key);
            lines.append(name)
                    .append(' ')
                    .append(Base64.getEncoder().encodeToString(key))
                    .append('\n');
        }
        return Files.writeString(file, lines);
    }
}

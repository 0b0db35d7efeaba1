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

/** Keys and values with a mark that raw files can be searched for, and what else these tests share. */
final class Marked {
    private static final String KEY = "marked-key/";
    private static final String VALUE = "marked-value/";

    private Marked() {}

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

    /** The hash of all keys and their history, and the revision up to which it goes. */
    static String hash(ApiClient client) {
        HashKVResponse hash =
                client.call(EtcdMethods.MAINTENANCE_HASH_KV, HashKVRequest.getDefaultInstance(), HashKVResponse.class);
        return Integer.toUnsignedString(hash.getHash()) + " at " + hash.getHashRevision();
    }

    /** The files below a folder in which a marked key or value can be read. */
    static List<Path> findings(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).filter(Marked::isIn).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isIn(Path file) {
        try {
            String content = new String(Files.readAllBytes(file), ISO_8859_1);
            return content.contains(KEY) || content.contains(VALUE);
        } catch (NoSuchFileException e) {
            // The member removed it meanwhile.
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a file of keys, the first one the current. */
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

package dev.quoin.benchmarks.sample;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** Samples the successful writes in the output of {@code quoinctl record}. */
public final class RecordingSampler {
    private static final byte[] START = "{\"begin\":".getBytes(StandardCharsets.US_ASCII);

    private final WriteSampler writes;

    private RecordingSampler(long seed) {
        writes = new WriteSampler(seed);
    }

    /** Returns the snapshot's sample with the writes of a recording instead of its own. */
    public static DataSample read(Path file, DataSample snapshot, long seed) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            if (Files.isDirectory(file) || !Arrays.equals(in.readNBytes(START.length), START)) {
                throw new IOException(file + " is not the output of quoinctl record");
            }
        }
        RecordingSampler sampler = new RecordingSampler(seed);
        long number = 1;
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; number++, line = lines.readLine()) {
                JsonObject entry = JsonParser.parseString(line).getAsJsonObject();
                if (entry.has("begin") && !isTrue(entry.getAsJsonObject("begin"), "values")) {
                    throw new IOException(file + " has no values: record again, and omit --without-values");
                }
                if (!entry.has("error")) {
                    sampler.add(entry);
                }
            }
        } catch (RuntimeException | CharacterCodingException e) {
            // Gson throws several unchecked exceptions for unexpected JSON, and their messages can quote it.
            throw new IOException(file + " is damaged at line " + number, e);
        }
        if (!sampler.writes.hasPuts()) {
            throw new IOException(file + " has no puts");
        }
        String origin = sampler.writes.origin("writes in the recording");
        return new DataSample(
                snapshot.file(),
                snapshot.fileBytes(),
                snapshot.revision(),
                snapshot.keys(),
                sampler.writes.writes(),
                origin);
    }

    /** Adds a request. Skips nested transactions, because a recording does not say which of their branches ran. */
    private void add(JsonObject entry) {
        JsonObject txn = entry.getAsJsonObject("txn");
        if (txn == null) {
            addOperation(entry, "", List.of());
            return;
        }
        boolean succeeded = isTrue(entry, "succeeded");
        List<ByteString> absent = objects(txn, "compare").stream()
                .filter(compare -> succeeded && requiresAbsence(compare))
                .map(compare -> bytes(compare, "key"))
                .toList();
        objects(txn, succeeded ? "success" : "failure")
                .forEach(operation -> addOperation(operation, "request_", absent));
    }

    /** Returns true for a comparison with 0. A recording omits the default result, which is {@code EQUAL}. */
    private static boolean requiresAbsence(JsonObject compare) {
        return !compare.has("result")
                && Stream.of("version", "create_revision", "mod_revision")
                        .anyMatch(field ->
                                compare.has(field) && compare.get(field).getAsLong() == 0);
    }

    private void addOperation(JsonObject operation, String prefix, List<ByteString> absentKeys) {
        JsonObject put = operation.getAsJsonObject(prefix + "put");
        JsonObject delete = operation.getAsJsonObject(prefix + "delete_range");
        if (put != null) {
            ByteString key = bytes(put, "key");
            KeyWrite.Kind kind = absentKeys.contains(key) ? KeyWrite.Kind.CREATE : KeyWrite.Kind.UPDATE;
            writes.addPut(new KeyWrite(kind, key, bytes(put, "value"), put.has("lease")));
        } else if (delete != null) {
            writes.addDeletion();
        }
    }

    private static boolean isTrue(JsonObject object, String field) {
        return object.has(field) && object.get(field).getAsBoolean();
    }

    private static List<JsonObject> objects(JsonObject object, String field) {
        return object.has(field)
                ? object.getAsJsonArray(field).asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .toList()
                : List.of();
    }

    private static ByteString bytes(JsonObject object, String field) {
        return switch (object.get(field)) {
            case null -> ByteString.EMPTY;
            case JsonObject binary ->
                ByteString.copyFrom(
                        Base64.getDecoder().decode(binary.get("base64").getAsString()));
            case JsonElement text -> ByteString.copyFromUtf8(text.getAsString());
        };
    }
}

package dev.quoin.tests.fuzz;

import static dev.quoin.tests.fuzz.Oracle.requireEqual;

import dev.quoin.compress.Compressor;
import dev.quoin.compress.Decompressor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.DataFormatException;

/** Decodes the parts of the input as compressed chunks. The input itself must survive a round trip. */
final class ChunkTarget implements Target {
    private static final int MAX_CHUNKS = 4;
    private static final int MAX_MESSAGE_BYTES = 1 << 16;

    @Override
    public List<byte[]> seeds() {
        List<byte[]> chunks = new ArrayList<>();
        try (Compressor compressor = new Compressor()) {
            for (int i = 0; i < MAX_CHUNKS; i++) {
                byte[] message = Inputs.bytes(("version " + i + " of an object. ").repeat(40));
                chunks.add(Objects.requireNonNull(compressor.compress(List.of(message), message.length)));
            }
        }
        return List.of(Inputs.join(chunks));
    }

    @Override
    public void run(byte[] input) throws IOException, DataFormatException {
        try (Decompressor decompressor = new Decompressor();
                Compressor compressor = new Compressor()) {
            for (byte[] chunk : Inputs.split(input, MAX_CHUNKS)) {
                try {
                    decompressor.decompress(chunk, MAX_MESSAGE_BYTES);
                } catch (DataFormatException e) {
                    // The documented result for a damaged chunk.
                }
            }
            byte[] chunk = compressor.compress(List.of(input), input.length);
            if (chunk != null) {
                requireEqual(
                        Inputs.hex(input), Inputs.hex(decompressor.decompress(chunk, input.length)), "the message");
            }
        }
    }
}

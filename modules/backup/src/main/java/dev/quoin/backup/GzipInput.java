package dev.quoin.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/** Reads the output of {@link GzipOutput}. The content is known to be intact only after the stream has ended. */
final class GzipInput extends BlockInput {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_TEXT = 1024;
    private static final int TRAILER_BYTES = 2 * Integer.BYTES;

    private final String name;
    private final InputStream source;
    private final Inflater inflater = new Inflater(true);
    private final CRC32 crc = new CRC32();
    private final byte[] input = new byte[BUFFER_BYTES];
    private final byte[] output = new byte[BUFFER_BYTES];
    private int inputSize;

    GzipInput(String name, InputStream source) throws IOException {
        this.name = name;
        this.source = source;
        if (!Arrays.equals(source.readNBytes(GzipOutput.MAGIC.length), GzipOutput.MAGIC)) {
            throw new DamagedObjectException(name, "is damaged: its header is invalid");
        }
        String writtenAs = text();
        String format = text();
        if (!format.equals(GzipOutput.FORMAT)) {
            throw new DamagedObjectException(
                    name, "has the format \"" + format + "\", but this version reads \"" + GzipOutput.FORMAT + "\"");
        }
        if (!writtenAs.equals(name)) {
            throw new DamagedObjectException(name, "has the content of " + writtenAs);
        }
    }

    private String text() throws IOException {
        StringBuilder text = new StringBuilder();
        for (int next = source.read(); next != 0; next = source.read()) {
            if (next < ' ' || next > '~' || text.length() == MAX_TEXT) {
                throw new DamagedObjectException(name, "is damaged: its header is invalid");
            }
            text.append((char) next);
        }
        return text.toString();
    }

    @Override
    @Nullable
    ByteBuffer nextBlock() throws IOException {
        if (inflater.finished()) {
            checkTrailer();
            return null;
        }
        if (inflater.needsInput()) {
            inputSize = source.read(input);
            if (inputSize < 0) {
                throw new DamagedObjectException(name, "is truncated");
            }
            inflater.setInput(input, 0, inputSize);
        }
        try {
            int count = inflater.inflate(output);
            crc.update(output, 0, count);
            return ByteBuffer.wrap(output, 0, count);
        } catch (DataFormatException e) {
            throw new DamagedObjectException(name, "is damaged: " + e.getMessage());
        }
    }

    private void checkTrailer() throws IOException {
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        rest.write(input, inputSize - inflater.getRemaining(), inflater.getRemaining());
        rest.write(source.readNBytes(TRAILER_BYTES + 1));
        ByteBuffer trailer = ByteBuffer.wrap(rest.toByteArray()).order(ByteOrder.LITTLE_ENDIAN);
        if (trailer.remaining() < TRAILER_BYTES) {
            throw new DamagedObjectException(name, "is truncated");
        }
        if (trailer.getInt() != (int) crc.getValue()
                || trailer.getInt() != (int) inflater.getBytesWritten()
                || trailer.hasRemaining()) {
            throw new DamagedObjectException(name, "is damaged: its checksum does not match");
        }
    }

    @Override
    public void close() throws IOException {
        inflater.end();
        source.close();
    }
}

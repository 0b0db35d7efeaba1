package dev.quoin.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.support.ByteOrderMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads user-edited text files, with or without a byte order mark. */
public final class TextFile {
    private TextFile() {}

    /**
     * Returns the text of a UTF-8 file.
     *
     * @throws ConfigException if the file cannot be read or is not valid UTF-8; the one-line message names the file
     */
    public static String read(Path file) {
        byte[] bytes = bytes(file);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        if (UTF_8.newDecoder().decode(in, out, true).isError()) {
            throw new ConfigException("read " + file + ": line " + line(bytes, in.position())
                    + " is not in UTF-8: save the file in that encoding");
        }
        return ByteOrderMark.strip(out.flip().toString());
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            throw new ConfigException("open " + file + ": no such file or directory");
        } catch (AccessDeniedException e) {
            throw new ConfigException("open " + file + ": permission denied");
        } catch (IOException e) {
            throw new ConfigException("read " + file + ": " + e.getMessage());
        }
    }

    private static int line(byte[] bytes, int position) {
        int line = 1;
        for (int i = 0; i < position; i++) {
            if (bytes[i] == '\n') {
                line++;
            }
        }
        return line;
    }
}

package dev.quoin.server.utl;

import dev.quoin.cli.command.Flag;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.tool.ToolArguments;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** The argument and the flags with which quoinctl selects keys, and the running cluster's history, in an archive. */
final class KeyFlags {
    private static final String DIRECTORY_ID = "directory-id";

    private KeyFlags() {}

    static Flag[] flags() {
        return new Flag[] {
            Flag.bool("hex", "the argument is in hexadecimal"),
            Plaintext.FLAG,
            Flag.string(DIRECTORY_ID, "", "reads only the history of this data directory ID")
        };
    }

    static byte[] key(ToolArguments given) {
        String word = given.read().word(0);
        return given.on("hex") ? HexFormat.of().parseHex(word) : word.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the data directory ID, or null if none is given. */
    static @Nullable Long directoryId(ToolArguments given) {
        String id = given.text(DIRECTORY_ID);
        if (!id.matches("[0-9a-f]{0,16}")) {
            throw new UsageException("--" + DIRECTORY_ID + " must have at most 16 hexadecimal digits");
        }
        return id.isEmpty() ? null : Long.valueOf(Long.parseUnsignedLong(id, 16));
    }
}

package dev.quoin.ctl.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.text.GoQuote;
import java.nio.charset.Charset;
import java.util.Arrays;

/** Converts byte strings to the strings that the JVM passes to the operating system as exactly those bytes. */
public final class NativeText {
    private static final Charset CHARSET = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), UTF_8);

    private NativeText() {}

    /** Returns true if the bytes are valid in the locale's charset. The JVM cannot pass any others. */
    public static boolean isValid(String raw) {
        byte[] bytes = raw.getBytes(ISO_8859_1);
        return Arrays.equals(new String(bytes, CHARSET).getBytes(CHARSET), bytes);
    }

    /**
     * Converts a byte string, such as a file name.
     *
     * @throws ExitException if the bytes would change
     */
    public static String of(String raw) {
        if (!isValid(raw)) {
            throw ExitException.badArguments(GoQuote.quote(raw) + " is not valid " + CHARSET
                    + ", the locale's charset: change it, or set LC_ALL to an installed locale that matches it");
        }
        return new String(raw.getBytes(ISO_8859_1), CHARSET);
    }
}

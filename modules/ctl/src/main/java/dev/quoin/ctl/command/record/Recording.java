package dev.quoin.ctl.command.record;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.ctl.text.NativeText;
import dev.quoin.ctl.text.Reason;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads a recording line by line. A malformed line fails the command with an error that gives the line number. */
final class Recording implements AutoCloseable {
    private final String name;
    private final BufferedReader lines;
    private int number;
    private final long begin;
    private @Nullable JsonObject end;

    private Recording(String name, BufferedReader lines) {
        this.name = name;
        this.lines = lines;
        JsonObject first = line();
        if (first == null || !first.has("begin")) {
            throw wrong("a recording begins with {\"begin\": ...}");
        }
        this.begin = first.getAsJsonObject("begin").get("revision").getAsLong();
    }

    /**
     * Opens a recording.
     *
     * @param file the path, or {@code -} for standard input
     */
    static Recording open(String file) {
        try {
            return new Recording(
                    file,
                    file.equals("-")
                            ? new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                            : Files.newBufferedReader(Path.of(NativeText.of(file))));
        } catch (IOException e) {
            throw ExitException.badArguments("open " + file + ": " + Reason.of(e));
        }
    }

    /** Returns the store's revision before the first request. */
    long begin() {
        return begin;
    }

    /** Returns the end record after {@link #next} has reached it. Returns null before that, or if it is missing. */
    @Nullable
    JsonObject end() {
        return end;
    }

    /** Returns the next request, or null at the end. */
    @Nullable
    Recorded next() {
        JsonObject line = end == null ? line() : null;
        if (line == null) {
            return null;
        }
        if (line.has("end")) {
            end = line.getAsJsonObject("end");
            return null;
        }
        try {
            return Recorded.of(line);
        } catch (RuntimeException e) {
            throw wrong(Reason.of(e));
        }
    }

    private @Nullable JsonObject line() {
        try {
            number++;
            String text = lines.readLine();
            return text == null ? null : JsonParser.parseString(text).getAsJsonObject();
        } catch (JsonParseException | IllegalStateException e) {
            throw wrong("not a JSON object");
        } catch (IOException e) {
            throw wrong(Reason.of(e));
        }
    }

    private ExitException wrong(String why) {
        return ExitException.of(ExitCode.ERROR, name + ", line " + number + ": " + why);
    }

    @Override
    public void close() {
        try {
            lines.close();
        } catch (IOException e) {
            // The file was only read, so no data is lost.
        }
    }
}

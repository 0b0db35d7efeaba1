package dev.quoin.seal;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.internal.CallerEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reads the master keys from a file or from the output of a command. */
public final class KeySource {
    /** The maximum size of a key file. Larger input is assumed not to be a key file. */
    private static final int MAX_BYTES = 64 << 10;

    private static final long TIMEOUT_SECONDS = 60;

    private KeySource() {}

    /**
     * Reads a key file.
     *
     * @throws ConfigException if the file is unreadable or invalid; the message names the file
     */
    public static MasterKeys file(Path file) {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new ConfigException("encryption key file " + file + " has more than " + MAX_BYTES + " bytes");
            }
            return MasterKeys.parse("encryption key file " + file, text(Files.readAllBytes(file)));
        } catch (NoSuchFileException e) {
            throw new ConfigException("encryption key file " + file + " does not exist");
        } catch (IOException e) {
            throw new ConfigException("cannot read encryption key file " + file + ": " + e.getMessage());
        }
    }

    /**
     * Runs a command with {@code /bin/sh} and parses its output as a key file.
     *
     * <p>Blocks until the command exits, with a timeout of 60 seconds.
     *
     * @throws ConfigException if the command fails; the message includes the first line of its standard error
     */
    public static MasterKeys command(String command) {
        String name = "--encryption-key-command";
        try {
            Process process = CallerEnvironment.restore(new ProcessBuilder("/bin/sh", "-c", command))
                    .start();
            process.getOutputStream().close();
            CompletableFuture<String> errors = read(process.getErrorStream());
            CompletableFuture<String> printed = read(process.getInputStream());
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new ConfigException(name + " did not exit within " + TIMEOUT_SECONDS + " seconds");
            }
            if (process.exitValue() != 0) {
                String errorOutput = errors.join().lines().findFirst().orElse("no error output");
                throw new ConfigException(name + " exited with code " + process.exitValue() + ": " + errorOutput);
            }
            return MasterKeys.parse("the output of " + name, printed.join());
        } catch (IOException e) {
            throw new ConfigException("cannot run " + name + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConfigException(name + " was interrupted");
        }
    }

    /**
     * Reads a stream asynchronously. The read has a timeout, because a child process of the command may keep the stream
     * open.
     */
    private static CompletableFuture<String> read(InputStream stream) {
        return CompletableFuture.supplyAsync(() -> {
                    try (stream) {
                        String begin = text(stream.readNBytes(MAX_BYTES));
                        stream.transferTo(OutputStream.nullOutputStream());
                        return begin;
                    } catch (IOException e) {
                        return "";
                    }
                })
                .completeOnTimeout("", TIMEOUT_SECONDS + 1, TimeUnit.SECONDS);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}

package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.server.data.DurableDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;

/** An operation on files that may throw an {@code IOException}. */
@FunctionalInterface
interface FileWork {
    void run() throws IOException;

    /** Runs the work and converts file errors to one-line messages. */
    static void done(FileWork work) {
        done("open", work);
    }

    /**
     * Runs the work and converts file errors to one-line messages.
     *
     * @param call the name of the system call, such as {@code open}, that appears in etcdutl's message for an
     *     inaccessible file
     */
    static void done(String call, FileWork work) {
        try {
            work.run();
        } catch (FileSystemException e) {
            String why = e.getFile() + ": " + DurableDirectories.reason(e);
            throw ExitStyle.refusal(call + " " + why, "cannot access file " + why);
        } catch (IOException e) {
            throw failed(e);
        } catch (UncheckedIOException e) {
            IOException cause = e.getCause();
            throw cause == null ? new ConfigException(String.valueOf(e.getMessage())) : failed(cause);
        } catch (IllegalArgumentException | UnsupportedOperationException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }

    private static ConfigException failed(IOException e) {
        return new ConfigException(DurableDirectories.reason(e));
    }
}

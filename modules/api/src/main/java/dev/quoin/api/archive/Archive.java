package dev.quoin.api.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A store of named objects. Quoin compresses, encrypts and checks the content itself.
 *
 * <p>A name is a relative path. Its parts are separated by {@code /}, match {@code [A-Za-z0-9][A-Za-z0-9._-]*}, and
 * have at most 200 characters. A name is never both an object and a directory.
 *
 * <p>Consistency: after a method returns, all clients see its effect. No client ever sees a partial object.
 *
 * <p>Thread: any thread may call any method at any time.
 *
 * <p>Blocks: every method may. A call over a network MUST have a timeout.
 *
 * <p>Errors: {@link IOException} with a message that names the object and contains no secret. After a failed write, the
 * object may or may not exist, and it may still appear later.
 */
public interface Archive extends AutoCloseable {
    /**
     * Creates an object unless the name is taken. Of several concurrent calls for one name, from any number of
     * machines, at most one stores its content. Quoin relies on this to fence uploaders.
     *
     * <p>Durability: the object is durable on return.
     *
     * @return false if the object exists. It may have been stored by this call, if the call was retried internally
     */
    boolean create(String name, byte[] content) throws IOException;

    /** Starts to write an object of any size. On commit, it replaces any object that has the same name. */
    Upload upload(String name) throws IOException;

    /**
     * Opens an object. If the transfer is interrupted, the stream throws instead of ending early.
     *
     * @throws java.nio.file.NoSuchFileException only if the service reports that the object does not exist
     */
    InputStream read(String name) throws IOException;

    /**
     * Returns the names of the objects and directories directly inside a directory, without the directory's name, in
     * ascending order. Returns an empty list if the directory does not exist.
     *
     * @param directory a name, or an empty string for the root
     */
    List<String> list(String directory) throws IOException;

    /**
     * Returns the size in bytes of each object directly inside a directory, by the name that {@link #list} returns. The
     * default reports every size as -1, which means unknown. Quoin then cannot notice a truncated object until it reads
     * it.
     *
     * @param directory a name that has no directories inside it
     */
    default Map<String, Long> sizes(String directory) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        for (String name : list(directory)) {
            sizes.put(name, -1L);
        }
        return sizes;
    }

    /** Deletes an object if it exists. A directory disappears with its last object. */
    void delete(String name) throws IOException;

    /** Releases the connections. Calls in progress may fail. Does not block. */
    @Override
    void close();
}

package dev.quoin.ctl.context;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the contexts file. The file may contain passwords, so it is created with owner-only permissions and
 * is rejected if other users have access. Each update replaces the file atomically.
 *
 * <p>The file is a JSON object in UTF-8, with these fields:
 *
 * <ul>
 *   <li>{@code version} is always 1. A file with another version is rejected.
 *   <li>{@code current} names the default context, if any.
 *   <li>{@code contexts} maps each context's name to an object with its global flags, without leading dashes. Each
 *       value is a list with one element, as in {@code "endpoints": ["a:2379,b:2379"]}. File paths are absolute.
 * </ul>
 */
public final class Contexts {
    static final int VERSION = 1;
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    private final Path file;

    public Contexts(Path file) {
        this.file = file;
    }

    /** The contents of the file, as deserialized by Gson. */
    private static final class Content {
        int version = VERSION;

        @Nullable
        String current;

        @Nullable
        Map<String, Map<String, List<String>>> contexts;

        Map<String, Map<String, List<String>>> all() {
            if (contexts == null) {
                contexts = new TreeMap<>();
            }
            return contexts;
        }

        /** Rejects null entries, which Gson produces for both explicit nulls and missing values. */
        void requireWhole() {
            all().forEach((name, flags) -> {
                if (flags == null
                        || flags.values().stream().anyMatch(values -> values == null || values.contains(null))) {
                    throw new JsonParseException("context " + name + " contains a null value");
                }
            });
        }
    }

    /** Returns the path in {@code QUOINCTL_CONTEXTS}, or the default file in the user's configuration directory. */
    public static Path file() {
        String named = System.getenv("QUOINCTL_CONTEXTS");
        if (named != null && !named.isEmpty()) {
            return Path.of(named);
        }
        String directory = System.getenv("XDG_CONFIG_HOME");
        Path base = directory == null || directory.isEmpty()
                ? Path.of(System.getProperty("user.home", "."), ".config")
                : Path.of(directory);
        return base.resolve("quoin").resolve("contexts.json");
    }

    /** Returns the name of the default context, or an empty string if there is none. */
    public String current() throws IOException {
        String current = read().current;
        return current == null ? "" : current;
    }

    /** Returns the flags of a context, or null if it does not exist. */
    public @Nullable Map<String, List<String>> get(String name) throws IOException {
        return read().all().get(name);
    }

    /** Returns all contexts by name. */
    public Map<String, Map<String, List<String>>> all() throws IOException {
        return read().all();
    }

    /** Stores a context, and makes it current if there is no current context. */
    public void set(String name, Map<String, List<String>> flags) throws IOException {
        Content content = read();
        content.all().put(name, new LinkedHashMap<>(flags));
        if (content.current == null || content.current.isEmpty()) {
            content.current = name;
        }
        write(content);
    }

    /** Makes a context current. Returns false if it does not exist. */
    public boolean use(String name) throws IOException {
        Content content = read();
        if (!content.all().containsKey(name)) {
            return false;
        }
        content.current = name;
        write(content);
        return true;
    }

    /** Removes a context. Returns false if it does not exist. */
    public boolean remove(String name) throws IOException {
        Content content = read();
        if (content.all().remove(name) == null) {
            return false;
        }
        if (name.equals(content.current)) {
            content.current = null;
        }
        write(content);
        return true;
    }

    private Content read() throws IOException {
        try {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            permissions.removeAll(PosixFilePermissions.fromString("rwx------"));
            if (!permissions.isEmpty()) {
                throw new IOException(file + " may hold passwords and others can read it: chmod 600 " + file);
            }
            Content content = GSON.fromJson(Files.readString(file), Content.class);
            if (content == null) {
                throw new IOException(file + " is empty: remove it, or restore it from a backup");
            }
            if (content.version != VERSION) {
                throw new IOException(file + " has version " + content.version + ", and this program reads version "
                        + VERSION + ": use the program that wrote it");
            }
            content.requireWhole();
            return content;
        } catch (NoSuchFileException e) {
            return new Content();
        } catch (CharacterCodingException e) {
            throw new IOException(file + " is not a valid contexts file: it is not UTF-8", e);
        } catch (JsonParseException e) {
            // Drop the line with a troubleshooting link that Gson appends.
            String why = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new IOException(file + " is not a valid contexts file: " + why, e);
        }
    }

    private void write(Content content) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(next);
        Files.createFile(next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(next, GSON.toJson(content) + "\n", StandardOpenOption.WRITE);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}

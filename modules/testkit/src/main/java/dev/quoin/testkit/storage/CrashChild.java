package dev.quoin.testkit.storage;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageException;
import dev.quoin.testkit.crash.JavaCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The process that crash tests kill. Its arguments are the provider class, directory, seed and {@code key=value}
 * configuration. It reads the commands {@code commit N} and {@code sync}, one per line, and prints a line for each
 * commit and sync.
 */
final class CrashChild {
    private CrashChild() {}

    /** Returns the arguments for {@link #main}. */
    static List<String> arguments(StorageFixture fixture, long seed) {
        List<String> arguments = new ArrayList<>(List.of(
                fixture.provider().getClass().getName(), fixture.directory().toString(), Long.toString(seed)));
        fixture.config().forEach((key, value) -> arguments.add(key + "=" + value));
        return arguments;
    }

    /** Runs until it is killed. If another process has the store open, prints {@code locked} and exits. */
    public static void main(String[] arguments) throws Exception {
        StorageBackend backend;
        try {
            backend = open(arguments);
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.LOCKED) {
                throw e;
            }
            System.out.println("locked");
            return;
        }
        runCommands(backend, CrashScript.at(Long.parseLong(arguments[2]), backend.appliedIndex()));
    }

    /** Opens the store that the {@link #arguments} describe. */
    static StorageBackend open(String[] arguments) throws ReflectiveOperationException {
        Map<String, String> config = JavaCommand.config(arguments, 3);
        StorageBackendProvider provider = JavaCommand.provider(arguments, StorageBackendProvider.class);
        return provider.open(
                provider.configSpec().read(config),
                new StorageBackendContext(Path.of(arguments[1]), List.of(StorageFixture.ONE, StorageFixture.TWO)));
    }

    private static void runCommands(StorageBackend backend, CrashScript script) throws IOException {
        System.out.println("open " + backend.appliedIndex());
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String command = commands.readLine(); command != null; command = commands.readLine()) {
            if (command.startsWith("commit ")) {
                for (int i = Integer.parseInt(command.substring(7)); i > 0; i--) {
                    script.commitNext(backend);
                    System.out.println("committed " + script.index());
                }
            } else if (command.equals("sync")) {
                System.out.println("synced " + backend.sync());
            } else {
                throw new IllegalArgumentException("unknown command " + command);
            }
        }
    }
}

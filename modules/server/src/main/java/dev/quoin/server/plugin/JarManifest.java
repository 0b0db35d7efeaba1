package dev.quoin.server.plugin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** Reads entries of a jar's manifest. */
public final class JarManifest {
    private JarManifest() {}

    static Optional<String> vendor(Path jar) {
        return value(jar, "Implementation-Vendor");
    }

    /** Returns a main attribute, or empty if it is missing or the jar cannot be read. */
    public static Optional<String> value(Path jar, String name) {
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            return manifest == null
                    ? Optional.empty()
                    : Optional.ofNullable(manifest.getMainAttributes().getValue(name));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}

package dev.quoin.resolver;

import com.google.gson.GsonBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.maven.model.License;
import org.eclipse.aether.artifact.Artifact;

/** Writes downloaded jars as a plugin directory, with a CycloneDX SBOM. */
final class PluginDirectory {
    /** The files that a plugin's jar may carry for its directory. */
    private static final Pattern CARRIED =
            Pattern.compile("META-INF/quoin/(jvm\\.options|environment|native(/\\w[\\w.+-]*)+)");

    private PluginDirectory() {}

    /** Creates the directory atomically. The first library is the plugin itself. */
    static void write(List<Repositories.Library> libraries, Path directory) throws IOException {
        if (Files.exists(directory)) {
            throw new IOException(directory + " already exists");
        }
        // A member ignores a plugin whose name begins with a dot.
        Path partial = Files.createDirectories(directory.resolveSibling(".partial-" + UUID.randomUUID()));
        try {
            List<Map<String, Object>> components = new ArrayList<>();
            for (Repositories.Library library : libraries) {
                components.add(component(library, copy(library.artifact(), partial)));
            }
            extract(libraries.getFirst().artifact(), partial);
            Map<String, Object> bom = new TreeMap<>(
                    Map.of("bomFormat", "CycloneDX", "specVersion", "1.6", "version", 1, "components", components));
            Files.writeString(
                    partial.resolve("bom.json"),
                    new GsonBuilder()
                                    .setPrettyPrinting()
                                    .disableHtmlEscaping()
                                    .create()
                                    .toJson(bom) + "\n");
            Files.move(partial, directory);
        } catch (IOException e) {
            try (Stream<Path> files = Files.walk(partial)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
            throw e;
        }
    }

    /** Copies a jar, and returns its SHA-256. */
    private static String copy(Artifact artifact, Path directory) throws IOException {
        String name = artifact.getFile().getName();
        Path target =
                directory.resolve(Files.exists(directory.resolve(name)) ? artifact.getGroupId() + "-" + name : name);
        try (OutputStream out = Files.newOutputStream(target)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            Files.copy(artifact.getFile().toPath(), new DigestOutputStream(out, digest));
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void extract(Artifact plugin, Path directory) throws IOException {
        try (ZipFile jar = new ZipFile(plugin.getFile())) {
            for (ZipEntry entry : jar.stream().toList()) {
                Matcher carried = CARRIED.matcher(entry.getName());
                if (carried.matches()) {
                    Path file = directory.resolve(carried.group(1));
                    Files.createDirectories(file.getParent());
                    try (InputStream in = jar.getInputStream(entry)) {
                        Files.copy(in, file);
                    }
                }
            }
        }
    }

    private static Map<String, Object> component(Repositories.Library library, String sha256) {
        Artifact artifact = library.artifact();
        Map<String, Object> component = new TreeMap<>();
        component.put("type", "library");
        component.put("group", artifact.getGroupId());
        component.put("name", artifact.getArtifactId());
        component.put("version", artifact.getBaseVersion());
        String classifier = artifact.getClassifier().isEmpty() ? "" : "classifier=" + artifact.getClassifier() + "&";
        component.put(
                "purl",
                "pkg:maven/%s/%s@%s?%stype=jar"
                        .formatted(
                                artifact.getGroupId(),
                                artifact.getArtifactId(),
                                artifact.getBaseVersion(),
                                classifier));
        component.put("hashes", List.of(new TreeMap<>(Map.of("alg", "SHA-256", "content", sha256))));
        if (!library.licenses().isEmpty()) {
            component.put(
                    "licenses",
                    library.licenses().stream().map(PluginDirectory::license).toList());
        }
        return component;
    }

    private static Map<String, Object> license(License license) {
        Map<String, String> fields = new TreeMap<>();
        if (license.getUrl() != null) {
            fields.put("url", license.getUrl());
        }
        fields.put("name", Objects.requireNonNullElse(license.getName(), fields.getOrDefault("url", "unknown")));
        return Map.of("license", fields);
    }
}

package dev.quoin.tests.documents;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The source files and documents of this checkout. */
final class Checkout {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    /** Directories that builds and tools generate. */
    private static final Set<String> LEFT_OUT = Set.of("target", ".git", ".idea", ".vscode");

    private static final Set<String> SOURCES =
            Set.of("java", "js", "xml", "yaml", "yml", "json", "service", "env", "options", "tpl", "Containerfile");

    private Checkout() {}

    static List<Page> pages() {
        return files(ROOT, ".md").stream().map(Page::read).toList();
    }

    /** Code, scripts and settings. */
    static List<Path> sources() {
        return files(ROOT, "").stream().filter(Checkout::isSource).toList();
    }

    private static boolean isSource(Path file) {
        String name = file.getFileName().toString();
        return SOURCES.contains(name.substring(name.lastIndexOf('.') + 1))
                || !name.contains(".") && text(file).startsWith("#!");
    }

    private static List<Path> files(Path directory, String end) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(
                            entry -> !LEFT_OUT.contains(entry.getFileName().toString()))
                    .sorted()
                    .flatMap(entry -> Files.isDirectory(entry)
                            ? files(entry, end).stream()
                            : Stream.of(entry).filter(file -> file.toString().endsWith(end)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a file as ISO 8859-1, so that binary files do not cause a decoding error. */
    static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

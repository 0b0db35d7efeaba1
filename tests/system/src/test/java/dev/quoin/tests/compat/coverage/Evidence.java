package dev.quoin.tests.compat.coverage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The source code of all tests. If a test uses helper classes from its own package, their source counts as part of that
 * test.
 */
final class Evidence {
    static final Path ROOT = Path.of("../..");

    private final List<String> texts = new ArrayList<>();

    Evidence() {
        Map<Path, List<Path>> byFolder = new HashMap<>();
        for (String part : List.of("tests", "modules")) {
            sources(ROOT.resolve(part))
                    .forEach(file -> byFolder.computeIfAbsent(file.getParent(), folder -> new ArrayList<>())
                            .add(file));
        }
        byFolder.values().forEach(this::take);
    }

    private static List<Path> sources(Path part) {
        try (Stream<Path> files = Files.walk(part)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> file.toString().contains("src/test/"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void take(List<Path> folder) {
        for (Path test : folder.stream().filter(Evidence::isTest).toList()) {
            StringBuilder text = new StringBuilder(read(test));
            List<Path> beside = new ArrayList<>(
                    folder.stream().filter(file -> !isTest(file)).toList());
            while (beside.removeIf(file -> isUsed(file, text))) {
                // Repeat, because an added helper may use other helpers.
            }
            texts.add(text.toString());
        }
    }

    private static boolean isUsed(Path file, StringBuilder text) {
        boolean used = text.indexOf(name(file)) >= 0;
        if (used) {
            text.append(read(file));
        }
        return used;
    }

    private static boolean isTest(Path file) {
        return name(file).matches(".*(Test|IT)");
    }

    private static String name(Path file) {
        return file.getFileName().toString().replace(".java", "");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns true if any test's source matches. Moves that test to the front, because it is likely to match again. */
    boolean shows(Predicate<String> what) {
        for (int i = 0; i < texts.size(); i++) {
            if (what.test(texts.get(i))) {
                texts.addFirst(texts.remove(i));
                return true;
            }
        }
        return false;
    }
}

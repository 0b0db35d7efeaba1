package dev.quoin.tests.simulation.planted;

import dev.quoin.testkit.planted.SourceCompiler;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Compiles the files that a bug changes. */
final class Compiler {
    private final SourceCompiler compiler = new SourceCompiler(classPath());

    Map<String, byte[]> compile(PlantedBug bug) {
        Map<String, String> sources = new LinkedHashMap<>();
        for (PlantedBug.Edit edit : bug.edits) {
            sources.put(edit.file(), edit.apply(sources.computeIfAbsent(edit.file(), file -> read(edit.root(), file))));
        }
        return compiler.compile(sources);
    }

    /**
     * Returns the full class path. {@code java.class.path} may not be enough, because a test runner can start from a
     * single jar whose manifest lists the real class path.
     */
    private static String classPath() {
        String own = System.getProperty("java.class.path");
        String tested = System.getProperty("surefire.test.class.path", own);
        return tested + File.pathSeparator + own;
    }

    private static String read(String root, String file) {
        try {
            return Files.readString(Path.of(root, file + ".java"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}

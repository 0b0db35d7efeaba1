package dev.quoin.build;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets all compilations in one JVM share the classes of their compiler plugins. By default, javac loads Error Prone and
 * NullAway again for each module, and the JVM compiles them again.
 *
 * <p>{@code mvnw} puts this class on Maven's boot class path, and the option {@code -XDprocloader} names it. If javac
 * cannot find the class, it uses its own loader. This class is not closeable, because javac would close it.
 */
public final class SharedLoader extends ClassLoader {
    private static final Map<String, ClassLoader> BY_PATH = new ConcurrentHashMap<>();

    /** Creates a loader for a processor path. javac calls this constructor by reflection. */
    public SharedLoader(URL[] path, ClassLoader parent) {
        super(BY_PATH.computeIfAbsent(Arrays.toString(path), _ -> new URLClassLoader(path, parent)));
    }
}

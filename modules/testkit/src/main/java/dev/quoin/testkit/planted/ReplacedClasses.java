package dev.quoin.testkit.planted;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reloads packages with some of their classes replaced. The reloaded classes are visible only to each other. */
public final class ReplacedClasses extends ClassLoader {
    private final Map<String, byte[]> replaced;
    private final List<String> anew;

    /**
     * Creates a loader that loads classes on demand.
     *
     * @param parent the loader of the original classes
     * @param replaced the replacement classes, by name
     * @param anew the name prefixes of the classes to reload
     */
    public ReplacedClasses(ClassLoader parent, Map<String, byte[]> replaced, List<String> anew) {
        super(parent);
        this.replaced = replaced;
        this.anew = anew;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            if (known != null) {
                return known;
            }
            return anew.stream().anyMatch(name::startsWith) ? define(name) : super.loadClass(name, resolve);
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        byte @Nullable [] changed = replaced.get(name);
        byte[] bytes = changed != null ? changed : original(name);
        return defineClass(name, bytes, 0, bytes.length);
    }

    private byte[] original(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        } catch (IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }
}

package dev.quoin.tests.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A sorted file that lists released names of one kind, such as flags or metrics, one per line. Programs rely on each
 * entry, so entries may be added but never removed.
 *
 * @param file the path of the list
 * @param entries the lines of the file
 */
record ReleasedList(Path file, SortedSet<String> entries) {
    /**
     * The system property that makes the tests add new names from the current build to the lists. Set it when making a
     * release.
     */
    private static final String ADD = "quoin.released.add";

    static ReleasedList named(String name) throws IOException {
        Path file = Path.of("released", name + ".txt");
        return new ReleasedList(file, new TreeSet<>(Files.exists(file) ? Files.readAllLines(file) : List.of()));
    }

    /** Fails if a released entry is missing from {@code present}. */
    void requireIn(Collection<String> present) throws IOException {
        require(present, present::contains);
    }

    /**
     * Fails if a released entry no longer exists.
     *
     * @param present the entries that the current build can enumerate, which may not be all that exist
     * @param exists tests whether an entry still exists
     */
    void require(Collection<String> present, Predicate<String> exists) throws IOException {
        if (Boolean.getBoolean(ADD)) {
            entries.addAll(present);
            Files.write(file, entries);
        }
        assertThat(entries)
                .as("entries of %s, which -D%s=true writes", file, ADD)
                .isNotEmpty();
        assertThat(entries.stream().filter(exists.negate()))
                .as("entries of %s that no longer exist: released names must stay; keep the old name too", file)
                .isEmpty();
    }
}

package dev.quoin.tests.simulation.planted;

import java.util.ArrayList;
import java.util.List;

/** A bug, defined as a list of source text replacements. */
final class PlantedBug {
    /** The directory of the modules under test, relative to this module. */
    private static final String MODULES = "../../modules/";

    final String what;
    final List<Edit> edits = new ArrayList<>();

    private PlantedBug(String what) {
        this.what = what;
    }

    /**
     * Replaces a fragment that must occur exactly once in a file.
     *
     * @param root the source root
     * @param file the file's path below the root, without the extension
     */
    record Edit(String root, String file, String fragment, String replacement) {
        String apply(String source) {
            int at = source.indexOf(fragment);
            if (at < 0 || source.indexOf(fragment, at + 1) >= 0) {
                throw new AssertionError(file + " must contain this fragment exactly once: " + fragment);
            }
            return source.replace(fragment, replacement);
        }
    }

    static PlantedBug of(String what) {
        return new PlantedBug(what);
    }

    PlantedBug inCore(String file, String fragment, String replacement) {
        return in("core", "dev/quoin/core/" + file, fragment, replacement);
    }

    PlantedBug inControl(String file, String fragment, String replacement) {
        return in("control", "dev/quoin/control/" + file, fragment, replacement);
    }

    PlantedBug inConcurrency(String file, String fragment, String replacement) {
        return inCore("concurrency/" + file, fragment, replacement);
    }

    PlantedBug inNode(String file, String fragment, String replacement) {
        return in("node", "dev/quoin/node/" + file, fragment, replacement);
    }

    PlantedBug inConsensus(String file, String fragment, String replacement) {
        return in("consensus-raft", "dev/quoin/consensus/raft/" + file, fragment, replacement);
    }

    PlantedBug inSharedLog(String file, String fragment, String replacement) {
        return in("consensus-shared-log", "dev/quoin/consensus/sharedlog/" + file, fragment, replacement);
    }

    private PlantedBug in(String module, String file, String fragment, String replacement) {
        edits.add(new Edit(MODULES + module + "/src/main/java", file, fragment, replacement));
        return this;
    }

    @Override
    public String toString() {
        return what;
    }
}

package dev.quoin.tests.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each {@link Procedure} on each backend, plain and encrypted. {@code -Dquoin.procedures=REGEX} selects cases by
 * names such as {@code DEFRAGMENT lmdb encrypted}.
 */
class ProceduresIT {
    private static final Pattern SELECTED = Pattern.compile(System.getProperty("quoin.procedures", ""));

    @TempDir
    Path directory;

    record Case(Procedure procedure, Storage storage, boolean inGate) {
        @Override
        public String toString() {
            return procedure + " " + storage;
        }
    }

    @Tag("gate")
    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("sample")
    void hasItsEffect(Case given) throws IOException {
        try (ProcedureRun run = new ProcedureRun(directory, given.storage())) {
            given.procedure().run(run);
        }
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("remainder")
    void hasItsEffectOnTheOtherStores(Case given) throws IOException {
        hasItsEffect(given);
    }

    static Stream<Case> sample() {
        return cases().filter(Case::inGate);
    }

    static Stream<Case> remainder() {
        return cases().filter(each -> !each.inGate());
    }

    /**
     * The gate runs a procedure once on each backend that is not the default, plain on one and encrypted on the other.
     * Each kind of store defragments with its own code, so the gate runs that procedure on all.
     */
    private static Stream<Case> cases() {
        List<Case> cases = new ArrayList<>();
        for (Procedure procedure : Procedure.values()) {
            for (Storage storage : Storage.all()) {
                int backend = Storage.BACKENDS.indexOf(storage.backend());
                boolean sampled = backend > 0 && storage.encrypted() == ((procedure.ordinal() + backend) % 2 == 0);
                cases.add(new Case(procedure, storage, sampled || procedure == Procedure.DEFRAGMENT));
            }
        }
        return cases.stream().filter(each -> SELECTED.matcher(each.toString()).find());
    }
}

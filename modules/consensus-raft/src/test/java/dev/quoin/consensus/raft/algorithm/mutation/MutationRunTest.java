package dev.quoin.consensus.raft.algorithm.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Runs each mutant and checks that its designated test fails. */
@Tag("full")
class MutationRunTest {
    private static final AtomicInteger NOTICED = new AtomicInteger();

    private final MutantCompiler compiler = new MutantCompiler();

    @Test
    void everyRuleHasMutant() {
        assertThat(Mutants.all().stream()
                        .mapToInt(mutant -> mutant.rule)
                        .distinct()
                        .sorted())
                .containsExactly(IntStream.rangeClosed(1, 15).boxed().toArray(Integer[]::new));
    }

    @Test
    void testsPassWithoutMutation() {
        Trial unbroken = new Trial(Map.of());
        assertThat(Mutants.all()).noneMatch(mutant -> unbroken.fails(mutant.test));
    }

    @TestFactory
    Stream<DynamicTest> detectsEveryMutant() {
        return Mutants.all().stream().map(mutant -> DynamicTest.dynamicTest(mutant.toString(), () -> notice(mutant)));
    }

    private void notice(Mutant mutant) {
        boolean noticed = new Trial(compiler.compile(mutant)).fails(mutant.test);
        assertThat(noticed).as("%s is noticed by %s", mutant, mutant.test).isTrue();
        NOTICED.incrementAndGet();
        System.out.println(mutant + ": " + mutant.test + " fails");
    }

    @AfterAll
    static void report() {
        System.out.println(
                "raft mutations: " + NOTICED.get() + " of " + Mutants.all().size() + " noticed");
    }
}

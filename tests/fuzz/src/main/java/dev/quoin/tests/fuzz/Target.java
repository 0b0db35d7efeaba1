package dev.quoin.tests.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A parser under test, with its oracle. The outcome of a run depends only on its input. Used by one thread. */
public interface Target {
    /** Returns the inputs from which the fuzzer starts. Most of them come from our own writers. */
    List<byte[]> seeds() throws Exception;

    /** Parses an input, and catches the exception that the parser documents. Any other exception is a finding. */
    void run(byte[] input) throws Exception;

    /** Returns the number of bytes that a run may allocate regardless of the size of its input. */
    default long fixedAllocation() {
        return 4 << 20;
    }

    /** Combines targets. The first byte of an input selects one of them. */
    static Target oneOf(Target... targets) {
        return new Target() {
            @Override
            public List<byte[]> seeds() throws Exception {
                List<byte[]> all = new ArrayList<>();
                for (int i = 0; i < targets.length; i++) {
                    for (byte[] seed : targets[i].seeds()) {
                        all.add(Inputs.prefixed(i, seed));
                    }
                }
                return all;
            }

            @Override
            public void run(byte[] input) throws Exception {
                targets[Inputs.first(input) % targets.length].run(Inputs.rest(input));
            }

            @Override
            public long fixedAllocation() {
                return Arrays.stream(targets)
                        .mapToLong(Target::fixedAllocation)
                        .max()
                        .orElseThrow();
            }
        };
    }
}

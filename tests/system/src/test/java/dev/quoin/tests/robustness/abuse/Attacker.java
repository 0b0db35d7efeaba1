package dev.quoin.tests.robustness.abuse;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** A separate process that runs attacks until it receives input, and then prints how many connections were closed. */
final class Attacker {
    private static final long TIMEOUT_NANOS = 10_000_000_000L;
    private static final long PAUSE_NANOS = 10_000_000;

    /** The CPU reserved for the attacker, in {@code taskset} notation. */
    private static final String CORE = System.getProperty("quoin.abuse.core", "");

    private Attacker() {}

    /**
     * Returns the command line of a process that runs the attacks concurrently. Real attackers do not use the server's
     * CPUs. To approximate that, the process runs at the lowest priority if latency is measured.
     */
    static List<String> command(List<Attack> attacks, List<Target> targets) {
        List<String> words = new ArrayList<>();
        if (!CORE.isEmpty()) {
            words.addAll(List.of("taskset", "-c", CORE));
        }
        // At that priority, the process can take minutes to start beside other tests.
        if (Integer.getInteger("quoin.abuse.seconds", 0) > 0) {
            words.addAll(List.of("nice", "-n", "19"));
        }
        words.add(System.getProperty("java.home") + "/bin/java");
        words.addAll(List.of("-Xmx512m", "-cp", System.getProperty("java.class.path"), Attacker.class.getName()));
        for (Target target : targets) {
            attacks.stream().filter(attack -> attack.fits(target)).forEach(attack -> {
                words.add(attack.name());
                words.add(target.words());
            });
        }
        return words;
    }

    public static void main(String[] words) throws IOException {
        LongAdder ended = new LongAdder();
        long wanted = 0;
        for (int i = 0; i < words.length; i += 2) {
            Attack attack = Attack.valueOf(words[i]);
            Target target = Target.of(words[i + 1]);
            // Divide the attack's connections among the ports.
            int ports = Collections.frequency(List.of(words), words[i]);
            for (int n = 0; n < attack.connections; n += ports) {
                wanted++;
                Thread.ofVirtual().start(() -> attack.repeat(target, ended::increment));
            }
        }
        long until = System.nanoTime() + TIMEOUT_NANOS;
        while (Target.OPENED.sum() < wanted && System.nanoTime() < until) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        System.out.println("begun " + Target.OPENED.sum());
        System.in.read();
        System.out.println("ended " + ended.sum());
        Runtime.getRuntime().halt(0);
    }
}

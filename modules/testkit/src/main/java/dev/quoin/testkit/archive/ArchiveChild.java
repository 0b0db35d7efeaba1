package dev.quoin.testkit.archive;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.api.archive.Upload;
import dev.quoin.testkit.crash.JavaCommand;
import dev.quoin.testkit.crash.Workload;
import dev.quoin.testkit.crash.Workload.Fault;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The second process of {@link LocalArchive}. Its arguments are the provider class, URL, task and configuration. */
final class ArchiveChild {
    static final int RACES = 100;

    /** The number of syncs in one call that fail in turn. */
    private static final int SYNCS = 6;

    private static final int ALL = 0;

    static final List<Step> STEPS = steps();

    /** A write of one object, with a fault in one system call (counted from 1) or in {@link #ALL}. */
    record Step(String name, boolean creates, Fault fault, int call) {
        Step(String name, boolean creates) {
            this(name, creates, Fault.NONE, ALL);
        }

        String description() {
            return (creates ? "create() of " : "the upload of ")
                    + name
                    + (fault == Fault.NONE ? "" : " with the disk fault " + fault)
                    + (call == ALL ? "" : " in sync " + call);
        }
    }

    private ArchiveChild() {}

    private static List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        // These come first, so that one of them also fails the sync of a new archive's own name.
        for (int sync = 1; sync <= SYNCS; sync++) {
            for (boolean creates : List.of(true, false)) {
                String directory = "error-" + steps.size() / 2;
                steps.add(new Step(directory + "/a", creates, Fault.SYNC_ERROR, sync));
                // The failed call may have left the directory behind, with a name that is not durable.
                steps.add(new Step(directory + "/b", creates));
            }
        }
        steps.addAll(List.of(
                new Step("a/b/first", true),
                new Step("c/base", false),
                new Step("a/b/second", true),
                new Step("c/base", false),
                new Step("full/a", true, Fault.FULL, ALL),
                new Step("full/b", false, Fault.FULL, ALL),
                new Step("error/a", true, Fault.SYNC_ERROR, ALL),
                new Step("error/b", false, Fault.SYNC_ERROR, ALL)));
        return List.copyOf(steps);
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments[2].equals("race")) {
            try (Archive archive = open(arguments)) {
                for (int i = 0; System.in.read() >= 0; i++) {
                    System.out.println(archive.create("race/" + i, content(2)));
                }
            }
        } else {
            Workload.run(workload -> write(open(arguments), workload));
        }
    }

    private static Archive open(String[] arguments) throws ReflectiveOperationException {
        ArchiveProvider provider = JavaCommand.provider(arguments, ArchiveProvider.class);
        return provider.open(URI.create(arguments[1]), provider.configSpec().read(JavaCommand.config(arguments, 3)));
    }

    static byte[] content(int step) {
        byte[] content = new byte[10_000 + step];
        new Random(step).nextBytes(content);
        return content;
    }

    /** Acknowledges a bit mask of the steps that have succeeded. */
    private static void write(Archive archive, Workload workload) throws IOException {
        long succeeded = 0;
        for (int index = 0; index < STEPS.size(); index++) {
            Step step = STEPS.get(index);
            workload.begin(step.description());
            if (step.call() == ALL) {
                workload.inject(step.fault(), 0);
            } else {
                workload.injectOnce(step.fault(), step.call() - 1);
            }
            try {
                long next = succeeded | 1L << index;
                write(archive, step, content(index), () -> workload.returned(next));
                succeeded = next;
            } catch (IOException e) {
                if (step.fault() == Fault.NONE) {
                    throw e;
                }
            }
        }
        workload.returned(succeeded);
    }

    private static void write(Archive archive, Step step, byte[] content, Runnable returned) throws IOException {
        if (step.creates()) {
            archive.create(step.name(), content);
            returned.run();
            return;
        }
        try (Upload upload = archive.upload(step.name())) {
            upload.write(content, 0, content.length);
            upload.commit();
            returned.run();
        }
    }
}

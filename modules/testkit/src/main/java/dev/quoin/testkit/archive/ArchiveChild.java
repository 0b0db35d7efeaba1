package dev.quoin.testkit.archive;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.api.archive.Upload;
import dev.quoin.testkit.crash.JavaCommand;
import dev.quoin.testkit.crash.Workload;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Random;

/** The second process of {@link LocalArchive}. Its arguments are the provider class, URL, task and configuration. */
final class ArchiveChild {
    static final int RACES = 100;

    /** The object that each step writes. Odd steps create theirs, and even steps upload it. */
    static final List<String> STEPS =
            List.of("a/b/first", "c/base", "a/b/second", "c/base", "full/a", "full/b", "error/a", "error/b");

    private ArchiveChild() {}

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
        for (int step = 1; step <= STEPS.size(); step++) {
            String name = STEPS.get(step - 1);
            Workload.Fault fault = name.startsWith("full")
                    ? Workload.Fault.FULL
                    : name.startsWith("error") ? Workload.Fault.SYNC_ERROR : Workload.Fault.NONE;
            workload.begin((step % 2 == 1 ? "create() of " : "the upload of ")
                    + name
                    + (fault == Workload.Fault.NONE ? "" : " with the disk fault " + fault));
            workload.inject(fault, 0);
            try {
                long next = succeeded | 1L << step;
                write(archive, name, step, () -> workload.returned(next));
                succeeded = next;
            } catch (IOException e) {
                if (fault == Workload.Fault.NONE) {
                    throw e;
                }
            }
        }
        workload.returned(succeeded);
    }

    private static void write(Archive archive, String name, int step, Runnable returned) throws IOException {
        byte[] content = content(step);
        if (step % 2 == 1) {
            archive.create(name, content);
            returned.run();
            return;
        }
        try (Upload upload = archive.upload(name)) {
            upload.write(content, 0, content.length);
            upload.commit();
            returned.run();
        }
    }
}

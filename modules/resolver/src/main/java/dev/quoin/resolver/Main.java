package dev.quoin.resolver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.aether.RepositoryException;

/**
 * Implements {@code quoin-tools resolve}. {@code quoin assemble} reads the warnings, and the last line as the error.
 */
public final class Main {
    private static final String USAGE =
            "usage: quoin-tools resolve GROUP:ARTIFACT:VERSION DIRECTORY [REPOSITORY_ID=URL]...";

    private Main() {}

    /** Downloads a plugin into a new directory. */
    public static void main(String[] arguments) {
        List<String> words = List.of(arguments);
        if (words.contains("--help") || words.contains("-h")) {
            System.out.println(USAGE);
            return;
        }
        if (words.size() < 2 || !words.stream().skip(2).allMatch(word -> word.matches("\\w[^=]*=.+"))) {
            System.err.println(USAGE);
            System.exit(2);
        }
        // The debug log of the HTTP client would show credentials.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        try (Repositories repositories = new Repositories(words.subList(2, words.size()))) {
            PluginDirectory.write(
                    repositories.resolve(words.getFirst(), warning -> System.err.println("warning: " + warning)),
                    Path.of(words.get(1)));
        } catch (RepositoryException | IOException | RuntimeException e) {
            Throwable reason = e;
            while (reason.getCause() instanceof RepositoryException cause) {
                reason = cause;
            }
            System.err.println("cannot resolve " + words.getFirst() + ": "
                    + String.valueOf(reason.getMessage()).strip().replaceAll("\\s*\\R\\s*", "; "));
            System.exit(1);
        }
    }
}

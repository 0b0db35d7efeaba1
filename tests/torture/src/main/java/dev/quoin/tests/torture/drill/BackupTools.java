package dev.quoin.tests.torture.drill;

import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Setup;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Runs {@code quoinutl} on the archive, and parses its output. */
final class BackupTools {
    private static final Pattern REVISION = Pattern.compile("point: .*\\(revision (\\d+)");
    private static final Pattern FLAGS = Pattern.compile("--timeline[ =](\\S+) --to-index[ =](\\d+)");
    private static final Pattern CHOICE = Pattern.compile("--timeline=\\S+");
    private static final Pattern ROW = Pattern.compile("(\\w+-[0-9a-f]{16}-[0-9a-f]{8}).*?[ |](\\d+)-(\\d+)[ |]");

    private final Setup setup;
    private final Cluster cluster;
    private final Archive archive;
    private String lastErrors = "";

    /** A point in the archive, and the flags that select it. */
    record Point(long revision, List<String> flags) {}

    /** The keys of a store at a revision. */
    record State(long revision, List<KeyValue> keys) {}

    BackupTools(Setup setup, Cluster cluster, Archive archive) {
        this.setup = setup;
        this.cluster = cluster;
        this.archive = archive;
    }

    /** Returns the error output of the last command. */
    String lastErrors() {
        return lastErrors;
    }

    /** Returns the point that a dry run of the default restore reports, or empty if the dry run fails. */
    Optional<Point> dryRun() {
        return dryRun(List.of());
    }

    /** Like {@link #dryRun()}, but follows the last of the commands that the tool prints for several histories. */
    Optional<Point> dryRunOfNewest() {
        return dryRun().or(() -> CHOICE.matcher(lastErrors)
                .results()
                .reduce((_, later) -> later)
                .flatMap(choice -> dryRun(List.of(choice.group()))));
    }

    private Optional<Point> dryRun(List<String> selection) {
        List<String> arguments = new ArrayList<>(selection);
        arguments.addAll(List.of("--dry-run", "--data-dir=" + setup.directory().resolve("dry-run")));
        CommandResult result = backup("restore", arguments);
        if (result.exitCode() != 0) {
            return Optional.empty();
        }
        MatchResult flags = find(FLAGS, result).getFirst();
        return Optional.of(new Point(
                Long.parseLong(find(REVISION, result).getFirst().group(1)),
                List.of("--timeline=" + flags.group(1), "--to-index=" + flags.group(2))));
    }

    /** Returns the first and the last point of each row of {@code backup list}, or none if the command fails. */
    List<Point> list() {
        CommandResult result = backup("list", List.of());
        List<Point> points = new ArrayList<>();
        if (result.exitCode() == 0) {
            for (MatchResult row : find(ROW, result)) {
                for (String revision : List.of(row.group(2), row.group(3))) {
                    points.add(new Point(
                            Long.parseLong(revision),
                            List.of("--timeline=" + row.group(1), "--to-revision=" + revision)));
                }
            }
        }
        return points;
    }

    /**
     * Restores a point into a temporary store, and returns its keys. Returns empty if the restore fails.
     *
     * @param flags the flags that select the point
     */
    Optional<State> read(List<String> flags) {
        List<String> arguments = new ArrayList<>(flags);
        arguments.addAll(List.of("--plaintext", ""));
        CommandResult result = backup("get", arguments);
        if (result.exitCode() != 0) {
            return Optional.empty();
        }
        InputStream pages = new ByteArrayInputStream(result.output());
        List<KeyValue> keys = new ArrayList<>();
        try {
            while (true) {
                RangeResponse page = RangeResponse.parseDelimitedFrom(pages);
                if (page == null) {
                    throw new IOException("the output of backup get ends early");
                }
                keys.addAll(page.getKvsList());
                if (!page.getMore()) {
                    return Optional.of(new State(page.getHeader().getRevision(), keys));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a {@code backup} command with the archive's URL and the members' current keys. */
    CommandResult backup(String command, List<String> arguments) {
        return run(backupWords(command, arguments));
    }

    List<String> backupWords(String command, List<String> arguments) {
        List<String> words = new ArrayList<>(List.of("backup", command, "--backup-url=" + archive.url()));
        cluster.keyFile().ifPresent(file -> words.add("--backup-key-file=" + file));
        words.addAll(arguments);
        return words;
    }

    CommandResult run(List<String> arguments) {
        CommandResult result = cluster.quoinutl(arguments);
        lastErrors = result.errors().strip();
        return result;
    }

    private static List<MatchResult> find(Pattern pattern, CommandResult result) {
        List<MatchResult> matches = pattern.matcher(result.text()).results().toList();
        if (matches.isEmpty()) {
            throw new IllegalStateException("cannot find " + pattern + " in the output of quoinutl: " + result);
        }
        return matches;
    }
}

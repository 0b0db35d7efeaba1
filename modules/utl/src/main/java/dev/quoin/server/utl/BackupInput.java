package dev.quoin.server.utl;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.DamagedObjectException;
import dev.quoin.backup.ObjectStore;
import dev.quoin.backup.Timeline;
import dev.quoin.backup.restore.AmbiguousTimelineException;
import dev.quoin.backup.restore.ChangeFeed;
import dev.quoin.backup.restore.Histories;
import dev.quoin.backup.restore.LaterWrites;
import dev.quoin.backup.restore.Replay;
import dev.quoin.backup.restore.RestorePlan;
import dev.quoin.backup.restore.RestoredStore;
import dev.quoin.backup.restore.Target;
import dev.quoin.backup.restore.TimelineRange;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.command.Salvage;
import dev.quoin.cli.command.ShellCommand;
import dev.quoin.cli.print.Progress;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.etcdformat.Backup;
import dev.quoin.core.etcdformat.EtcdFile;
import dev.quoin.core.etcdformat.Restored;
import dev.quoin.seal.SealedFile;
import dev.quoin.seal.SealedOutput;
import dev.quoin.server.config.BackupKeys;
import dev.quoin.server.config.EncryptionKeys;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.host.ThreadHost;
import dev.quoin.server.node.ArchiveChoice;
import dev.quoin.server.node.StartSettings;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCalls;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The archive that a {@code backup} tool reads. The tools take the same flags, variables and configuration file as a
 * member.
 */
final class BackupInput {
    private static final String CONFIG_FILE = "config-file";
    private static final String TIMELINE = "timeline";

    /** The variables in which quoinctl passes its own command line: up to the end of its flags, and the rest. */
    private static final String REVERT_COMMAND = "QUOINUTL_REVERT_COMMAND";

    private static final String REVERT_ARGUMENTS = "QUOINUTL_REVERT_ARGUMENTS";

    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    private static final Duration MAX_BASE_WAIT = Duration.ofHours(1);
    private static final Duration BASE_POLL = Duration.ofSeconds(2);

    private final ToolContext with;
    private final ToolArguments given;
    private final URI url;
    private final ObjectStore objects;
    private final Sealing sealing;
    private final Host host;

    private BackupInput(
            ToolContext with, ToolArguments given, URI url, ObjectStore objects, Sealing sealing, Host host) {
        this.with = with;
        this.given = given;
        this.url = url;
        this.objects = objects;
        this.sealing = sealing;
        this.host = host;
    }

    /** A tool that reads an archive. */
    interface Tool {
        void run(BackupInput input) throws IOException;
    }

    /** Returns the flags that locate the archive and a timeline in it. */
    static Flag[] flags(PluginCatalog plugins) {
        return Stream.concat(
                        settingFlags(plugins).stream(),
                        Stream.of(Flag.string(TIMELINE, "", "the timeline to use, from backup list")))
                .toArray(Flag[]::new);
    }

    private static List<Flag> settingFlags(PluginCatalog plugins) {
        List<Flag> flags = new ArrayList<>(List.of(
                Flag.string(BackupKeys.URL, "", "the archive: s3://BUCKET/PATH or file:///PATH"),
                Flag.string(BackupKeys.KEY_FILE, "", "file with the keys that encrypt the archive"),
                MemberSettings.CONFIG_FILE));
        flags.addAll(MemberFlags.ofPlugins(plugins, Kind.ARCHIVE));
        return flags;
    }

    /** Opens the archive and runs a tool on it. */
    static void run(ToolContext with, ToolArguments given, Tool tool) {
        Settings settings = settings(with.plugins(), given);
        ArchiveChoice choice = ArchiveChoice.of(settings.node(), with.plugins());
        if (choice == null) {
            throw new UsageException("--" + BackupKeys.URL + " must be given");
        }
        Sealing sealing = BackupKeys.sealing(settings.node(), EncryptionKeys.read(settings.node()));
        Host host = PluginCalls.host(choice.provider(), new ThreadHost());
        try (Archive archive = choice.open(settings)) {
            BackupInput input =
                    new BackupInput(with, given, choice.url(), new ObjectStore(archive, sealing), sealing, host);
            PluginCalls.in(choice.provider(), () -> {
                FileWork.done(() -> tool.run(input));
                return input;
            });
        }
    }

    private static Settings settings(PluginCatalog plugins, ToolArguments given) {
        Map<String, String> flags = new HashMap<>();
        Map<String, String> variables = new HashMap<>(System.getenv());
        for (Flag flag : settingFlags(plugins)) {
            if (given.read().flags().isGiven(flag.name())) {
                flags.put(flag.name(), given.text(flag.name()));
                String variable = flag.name().replace('-', '_').toUpperCase(Locale.ROOT);
                variables.remove("QUOIN_" + variable);
                variables.remove("ETCD_" + variable);
            }
        }
        String file = flags.remove(CONFIG_FILE);
        List<String> arguments = file == null ? List.of() : List.of("--" + CONFIG_FILE + "=" + file);
        return StartSettings.read(arguments, variables, plugins).with(flags);
    }

    ToolContext with() {
        return with;
    }

    ToolArguments given() {
        return given;
    }

    Sealing sealing() {
        return sealing;
    }

    List<TimelineRange> allRanges() throws IOException {
        return TimelineRange.all(objects);
    }

    /** Returns the timeline that the flag names, or else all timelines. */
    List<TimelineRange> ranges() throws IOException {
        String wanted = given.text(TIMELINE);
        List<TimelineRange> ranges = allRanges().stream()
                .filter(range -> wanted.isEmpty() || range.timeline().name().equals(wanted))
                .toList();
        if (ranges.isEmpty()) {
            // An archive lists a missing directory as empty, because a member creates it with the first upload.
            if ("file".equals(url.getScheme()) && Files.notExists(Path.of(url.getPath()))) {
                throw new IOException("the archive directory " + url.getPath() + " does not exist: check --"
                        + BackupKeys.URL + ", and that its volume is mounted");
            }
            throw new IOException(
                    wanted.isEmpty() ? "the archive holds no backup" : "the archive has no timeline " + wanted);
        }
        return ranges;
    }

    /**
     * Returns the timelines to check. An unencrypted timeline that precedes an intact encrypted one is from before the
     * key. It is no damage, so it is omitted with a warning.
     */
    List<TimelineRange> rangesToCheck() throws IOException {
        List<TimelineRange> ranges = new ArrayList<>();
        boolean precedesIntact = false;
        for (TimelineRange range : ranges().reversed()) {
            if (precedesIntact && range.damage() != null && range.timeline().unencrypted() != null) {
                with.messages()
                        .println(
                                "Warning: skipping timeline " + range.timeline().name()
                                        + ", which is not encrypted; to check or restore it, give no keys");
            } else {
                ranges.add(range);
                precedesIntact |= range.damage() == null && !range.bases().isEmpty();
            }
        }
        return ranges.reversed();
    }

    /** Resolves the point that the flags select, and prints any warnings. */
    RestorePlan plan() throws IOException {
        try {
            Target target = TargetFlags.read(given);
            boolean needsNewest = target.kind() == Target.Kind.LATEST && !Salvage.isAllowed(given.read());
            return plan(target, needsNewest ? rangesAfterBase() : ranges());
        } catch (AmbiguousTimelineException e) {
            throw withCommands(e);
        }
    }

    /** Returns the timelines, after a wait while a new leader uploads the first base of its timeline. */
    private List<TimelineRange> rangesAfterBase() throws IOException {
        List<TimelineRange> ranges = ranges();
        for (long i = 0; i < MAX_BASE_WAIT.dividedBy(BASE_POLL) && awaitsBase(ranges); i++) {
            if (i == 0) {
                with.messages().println("waiting for the first base of a new timeline");
            }
            LockSupport.parkNanos(BASE_POLL.toNanos());
            ranges = ranges();
        }
        return ranges;
    }

    private boolean awaitsBase(List<TimelineRange> ranges) {
        long now = host.clock().wallMillis();
        return ranges.stream()
                .anyMatch(range -> range.bases().isEmpty()
                        && range.missingBase() == null
                        && Math.abs(now - range.end().time()) < CLOCK_TOLERANCE.toMillis()
                        && ranges.stream()
                                .noneMatch(other ->
                                        other.end().time() > range.end().time()));
    }

    /** Fails if the leader that wrote a restored point may have had corrupt data, unless the user accepts that. */
    void requireNoCorruptAlarm(RestoredStore store) {
        if (store.hasCorruptAlarm()) {
            new MissingWrites(with, given).report("a corrupt leader may have written this point");
        }
    }

    /** Returns the timelines of the current history. */
    List<TimelineRange> currentHistory() throws IOException {
        try {
            return Histories.requireOne(ranges());
        } catch (AmbiguousTimelineException e) {
            throw withCommands(e);
        }
    }

    private IOException withCommands(AmbiguousTimelineException refusal) {
        String revert = System.getenv(REVERT_COMMAND);
        String command = revert == null ? ShellCommand.of(given.read()) + " --" : revert + " --backup-flag=";
        String rest = System.getenv().getOrDefault(REVERT_ARGUMENTS, ShellCommand.afterFlags(given.read()));
        return new IOException(refusal.messageFor(command, rest), refusal);
    }

    /** Chooses among timelines. */
    interface Choice<T> {
        T among(List<TimelineRange> ranges) throws IOException;
    }

    /** Resolves the point within the history of a running member, unless the flags name a timeline. */
    RestorePlan planForMember(@Nullable Long directoryId) throws IOException {
        return inHistoryOfMember(directoryId, ranges -> plan(TargetFlags.read(given), ranges));
    }

    /** Chooses among the timelines of a running member's history, unless the flags name a timeline. */
    <T> T inHistoryOfMember(@Nullable Long directoryId, Choice<T> choice) throws IOException {
        try {
            return choice.among(given.text(TIMELINE).isEmpty() ? Histories.ofMember(ranges(), directoryId) : ranges());
        } catch (AmbiguousTimelineException e) {
            throw withCommands(e);
        }
    }

    private RestorePlan plan(Target target, List<TimelineRange> ranges) throws IOException {
        RestorePlan plan = RestorePlan.of(ranges, target);
        plan.warnings().forEach(warning -> with.messages().println("Warning: " + warning));
        if (target.kind() == Target.Kind.LATEST) {
            LaterWrites.find(ranges, plan).ifPresent(new MissingWrites(with, given)::report);
        }
        long future = host.clock().wallMillis() + CLOCK_TOLERANCE.toMillis();
        if (target.kind() == Target.Kind.TIME
                && ranges.stream().anyMatch(range -> range.end().time() > future)) {
            with.messages()
                    .println("Warning: the backup has times in the future, so a time may select an older state than"
                            + " you expect; check the revision, or use --to-revision");
        }
        return plan;
    }

    /** Reads the objects that a restore needs, and returns the base from which it would start. */
    Checkpoint readObjects(RestorePlan plan) throws IOException {
        return plan.readObjects(host, problem -> with.messages().println("Warning: " + problem));
    }

    /** Fills an empty backend with the state at a point. If a base is damaged, starts from an older one. */
    RestoredStore restore(RestorePlan plan, StorageBackend backend, InitialMembers founders, Path scratch)
            throws IOException {
        return restore(plan, backend, founders, scratch, null);
    }

    /** Like {@link #restore(RestorePlan, StorageBackend, InitialMembers, Path)}, and reports the replayed changes. */
    RestoredStore restore(
            RestorePlan plan, StorageBackend backend, InitialMembers founders, Path scratch, @Nullable ChangeFeed feed)
            throws IOException {
        Iterator<Checkpoint> bases = plan.bases().iterator();
        while (true) {
            Checkpoint base = bases.next();
            try {
                load(plan.timeline(), base, backend, founders, scratch);
            } catch (DamagedObjectException e) {
                if (!bases.hasNext()) {
                    throw e;
                }
                with.messages().println("Warning: " + e.getMessage() + "; starting from an older base");
                continue;
            }
            try (Replay replay = replay(backend, plan.timeline(), base, plan.lastSegment(), scratch);
                    Progress progress = Progress.count(with.messages(), "replaying entries")) {
                if (feed != null) {
                    replay.reportTo(feed);
                }
                long first = base.point().index();
                LongConsumer show =
                        index -> progress.show(index - first, plan.point().index() - first);
                Optional<Checkpoint> hash =
                        given.on(TargetFlags.SKIP_HASH_CHECK) ? Optional.empty() : plan.lastHash(base);
                if (hash.isPresent()) {
                    replay.advanceTo(hash.get().point(), show);
                    compareHash(replay, hash.get());
                }
                replay.advanceTo(plan.point(), show);
            }
            RestoredStore store = new RestoredStore(backend);
            if (store.hasCorruptAlarm()) {
                with.messages()
                        .println("Warning: the cluster had a CORRUPT alarm at this point; the data may be wrong");
            }
            return store;
        }
    }

    private void compareHash(Replay replay, Checkpoint at) throws IOException {
        try (Progress _ = Progress.elapsed(with.messages(), "comparing the hashes")) {
            replay.requireHash(at);
        } catch (DamagedObjectException e) {
            with.messages().println("Warning: " + e.getMessage() + "; the state was not compared with it");
        } catch (IOException e) {
            throw new IOException(
                    e.getMessage() + "; choose another point, or pass --" + TargetFlags.SKIP_HASH_CHECK, e);
        }
    }

    Replay replay(StorageBackend backend, Timeline timeline, Checkpoint base, long lastSegment, Path scratch) {
        return new Replay(host, backend, timeline, base, lastSegment).sortIn(new FileDisk(false, sealing), scratch);
    }

    /** Loads a base. The backend is not touched until the whole base has been downloaded and checked. */
    void load(Timeline timeline, Checkpoint base, StorageBackend backend, InitialMembers founders, Path scratch)
            throws IOException {
        Path file = Files.createTempFile(scratch, "base", ".db");
        try {
            download(timeline.baseName(base), file);
            Path name = Path.of(timeline.baseName(base));
            try (DiskFile stored = new FileDisk().openForRead(file);
                    EtcdFile read = EtcdFile.open(
                            name, sealing.isOn() ? SealedFile.open(name, stored, sealing) : stored, Backup.TRAILER);
                    Progress progress = Progress.bytes(with.messages(), "loading the base")) {
                Restored.fill(read, backend, founders, 0, bytes -> progress.show(bytes, read.size()));
            }
        } finally {
            Files.delete(file);
        }
    }

    /** Downloads a base, because loading needs random access. The copy of an encrypted base is encrypted too. */
    private void download(String name, Path file) throws IOException {
        with.messages().println("downloading " + name);
        try (InputStream content = objects.open(name);
                FileChannel target = FileChannel.open(file, StandardOpenOption.WRITE);
                Progress progress = Progress.bytes(with.messages(), "downloading the base")) {
            SealedOutput sealed = sealing.isOn() ? SealedOutput.begin(target, sealing) : null;
            OutputStream plain = Channels.newOutputStream(target);
            byte[] buffer = new byte[1 << 16];
            long bytes = 0;
            for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
                if (sealed == null) {
                    plain.write(buffer, 0, count);
                } else {
                    sealed.write(ByteBuffer.wrap(buffer, 0, count));
                }
                bytes += count;
                progress.show(bytes, 0);
            }
            if (sealed != null) {
                sealed.finish();
            }
        }
    }
}

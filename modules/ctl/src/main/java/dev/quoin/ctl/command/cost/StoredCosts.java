package dev.quoin.ctl.command.cost;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.internal.CostSlot;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.NativeText;
import dev.quoin.ctl.text.Reason;
import dev.quoin.protocol.cost.CostListRequest;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.KeySource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the minutes that members have saved in their data directories. The members need not be running. */
public final class StoredCosts {
    private static final String DATA_DIR = "data-dir";
    private static final String KEY_FILE = "encryption-key-file";
    private static final String KEY_COMMAND = "encryption-key-command";

    private StoredCosts() {}

    public static List<Flag> flags() {
        return List.of(
                Flag.repeated(DATA_DIR, "read the costs from this data directory instead of the cluster; repeatable"),
                Flag.string(KEY_FILE, "", "file with the keys of encrypted data directories"),
                Flag.string(KEY_COMMAND, "", "command that prints the keys of encrypted data directories"));
    }

    /**
     * Returns true if the flags name a data directory.
     *
     * @throws ExitException if they give keys without one
     */
    public static boolean isRequested(Run run) {
        boolean isRequested = run.flags().isGiven(DATA_DIR);
        if (!isRequested && (run.flags().isGiven(KEY_FILE) || run.flags().isGiven(KEY_COMMAND))) {
            throw ExitException.badArguments("--" + KEY_FILE + " and --" + KEY_COMMAND + " need --" + DATA_DIR);
        }
        return isRequested;
    }

    /**
     * Returns the saved minutes of each member. A directory without any has a failure, the ID 0 and its path as its
     * name. Minutes without calls are missing, and the last minute of each process may be incomplete.
     *
     * @throws ExitException if the keys are unusable, a path is not a data directory, or no directory has a minute
     */
    public static List<MemberCosts> read(Run run, CostListRequest.Grouping by) {
        Sealing keys = keys(run);
        List<MemberCosts> members = new ArrayList<>();
        for (String directory : run.flags().texts(DATA_DIR)) {
            MemberCosts member = read(run, Path.of(NativeText.of(directory)), keys, by);
            if (member.id() != 0 && members.stream().anyMatch(other -> other.id() == member.id())) {
                throw ExitException.badArguments(
                        "--" + DATA_DIR + " names two directories of member " + Raw.ofText(member.name()));
            }
            members.add(member);
        }
        if (members.stream().allMatch(member -> member.minutes().isEmpty())) {
            throw error(members.stream()
                    .map(member -> "no costs in " + member.name() + ": " + member.failure())
                    .collect(Collectors.joining("\n")));
        }
        return members;
    }

    private static Sealing keys(Run run) {
        String file = NativeText.of(run.flags().text(KEY_FILE));
        String command = NativeText.of(run.flags().text(KEY_COMMAND));
        if (!file.isEmpty() && !command.isEmpty()) {
            throw ExitException.badArguments("--" + KEY_FILE + " and --" + KEY_COMMAND + " are mutually exclusive");
        }
        if (file.isEmpty() && command.isEmpty()) {
            return Sealing.NONE;
        }
        try {
            return KeySealing.off(file.isEmpty() ? KeySource.command(command) : KeySource.file(Path.of(file)));
        } catch (ConfigException e) {
            throw error(String.valueOf(e.getMessage()));
        }
    }

    private static MemberCosts read(Run run, Path directory, Sealing keys, CostListRequest.Grouping by) {
        Path file = directory.resolve("member").resolve(CostSlot.FILE);
        String shown = Display.text(directory.toString());
        if (Files.notExists(directory.resolve("member"))) {
            throw error(shown + " is not a data directory: it has no subdirectory member");
        }
        Map<Long, CostMinute> minutes = new TreeMap<>();
        CostSlot any = null;
        String problem = "";
        try (InputStream in = Files.newInputStream(file)) {
            for (int i = 0; i < CostSlot.SLOTS; i++) {
                byte[] bytes = in.readNBytes(CostSlot.BYTES);
                try {
                    CostSlot.Decoded found = CostSlot.decode(file, bytes, keys);
                    if (found != null) {
                        any = found.slot();
                        minutes.put(any.number(), minute(any, by));
                    }
                } catch (IOException e) {
                    problem = Display.text(String.valueOf(e.getMessage()));
                }
            }
        } catch (NoSuchFileException e) {
            problem = "";
        } catch (IOException e) {
            problem = Display.text("cannot read " + file + ": " + Reason.of(e));
        }
        if (any == null || minutes.isEmpty()) {
            return new MemberCosts(
                    0, shown, List.of(), problem.isEmpty() ? "the member has saved no minutes" : problem);
        }
        if (!problem.isEmpty()) {
            run.err().println(Raw.ofText("Warning: some minutes are missing: " + problem));
        }
        return new MemberCosts(any.memberId(), Display.text(any.memberName()), List.copyOf(minutes.values()), "");
    }

    private static CostMinute minute(CostSlot slot, CostListRequest.Grouping by) throws IOException {
        return CostMinute.newBuilder()
                .mergeFrom(slot.head())
                .mergeFrom(slot.rowsOf(by.getNumber()))
                .setNumber(slot.number())
                .build();
    }

    private static ExitException error(String text) {
        return ExitException.of(ExitCode.ERROR, Raw.ofText(text));
    }
}

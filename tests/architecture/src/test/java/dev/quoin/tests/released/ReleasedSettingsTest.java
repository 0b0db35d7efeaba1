package dev.quoin.tests.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigType;
import dev.quoin.server.config.CommandLine;
import dev.quoin.server.config.Environment;
import dev.quoin.server.config.Flag;
import dev.quoin.server.config.FlagTable;
import dev.quoin.server.config.NodeKeys;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.UsageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the released flags, environment variables and configuration file keys, with all plugins in this repository.
 */
class ReleasedSettingsTest {
    private static final FlagTable TABLE = AllFlags.TABLE;

    /** Matches the errors for a setting that is unknown or belongs to a missing plugin. */
    private static final Pattern REFUSED = Pattern.compile("not defined|unknown key|no effect here|needs the plugin");

    @TempDir
    private Path directory;

    /**
     * An entry has the form {@code --name} for a flag without a value, or {@code --name=} for a flag with a value. A
     * flag with a fixed set of values has an entry {@code --name=word} for each of them.
     */
    @Test
    void releasedFlagsAreAccepted() throws IOException {
        Set<String> present =
                TABLE.all().stream().flatMap(ReleasedSettingsTest::forms).collect(Collectors.toSet());
        assertThat(isAccepted("--no-such-flag", TABLE)).isFalse();
        assertThat(isAccepted("--cert-file=x", new FlagTable(NodeKeys.spec(), List.of())))
                .isFalse();
        ReleasedList.named("flags").require(present, flag -> present.contains(flag) || isLegacyFlag(flag));
    }

    private static Stream<String> forms(Flag flag) {
        String name = "--" + flag.name();
        return flag.key().type() == ConfigType.FLAG
                ? Stream.of(name)
                : Stream.concat(
                        Stream.of(name + "="), flag.key().choices().stream().map(word -> name + "=" + word));
    }

    /**
     * Returns true for a flag of an older etcd version. Such flags are not in the table, but the parser knows their
     * replacements.
     */
    private static boolean isLegacyFlag(String flag) {
        return TABLE.find(flag.substring(2).replaceFirst("=.*", "")) == null && isAccepted(flag, TABLE);
    }

    private static boolean isAccepted(String flag, FlagTable table) {
        return isKnown(() -> CommandLine.parse(List.of(flag), table));
    }

    /**
     * Runs {@code reading}, which parses some settings, and returns true if the member recognizes the names of those
     * settings. A name counts as recognized even if its value is rejected as invalid.
     */
    private static boolean isKnown(Runnable reading) {
        try {
            reading.run();
            return true;
        } catch (UsageException | ConfigException e) {
            return !REFUSED.matcher(String.valueOf(e.getMessage())).find();
        }
    }

    @Test
    void variablesAreRead() throws IOException {
        Set<String> present = TABLE.all().stream()
                .map(flag -> flag.name().replace('-', '_').toUpperCase(Locale.ROOT))
                .flatMap(name -> Stream.of("QUOIN_" + name, "ETCD_" + name))
                .collect(Collectors.toSet());
        assertThat(isRead("QUOIN_NO_SUCH_FLAG")).isFalse();
        ReleasedList.named("variables").require(present, ReleasedSettingsTest::isRead);
    }

    private static boolean isRead(String variable) {
        List<String> unknown = new ArrayList<>();
        Map<String, String> variables = Map.of(variable, "x");
        return isKnown(() -> unknown.addAll(
                        Environment.read(variables, TABLE, Set.of()).unknown()))
                && unknown.isEmpty();
    }

    /** A key inside a section is listed as {@code section.key}. */
    @Test
    void releasedConfigFileKeysAreAccepted() throws IOException {
        Set<String> present = TABLE.all().stream()
                .map(Flag::name)
                .filter(name -> !name.equals("config-file"))
                .collect(Collectors.toSet());
        assertThat(isInFiles("no-such-key")).isFalse();
        assertThat(isInFiles("initial-corrupt-check")).isFalse();
        assertThat(isInFiles("client-transport-security.no-such-key")).isFalse();
        ReleasedList.named("file-keys").require(present, this::isInFiles);
    }

    private boolean isInFiles(String key) {
        String[] names = key.split("\\.");
        String text = "{" + String.join(": {", names) + ": x" + "}".repeat(names.length);
        try {
            String file = "--config-file=" + Files.writeString(directory.resolve("quoin.yaml"), text);
            List<String> unknown = new ArrayList<>();
            return isKnown(() ->
                            unknown.addAll(Settings.read(List.of(file), Map.of(), NodeKeys.spec(), AllFlags.PLUGINS)
                                    .ignoredEntries()
                                    .keySet()))
                    && unknown.isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

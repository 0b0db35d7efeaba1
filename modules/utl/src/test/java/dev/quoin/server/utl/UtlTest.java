package dev.quoin.server.utl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.server.config.UsageException;
import dev.quoin.server.plugin.PluginCatalog;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests command-line parsing, before any file is read. */
class UtlTest {
    private static String run(String line) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        PluginCatalog plugins = PluginCatalog.ofProgram(UtlTest.class.getClassLoader(), List.of(), Map.of());
        Utl.run(line.isEmpty() ? List.of() : List.of(line.split(" ")), plugins, out);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void helpNamesToolsAndFlags() {
        assertThat(run("--help"))
                .startsWith("quoin utl migrate --from-dir DIR --to-dir DIR [--to-backend NAME] [--to-consensus NAME]\n"
                        + "    Copies a stopped member's data");
        assertThat(run("log dump --help"))
                .contains("quoin utl log dump --data-dir DIR", "      --decode ", "shows entries as text");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "''; usage: quoin utl migrate | log dump | snapshot restore",
                "moove; unknown argument \"moove\"",
                "log; usage: quoin utl log dump --data-dir DIR",
                "log dump; --data-dir must be given",
                "log dump --dcode; unknown flag: --dcode",
                "defrag --data-dir x y; unknown argument \"y\"",
                "hashkv; FILE must be given",
                "hashkv x --rev ü; invalid argument \"ü\" for \"--rev\" flag",
                "hashkv x --rev 1 --rev 2; --rev may be given only once",
                "snapshot restore; snapshot restore requires exactly one argument",
                "snapshot restore x --mark-compacted false --bump-revision 5; --mark-compacted required",
                "snapshot restore x --mark-compacted --bump-revision 0; --mark-compacted required",
                "snapshot restore x --bump-revision 9223372036854775807; invalid value",
            })
    void invalidCommandLineGivesOneLineError(String line, String message) {
        assertThatThrownBy(() -> run(line))
                .isInstanceOf(UsageException.class)
                .message()
                .startsWith(message)
                .doesNotContain("\n");
    }
}

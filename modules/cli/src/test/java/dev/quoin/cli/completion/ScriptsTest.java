package dev.quoin.cli.completion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Flag;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the completions that bash offers for a partial command line. */
class ScriptsTest {
    private static String offered(String line, boolean files) throws IOException {
        Command root = new Command("", "", "")
                .inheritedFlags(Flag.bool("debug", ""))
                .with(
                        new Command("get", "", "")
                                .flags(Flag.string("out", "", ""))
                                .does(arguments -> {}),
                        new Command("member", "", "")
                                .with(new Command("add", "", "").does(arguments -> {}), new Command("list", "", "")));
        String script = new Scripts(root, "tool", files).bash() + """
                COMP_WORDS=(%s)
                COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                _tool
                echo "${COMPREPLY[@]}"
                """.formatted(line);
        Process bash = new ProcessBuilder("bash", "-c", script)
                .redirectErrorStream(true)
                .start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @ParameterizedTest
    @CsvSource({
        "tool m, member, member",
        "tool member '', add list --help, add list",
        "tool --debug member add --, --help --debug, --help --debug",
        "tool get '', --out --help, ''",
        "tool get -, --out --help --debug, --out --help --debug"
    })
    void offersFlagsOnlyAfterDashInFileMode(String line, String offered, String amongFiles) throws IOException {
        assertThat(offered(line, false)).isEqualTo(offered);
        assertThat(offered(line, true)).isEqualTo(amongFiles);
    }
}

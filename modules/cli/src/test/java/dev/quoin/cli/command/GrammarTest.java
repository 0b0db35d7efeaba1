package dev.quoin.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that command lines are parsed with etcdctl's grammar. */
class GrammarTest {
    private final List<Arguments> ran = new ArrayList<>();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private int run(String line) {
        Command root = new Command("", "", "A tool.")
                .inheritedFlags(Flag.string("write-out", "simple", "format").letter("w"), Flag.bool("debug", "talk"))
                .with(
                        new Command("get", "key", "Gets")
                                .flags(
                                        Flag.number("limit", 0, "most"),
                                        Flag.bool("prefix", "all"),
                                        Flag.duration("wait", "1s", "time"))
                                .does(ran::add),
                        new Command("member", "", "Members")
                                .with(new Command("list", "", "Lists").does(ran::add), new Command("add", "", "Adds")),
                        new Command("fail", "", "Fails").does(arguments -> {
                            throw ExitException.badArguments("not so");
                        }));
        return new CommandLine(root, "tool", new PrintStream(output, true), new PrintStream(errors, true))
                .execute(List.of(line.split(" ")));
    }

    private String said() {
        return errors.toString(StandardCharsets.UTF_8);
    }

    /** Flags may appear anywhere before {@code --}, in short or long form, with or without an equals sign. */
    @ParameterizedTest
    @CsvSource({
        "get a --limit 3 --prefix, a, 3, true, simple",
        "get --limit=3 a, a, 3, false, simple",
        "-w json get a b, a b, 0, false, json",
        "-wjson get --prefix a, a, 0, true, json",
        "--write-out=json get --limit 0x10 a, a, 16, false, json",
        "get --prefix=false a -- --limit 3, a --limit 3, 0, false, simple",
        "--debug get a -w=fields, a, 0, false, fields",
        "ge a, a, 0, false, simple"
    })
    void separatesFlagsFromPositionalArguments(String line, String words, long limit, boolean prefix, String format) {
        assertThat(run(line)).as(said()).isZero();
        Arguments read = ran.getFirst();
        assertThat(read.words()).isEqualTo(List.of(words.split(" ")));
        assertThat(read.flags().number("limit")).isEqualTo(limit);
        assertThat(read.flags().on("prefix")).isEqualTo(prefix);
        assertThat(read.flags().text("write-out")).isEqualTo(format);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "get --bogus | Error: unknown flag: --bogus",
                "get -x a | Error: unknown shorthand flag: 'x' in -x",
                "get a --limit | Error: flag needs an argument: --limit",
                "get a -w | Error: flag needs an argument: 'w' in -w",
                "get --limit=x | invalid argument \"x\" for \"--limit\" flag: strconv.ParseInt: parsing \"x\": invalid syntax",
                "get --wait=5 | invalid argument \"5\" for \"--wait\" flag: time: missing unit in duration \"5\"",
                "get --prefix=maybe | strconv.ParseBool: parsing \"maybe\": invalid syntax",
                "gte | Error: unknown command \"gte\" for \"tool\"",
            })
    void reportsParseErrors(String line, String message) {
        assertThat(run(line)).isEqualTo(ExitCode.ERROR);
        assertThat(said()).contains(message);
        assertThat(ran).isEmpty();
    }

    @Test
    void parsesToggleValuesAndRepeatedFlags() throws ParseException {
        Command command = new Command("", "", "")
                .flags(
                        Flag.toggle("check", "looks first"),
                        Flag.strings("urls", "", "places"),
                        Flag.repeated("file", "files"),
                        Flag.string("name", "", "one"));
        Arguments read = Arguments.read(
                command,
                "tool",
                List.of(
                        "--check",
                        "false",
                        "a",
                        "--urls=b,c",
                        "--urls",
                        "d",
                        "--file=e,f",
                        "--file=g",
                        "--check",
                        "h"));
        assertThat(read.words()).containsExactly("a", "h");
        assertThat(read.flags().on("check")).isTrue();
        assertThat(read.flags().texts("urls")).containsExactly("b", "c", "d");
        assertThat(read.flags().texts("file")).containsExactly("e,f", "g");
        assertThat(read.flags().replaced()).containsExactly("check");
    }

    @Test
    void failedCommandPrintsErrorAndReturnsExitCode() {
        assertThat(run("fail")).isEqualTo(ExitCode.BAD_ARGUMENTS);
        assertThat(said()).isEqualTo("Error: not so\n");
    }

    @Test
    void commandWithoutActionListsSubcommands() {
        assertThat(run("member")).isZero();
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("tool member [command]", "  add", "  list");
    }
}

package dev.quoin.server.utl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the etcdutl output formats. */
class OutputTest {
    private static String printed(String form) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new Output(new PrintStream(bytes, true, StandardCharsets.UTF_8), form)
                .print(List.of(
                        new Output.Value("hash", "Hash", "hash", "8f23141b", "2401440795", false),
                        Output.Value.number("total keys", "Keys", "totalKey", 4),
                        new Output.Value("version", "Version", "version", "3.7.0", "3.7.0", true)));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void printsEveryFormat() {
        assertThat(printed("simple")).isEqualTo("8f23141b, 4, 3.7.0\n");
        assertThat(printed("json")).isEqualTo("{\"hash\":2401440795,\"totalKey\":4,\"version\":\"3.7.0\"}\n");
        assertThat(printed("fields")).isEqualTo("\"Hash\" : 2401440795\n\"Keys\" : 4\n\"Version\" : 3.7.0\n");
        assertThat(printed("table")).isEqualTo("""
                        ┌──────────┬────────────┬─────────┐
                        │   HASH   │ TOTAL KEYS │ VERSION │
                        ├──────────┼────────────┼─────────┤
                        │ 8f23141b │          4 │   3.7.0 │
                        └──────────┴────────────┴─────────┘
                        """);
    }
}

package dev.quoin.ctl.command.revert;

import com.google.protobuf.ByteString;
import dev.quoin.api.internal.Json;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.print.Shown;
import dev.quoin.ctl.run.Run;
import java.io.PrintStream;
import java.util.Base64;

/** Prints what {@code revert} does to each key: as a line of text, or with {@code -w json} as an object. */
final class RevertOutput {
    enum Action {
        CREATE("+ ", "create"),
        CHANGE("~ ", "change"),
        DELETE("- ", "delete"),
        SKIP("! ", "skip");

        private final String sign;
        private final String word;

        Action(String sign, String word) {
            this.sign = sign;
            this.word = word;
        }
    }

    private final Run run;
    private final boolean isJson;

    RevertOutput(Run run) {
        this.run = run;
        this.isJson = run.flags().text("write-out").equals("json");
    }

    /** Returns the stream for the summary and the question, which must not mix with JSON. */
    PrintStream messages() {
        return isJson ? run.err() : run.out();
    }

    void planned(Action action, ByteString key) {
        run.out().println(isJson ? Raw.ofText(json(action, key).close().toString()) : action.sign + Shown.key(key));
    }

    /** Prints a skipped key. The reason is a byte string. */
    void skipped(ByteString key, String reason) {
        if (isJson) {
            Json json = json(Action.SKIP, key).name("reason").string(Raw.text(reason));
            run.out().println(Raw.ofText(json.close().toString()));
        } else {
            run.out().println(Action.SKIP.sign + Shown.key(key) + ": skipped, " + reason);
        }
    }

    private static Json json(Action action, ByteString key) {
        Json json = new Json().open().name("action").string(action.word);
        return json.name("key").string(Base64.getEncoder().encodeToString(key.toByteArray()));
    }
}

package dev.quoin.ctl.command.auth;

import dev.quoin.cli.command.ExitException;
import dev.quoin.ctl.run.Prompt;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Reason;
import java.io.IOException;

/** The name and password of a user to add, as byte strings. */
record NewUser(String name, String password) {
    /** Parses {@code name[:password]}, and prompts for the password if none is given. */
    static NewUser of(Run run, boolean noPassword) {
        String word = run.arguments().word(0);
        String fromFlag = run.flags().text("new-user-password");
        if (noPassword) {
            return new NewUser(word, "");
        } else if (!fromFlag.isEmpty()) {
            return new NewUser(word, fromFlag);
        }
        int colon = word.indexOf(':');
        if (colon < 0) {
            return new NewUser(word, password(run, word));
        } else if (colon == 0) {
            throw ExitException.badArguments("empty user name is not allowed");
        }
        return new NewUser(word.substring(0, colon), word.substring(colon + 1));
    }

    /** Prompts twice for a new password, or reads it from standard input in non-interactive mode. */
    static String password(Run run, String user) {
        if (!run.flags().on("interactive")) {
            return typedWord();
        }
        String first = Prompt.password("Password of " + user + ": ");
        if (first.isEmpty()) {
            throw ExitException.badArguments("empty password");
        }
        String second = Prompt.password("Type password of " + user + " again for confirmation: ");
        if (!first.equals(second)) {
            throw ExitException.badArguments("given passwords are different");
        }
        return first;
    }

    private static String typedWord() {
        try {
            return Prompt.word(System.in);
        } catch (IOException e) {
            throw ExitException.badArguments("failed to ask password: " + Reason.of(e));
        }
    }
}

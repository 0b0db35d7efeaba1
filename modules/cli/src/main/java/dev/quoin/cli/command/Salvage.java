package dev.quoin.cli.command;

/** The flag without which a tool fails if its result may lack acknowledged writes. */
public final class Salvage {
    private static final String NAME = "allow-incomplete";

    /** The flag, which has the same name in all tools. */
    public static final Flag FLAG = Flag.bool(NAME, "accept a result that may lack acknowledged writes");

    private Salvage() {}

    /** Returns true if the command line has the flag. */
    public static boolean isAllowed(Arguments arguments) {
        return arguments.flags().on(NAME);
    }

    /** Returns the error for a command line without the flag. */
    public static String refusal(String reason) {
        return risk(reason) + "; to accept that, add --" + NAME;
    }

    /** Returns the warning for a command line with the flag. */
    public static String warning(String reason) {
        return "Warning: " + risk(reason);
    }

    private static String risk(String reason) {
        return "the result may lack acknowledged writes: " + reason;
    }
}

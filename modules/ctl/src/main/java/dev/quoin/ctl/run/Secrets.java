package dev.quoin.ctl.run;

/** Masks the secrets in the values of global flags. */
public final class Secrets {
    private static final String MASK = "********";

    private Secrets() {}

    /** Returns a flag's value for display. For {@code --user=name:password}, only the name is kept. */
    public static String masked(String flag, String value) {
        return switch (flag) {
            case "password", "auth-jwt-token" -> value.isEmpty() ? value : MASK;
            case "user" -> value.contains(":") ? value.substring(0, value.indexOf(':') + 1) + MASK : value;
            default -> value;
        };
    }
}

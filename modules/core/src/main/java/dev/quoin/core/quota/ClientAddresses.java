package dev.quoin.core.quota;

import dev.quoin.protocol.quota.LimitRule;
import java.net.InetAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Gives each IP address one spelling, so that a rule and a call can be compared as text. Never resolves a name. */
public final class ClientAddresses {

    private static final Pattern LITERAL = Pattern.compile("\\[?[\\p{XDigit}:.]{2,45}]?");

    private ClientAddresses() {}

    /** Returns the rule with the canonical spelling of its address. An invalid address stays as it is. */
    public static LimitRule canonical(LimitRule rule) {
        String address = canonical(rule.getClient());
        return address == null ? rule : rule.toBuilder().setClient(address).build();
    }

    /** Returns the canonical spelling, or null if the text is not an IP address. */
    static @Nullable String canonical(String address) {
        // Java also accepts forms such as 10.7, which are more likely to be mistakes.
        boolean isComplete = address.contains(":") || address.split("\\.", -1).length == 4;
        if (!isComplete || !LITERAL.matcher(address).matches()) {
            return null;
        }
        try {
            return InetAddress.ofLiteral(address).getHostAddress();
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}

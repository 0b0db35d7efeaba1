package dev.quoin.api.auth;

import java.util.Set;

/**
 * The caller's identity, as derived from the connection and the request.
 *
 * @param name the user name; empty for {@link #anonymous}
 * @param method the authentication method. {@link #CERTIFICATE} means that the connection's certificate identified the
 *     user. Any other value, such as {@link #TOKEN}, means that the request's token identified the user. If a request
 *     has a token, the certificate never determines the user.
 * @param groups the groups of a user with a token or a password. If the user has no account in the cluster, the group
 *     {@code dev} of the provider {@code ldap} grants the role {@code ldap:dev}.
 */
public record Identity(String name, String method, Set<String> groups) {
    /** The authentication method of a user who was identified by the connection's certificate. */
    public static final String CERTIFICATE = "certificate";
    /** The usual authentication method of a user who was identified by the request's token. */
    public static final String TOKEN = "token";

    private static final Identity ANONYMOUS = new Identity("", "none");

    /** Copies the groups. */
    public Identity {
        groups = Set.copyOf(groups);
    }

    /** Creates an identity without groups. */
    public Identity(String name, String method) {
        this(name, method, Set.of());
    }

    /** Returns the identity of an unrecognized caller. */
    public static Identity anonymous() {
        return ANONYMOUS;
    }

    /** Returns true when a user was recognised. */
    public boolean isKnown() {
        return !name.isEmpty();
    }

    /** Returns true when a user was recognised by the request's token. */
    public boolean isByToken() {
        return isKnown() && !method.equals(CERTIFICATE);
    }
}

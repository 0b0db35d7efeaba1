package com.example.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import com.unboundid.ldap.sdk.RDN;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import com.unboundid.util.ssl.SSLSocketVerifier;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.PasswordCheck;
import dev.quoin.api.auth.TlsMaterial;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocket;

/**
 * Binds to the directory as the user, on a new connection for each login. The check may block, because the member runs
 * it on threads that serve nothing else.
 */
record Directory(LDAPURL url, SocketFactory sockets, String attribute, DN users, DN groups) implements Authenticator {
    @Override
    public Optional<PasswordCheck> passwordCheck() {
        return Optional.of(this::check);
    }

    private CompletionStage<Identity> check(String name, String password, Duration timeout) {
        // A server may accept any name with an empty password (RFC 4513, section 5.1.2).
        if (password.isEmpty()) {
            return CompletableFuture.completedFuture(Identity.anonymous());
        }
        try (LDAPConnection connection = new LDAPConnection(sockets, options(timeout), url.getHost(), url.getPort())) {
            // RDN and Filter escape their values. Never build either by joining strings.
            String dn = new DN(new RDN(attribute, name), users).toString();
            connection.bind(dn, password);
            // The server ignores case and extra spaces, so only the entry has the user's real name.
            Entry user = connection.getEntry(dn, SearchRequest.NO_ATTRIBUTES);
            if (user == null) {
                throw new LDAPException(ResultCode.INSUFFICIENT_ACCESS_RIGHTS, dn + " cannot read its own entry");
            }
            return CompletableFuture.completedFuture(
                    new Identity(nameOf(user), Identity.TOKEN, groupsOf(user, connection)));
        } catch (LDAPException e) {
            ResultCode code = e.getResultCode();
            return code.equals(ResultCode.INVALID_CREDENTIALS) || code.equals(ResultCode.INVALID_DN_SYNTAX)
                    ? CompletableFuture.completedFuture(Identity.anonymous())
                    : CompletableFuture.failedFuture(e);
        }
    }

    /** Limits each step. The member ends the whole login at the timeout, and interrupts this thread. */
    private static LDAPConnectionOptions options(Duration timeout) {
        int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
        LDAPConnectionOptions options = new LDAPConnectionOptions();
        options.setConnectTimeoutMillis(millis);
        options.setResponseTimeoutMillis(millis);
        options.setSSLSocketVerifier(new SSLSocketVerifier() {
            @Override
            public void verifySSLSocket(String host, int port, SSLSocket socket) throws LDAPException {
                // The verifier waits for the TLS handshake, which the library's timeouts do not cover.
                CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS).execute(() -> abort(socket));
                new HostNameSSLSocketVerifier(true).verifySSLSocket(host, port, socket);
            }
        });
        return options;
    }

    private static void abort(SSLSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The check reports the failure.
        }
    }

    /** Searches one level only, because groups in different subtrees can have the same name. */
    private Set<String> groupsOf(Entry user, LDAPConnection connection) throws LDAPException {
        Set<String> names = new HashSet<>();
        if (!groups.isNullDN()) {
            Filter filter = Filter.createEqualityFilter("member", user.getDN());
            var found = connection.search(groups.toString(), SearchScope.ONE, filter, SearchRequest.NO_ATTRIBUTES);
            for (Entry group : found.getSearchEntries()) {
                names.add(nameOf(group));
            }
        }
        return names;
    }

    private static String nameOf(Entry entry) throws LDAPException {
        return entry.getRDN().getAttributeValues()[0];
    }

    @Override
    public Optional<TlsMaterial> tls(Listener listener) {
        return Optional.empty();
    }

    /** Recognizes no token, because the cluster issues its own after a login. */
    @Override
    public Identity identify(Credentials credentials) {
        return Identity.anonymous();
    }

    @Override
    public void close() {}
}

package dev.quoin.core.rpc;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.auth.identity.Authentication;
import dev.quoin.core.auth.password.Passwords;
import dev.quoin.core.auth.rules.PasswordVersion;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.auth.state.AuthRows;
import dev.quoin.core.auth.token.TokenException;
import dev.quoin.core.auth.token.Tokens;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.health.ClientType;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.response.CallQueue;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.LimitCodes;
import dev.quoin.core.response.Outcome;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.auth.User;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalAuthenticateRequest;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import java.nio.ByteBuffer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates users. The member that receives a login checks the password. It then proposes the login, without the
 * password, so that all members know the token. If the password changes between these steps, it is checked again.
 */
public final class LoginHandler {
    /**
     * etcd's error message for an attempt to log in as a user who has no password. Unlike the other errors, this error
     * has no specific status code.
     */
    static final String NO_PASSWORD_USER = "auth: authentication failed, password was given for no password user";

    private static final Logger LOG = LoggerFactory.getLogger(LoginHandler.class);
    private static final int MAX_TRIES = 10;

    private final Store store;
    private final LinearizableReads reads;
    private final Authentication authentication;
    private final Tokens tokens;
    private final Passwords passwords;
    private final Proposer proposer;
    private final HeapBudget requests;
    private final LoginQueue checks;
    /** A separate queue, so that a login does not wait behind all others twice. */
    private final CallQueue signatures;

    private final BiPredicate<Call, AuthenticateRequest> external;
    private final RefusalLog refusals = new RefusalLog();
    private final Clock clock;

    /** Creates the login handler. After a read barrier, {@code external} returns true if it takes over a login. */
    public LoginHandler(
            Store store,
            LinearizableReads reads,
            Authentication authentication,
            Tokens tokens,
            Passwords passwords,
            Proposer proposer,
            HeapBudget requests,
            CallQueue.Limits limits,
            BiPredicate<Call, AuthenticateRequest> external) {
        this.external = external;
        this.clock = limits.clock();
        this.checks = new LoginQueue(passwords, limits);
        this.signatures = new CallQueue(limits, passwords.threads(), passwords::offer);
        this.requests = requests;
        this.store = store;
        this.reads = reads;
        this.authentication = authentication;
        this.tokens = tokens;
        this.passwords = passwords;
        this.proposer = proposer;
    }

    /** Returns the login entry that carries an external user's session. It has no user name. */
    public static Proposal sessionEntry(String session) {
        return Proposal.own(
                InternalRaftRequest.AUTHENTICATE_FIELD_NUMBER,
                PrivateFields.text(InternalAuthenticateRequest.newBuilder(), session)
                        .build()
                        .toByteArray());
    }

    void logIn(Call call, ByteBuffer message) {
        AuthenticateRequest request = Decoding.parse(() -> AuthenticateRequest.parseFrom(message));
        Call login = ClientType.isPersistent(call) ? new RepeatableLogin(call) : call;
        try {
            Call charged = ChargedCall.of(login, requests, request.getSerializedSize());
            Attempt attempt = new Attempt(charged, request);
            reads.begin(charged, () -> {
                if (!external.test(charged, request)) {
                    attempt.check();
                }
            });
        } catch (RequestException e) {
            CallResponses.fail(login, e);
        }
    }

    /** A login of Go's client. Every queue and budget on its way refuses it with an error that the client survives. */
    private final class RepeatableLogin extends ForwardedCall {
        RepeatableLogin(Call call) {
            super(call);
        }

        @Override
        public void close(StatusCode code, String text) {
            if (code == StatusCode.RESOURCE_EXHAUSTED) {
                refusals.ended(call, code, text, clock.nanoTime());
                LimitCodes.fail(call, text);
            } else {
                call.close(code, text);
            }
        }
    }

    private final class Attempt {
        private final Call call;
        private final AuthenticateRequest request;
        private String passwordId = "";
        private int tries;
        private boolean hasSharedWrongPassword;

        Attempt(Call call, AuthenticateRequest request) {
            this.call = call;
            this.request = request;
        }

        void check() {
            tries++;
            if (!tryRememberedPassword()) {
                checks.submit(call, request, this::begin);
            }
        }

        /** Skips the queue, so that other users' wrong passwords do not delay the login. */
        private boolean tryRememberedPassword() {
            User user = tries == 1 && authentication.isOn() && !tokens.isCrowded(request.getName()) ? readUser() : null;
            if (user == null
                    || user.getOptions().getNoPassword()
                    || !passwords.isRemembered(user.getPassword().toByteArray(), request.getPassword())) {
                return false;
            }
            passwordId = PasswordVersion.idOf(user);
            propose(tokens.generateRandomPart());
            return true;
        }

        private @Nullable User readUser() {
            try (StoreView view = store.openView()) {
                return AuthRows.user(view.backend(), request.getName());
            }
        }

        /** Reads the user only now, because a long wait could span a password change. */
        private void begin() {
            if (!authentication.isOn()) {
                throw new RequestException(EtcdError.AUTH_NOT_ENABLED);
            }
            User user = readUser();
            if (user != null && user.getOptions().getNoPassword()) {
                call.fail(StatusCode.UNKNOWN, NO_PASSWORD_USER);
                return;
            }
            passwordId = user == null ? "" : PasswordVersion.idOf(user);
            byte[] hash = user == null ? null : user.getPassword().toByteArray();
            String name = request.getName();
            String password = request.getPassword();
            boolean mayUseCache = !tokens.isCrowded(name);
            if (!mayUseCache || hasSharedWrongPassword || passwords.hasFailed(name, password)) {
                checked(passwords.matches(hash, password, mayUseCache));
            } else {
                passwords.matchOrShare(name, hash, password, this::checked, this::shared);
            }
        }

        /** Adopts the result of an equal login's check. A wrong password waits for a check of its own. */
        private void shared(boolean matches) {
            try {
                if (matches) {
                    checked(true);
                } else {
                    hasSharedWrongPassword = true;
                    checks.submit(call, request, this::begin);
                }
            } catch (RuntimeException e) {
                CallResponses.fail(call, e);
            }
        }

        private void checked(boolean matches) {
            passwords.recordLogin(request.getName(), request.getPassword(), !matches);
            if (!matches) {
                LOG.atWarn()
                        .addKeyValue("user", request.getName())
                        .addKeyValue("client", call.remoteAddress())
                        .log("login failed: unknown user or wrong password");
                CallResponses.fail(call, EtcdError.AUTH_FAILED);
                return;
            }
            propose(tokens.generateRandomPart());
        }

        private void propose(String randomPart) {
            byte[] login = InternalAuthenticateRequest.newBuilder()
                    .setName(request.getName())
                    .setSimpleToken(randomPart)
                    .build()
                    .toByteArray();
            proposer.propose(
                    Proposal.of(
                            Caller.ANONYMOUS, InternalRaftRequest.AUTHENTICATE_FIELD_NUMBER, ByteBuffer.wrap(login)),
                    this::applied);
        }

        private void applied(Outcome outcome) {
            byte[] response = outcome.response();
            Rules now = authentication.rules();
            PasswordVersion password = now.password(request.getName());
            if (response == null) {
                CallResponses.send(call, outcome);
            } else if (now.enabled() && password != null && password.id().equals(passwordId)) {
                finish(outcome, decoded(response), now.revision());
            } else if (tries < MAX_TRIES) {
                call.loop().execute(this::check);
            } else {
                CallResponses.fail(call, EtcdError.AUTH_OLD_REVISION);
            }
        }

        private static AuthenticateResponse decoded(byte[] response) {
            try {
                return AuthenticateResponse.parseFrom(response);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("a response of this member cannot be decoded", e);
            }
        }

        private void finish(Outcome outcome, AuthenticateResponse response, long revision) {
            if (!response.getToken().isEmpty()) {
                CallResponses.send(call, outcome);
            } else {
                signatures.submit(call, 0, () -> sign(response, revision));
            }
        }

        private void sign(AuthenticateResponse response, long revision) {
            try {
                String token = tokens.sign(request.getName(), revision, passwordId);
                CallResponses.send(call, response.toBuilder().setToken(token).build());
            } catch (TokenException e) {
                call.fail(StatusCode.UNKNOWN, String.valueOf(e.getMessage()));
            }
        }
    }
}

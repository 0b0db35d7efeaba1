package dev.quoin.tests.torture.traffic;

import com.google.protobuf.Message;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Users with passwords. Each session creates a user with its own role, uses the user's token on every member, and then
 * revokes the access. No name is reused and no grant is retried, so a delayed request cannot undo a revocation.
 * Thread-safe.
 */
final class Users {
    private static final String PREFIX = "user/";
    private static final String FIRST_PASSWORD = "first";
    private static final String SECOND_PASSWORD = "second";
    private static final int KEYS = 10;
    private static final int RETAINED_USERS = 50;
    private static final Duration PAUSE = Duration.ofSeconds(20);

    /** Long enough for a fault to begin between a login and its revocation, which the victim then misses. */
    private static final int MAX_LIFETIME_MILLIS = 6000;

    /** A short deadline, so that a paused member does not delay a revocation until the pause has ended. */
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final Journal journal;
    private final TokenChecker checker;
    private final Queue<String> names = new ConcurrentLinkedQueue<>();
    private final Queue<Revoked> revoked = new ConcurrentLinkedQueue<>();

    private volatile long pausedUntil;

    private record Revoked(String user, String token, EtcdMethods cause) {}

    /** A process that was running before a login, with a lower bound of the snapshots that it had received by then. */
    private record Target(Member member, Incarnation process, long snapshots) {}

    Users(Cluster cluster, Journal journal) {
        this.cluster = cluster;
        this.journal = journal;
        this.checker = new TokenChecker(journal);
    }

    /**
     * Starts no new user for a while. As in etcd, each change of a user or role fails the writes in flight, so constant
     * changes starve the clients of a slow cluster.
     */
    void pause() {
        pausedUntil = journal.now() + PAUSE.toNanos();
    }

    /** Forgets the revoked tokens. A restored member would wait for the log index in each of them. */
    void forgetTokens() {
        revoked.clear();
    }

    /** Runs the life of one user. */
    void use(Session session) {
        if (journal.now() < pausedUntil) {
            return;
        }
        String user = "user" + Requests.nextId();
        try {
            create(session, user);
            String token = loginAndWrite(session, user, FIRST_PASSWORD);
            session.journal.sleep(Duration.ofMillis(session.random.nextInt(MAX_LIFETIME_MILLIS)));
            revoke(session, user, token);
        } finally {
            names.add(user);
            deleteOldest(session);
        }
    }

    /**
     * Tries to write with each recently revoked token until it is refused. A member that has just recovered may have
     * missed its revocation.
     */
    void tryRevokedTokens(Session session, Member member) {
        if (!revoked.isEmpty()) {
            var _ = countSnapshots(member, session.process());
        }
        for (Revoked access : List.copyOf(revoked)) {
            while (!refuses(session, session.process(), access)) {
                session.journal.sleep(Session.RETRY_INTERVAL);
            }
        }
    }

    private static void create(Session session, String user) {
        Incarnation process = session.process();
        Permission.Builder permission =
                Permission.newBuilder().setPermType(Permission.Type.READWRITE).setKey(Requests.bytes(key(user)));
        session.call(
                process,
                EtcdMethods.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName(user).build(),
                Message.class);
        session.call(
                process,
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(user)
                        .setPerm(permission)
                        .build(),
                Message.class);
        session.call(
                process,
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName(user)
                        .setPassword(FIRST_PASSWORD)
                        .build(),
                Message.class);
        session.call(
                process,
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(user)
                        .build(),
                Message.class);
    }

    /** Logs in on one member, and at once writes on all of them. Returns the token. */
    private String loginAndWrite(Session session, String user, String password) {
        List<Target> targets = new ArrayList<>();
        for (Member member : cluster.machines()) {
            member.visibleProcess()
                    .ifPresent(process -> targets.add(
                            new Target(member, process, process.knownSnapshots().get())));
        }
        Collections.shuffle(targets, session.random);
        String token = login(session, session.process(), user, password);
        for (Target target : targets) {
            long began = session.journal.now();
            try {
                session.as(token)
                        .within(DEADLINE)
                        .put(target.process, Requests.put(key(user), 0).build());
                session.journal.count("fresh tokens accepted", 1);
            } catch (CallFailed e) {
                if (e.is(EtcdError.INVALID_AUTH_TOKEN) && !target.process.isEtcd()) {
                    Duration waited = Duration.ofNanos(session.journal.now() - began);
                    checker.refused(target.process.toString(), user, waited, mayHaveLostTokens(target));
                }
            }
        }
        return token;
    }

    /** Tokens are not part of a snapshot. The count is updated, so a snapshot excuses no later login. */
    private boolean mayHaveLostTokens(Target target) {
        return !countSnapshots(target.member, target.process)
                || target.process.knownSnapshots().get() > target.snapshots
                || !target.member.process().equals(Optional.of(target.process));
    }

    /** Updates the count of a process's snapshots. Returns false if the member does not respond. */
    private boolean countSnapshots(Member member, Incarnation process) {
        try {
            long received = member.receivedSnapshots();
            long known = process.knownSnapshots().getAndAccumulate(received, Math::max);
            journal.count("snapshots before token checks", Math.max(0, received - known));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void revoke(Session session, String user, String token) {
        Revocation revocation = switch (session.random.nextInt(8)) {
            case 0 -> Revocation.ofUser(user);
            case 1 -> Revocation.ofRole(user);
            case 2 -> Revocation.ofGrant(user);
            case 3 -> Revocation.ofPermission(user, key(user));
            default -> Revocation.ofPassword(user, SECOND_PASSWORD);
        };
        boolean sentOnce = session.attempt(() -> revocation.send(session.within(DEADLINE)));
        if (!sentOnce) {
            session.insist(() -> revocation.send(session));
        }
        Revoked access = new Revoked(user, token, revocation.method());
        revoked.add(access);
        if (revoked.size() > RETAINED_USERS) {
            revoked.poll();
        }
        var _ = refuses(session, session.process(), access);
        if (access.cause == EtcdMethods.AUTH_USER_CHANGE_PASSWORD) {
            Incarnation process = session.process();
            var _ = checker.requireRefusal(
                    process.toString(),
                    "the old password of " + user,
                    () -> login(session, process, user, FIRST_PASSWORD, EtcdError.AUTH_FAILED.text()));
            // A change that failed may still take effect, and would then revoke the new token too.
            if (sentOnce) {
                var _ = loginAndWrite(session, user, SECOND_PASSWORD);
            }
        }
    }

    /** The judge does not expect this put, so its revision is a violation even if the response is lost. */
    private boolean refuses(Session session, Incarnation process, Revoked access) {
        String credentials = "a token of " + access.user + " that was revoked by " + access.cause;
        PutRequest put = PutRequest.newBuilder()
                .setKey(Requests.bytes(key(access.user)))
                .setValue(Requests.bytes("written on " + process + " with " + credentials))
                .build();
        boolean refused = checker.requireRefusal(
                process.toString(),
                credentials,
                () -> session.as(access.token)
                        .call(process, EtcdMethods.KV_PUT, put, Message.class, EtcdError.PERMISSION_DENIED.text()));
        session.journal.count("revoked tokens refused", refused ? 1 : 0);
        return refused;
    }

    /** Recent users are kept, because their deletion would hide a token that has survived a password change. */
    private void deleteOldest(Session session) {
        String user = names.size() > RETAINED_USERS ? names.poll() : null;
        if (user != null) {
            session.insist(() -> Revocation.ofUser(user).send(session));
            session.insist(() -> Revocation.ofRole(user).send(session));
        }
    }

    private static String login(
            Session session, Incarnation process, String user, String password, String... expected) {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password)
                .build();
        return session.as(Incarnation.ANONYMOUS)
                .call(process, EtcdMethods.AUTHENTICATE, request, AuthenticateResponse.class, expected)
                .getToken();
    }

    private static String key(String user) {
        return PREFIX + Math.floorMod(user.hashCode(), KEYS);
    }
}

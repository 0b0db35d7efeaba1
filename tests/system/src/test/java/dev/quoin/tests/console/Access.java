package dev.quoin.tests.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The two security configurations that the tests run with. */
enum Access {
    /** No authentication and no TLS. */
    OPEN {
        @Override
        Cluster found(Path directory) {
            return Cluster.start(directory);
        }

        @Override
        void enter(BrowserSession session) {
            // No login is needed.
        }
    },
    /** Password authentication over TLS. */
    GUARDED {
        @Override
        Cluster found(Path directory) {
            return SecureClusters.start(directory);
        }

        @Override
        void enter(BrowserSession session) {
            session.logIn("root", SecureClusters.PASSWORD);
            // Navigating away before the login completes would lose the session.
            session.button("Log out").waitFor();
        }
    };

    abstract Cluster found(Path directory);

    /** Logs in, if the cluster requires it. */
    abstract void enter(BrowserSession session);

    /** Starts three members in a new subdirectory. */
    Cluster start(Path parent) throws IOException {
        return found(Files.createDirectory(parent.resolve(name())));
    }
}

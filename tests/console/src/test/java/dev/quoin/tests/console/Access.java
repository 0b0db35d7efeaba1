package dev.quoin.tests.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The two security configurations that the tests run with. */
enum Access {
    /** No authentication and no TLS. */
    OPEN {
        @Override
        Cluster found(Path folder) {
            return Cluster.start(folder);
        }

        @Override
        void enter(Visit visit) {
            // No login is needed.
        }
    },
    /** Password authentication over TLS. */
    GUARDED {
        @Override
        Cluster found(Path folder) {
            return Guarded.start(folder);
        }

        @Override
        void enter(Visit visit) {
            visit.logIn("root", Guarded.PASSWORD);
            // Navigating away before the login completes would lose the session.
            visit.button("Log out").waitFor();
        }
    };

    abstract Cluster found(Path folder);

    /** Logs in, if the cluster requires it. */
    abstract void enter(Visit visit);

    /** Starts three members in a new subdirectory. */
    Cluster start(Path parent) throws IOException {
        return found(Files.createDirectory(parent.resolve(name())));
    }
}

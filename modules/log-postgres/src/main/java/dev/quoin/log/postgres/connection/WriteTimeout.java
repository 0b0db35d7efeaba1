package dev.quoin.log.postgres.connection;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Limits the time to send a large statement. The driver's timeout covers only reads, so a write to a host that drops
 * packets would block until TCP gives up, which takes about 15 minutes on Linux.
 */
public final class WriteTimeout {
    /** A statement up to this size fits into the socket's send buffer, so sending it does not block. */
    private static final long BUFFERED_BYTES = 16 << 10;

    private WriteTimeout() {}

    /**
     * Executes a statement. After a failure, the caller must drop the connection.
     *
     * @param bytes the size of the statement's parameters
     */
    public static void execute(PreparedStatement statement, long bytes, Duration timeout) throws SQLException {
        if (bytes <= BUFFERED_BYTES) {
            try {
                statement.execute();
            } catch (IllegalStateException e) {
                // The driver throws this if a proxy has replaced a response with an error, but forwards the later ones.
                throw new SQLException("the responses do not match the statements", e);
            }
            return;
        }
        FutureTask<Boolean> execution = new FutureTask<>(statement::execute);
        Thread sender = Thread.ofVirtual().name("log-send").start(execution);
        try {
            if (!sender.join(timeout)) {
                // Interrupting a virtual thread closes its socket. Closing a TLS socket would wait for the write.
                sender.interrupt();
                sender.join();
                throw new SQLTimeoutException("no response to an append of " + bytes + " bytes");
            }
            execution.get();
        } catch (InterruptedException e) {
            sender.interrupt();
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted during an append", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getCause());
        }
    }
}

/**
 * A shared log in one PostgreSQL table, with one row per record and the position as its only index.
 *
 * <p><b>Positions.</b> An appender takes a lock, reads the last position and inserts rows after it. It commits
 * asynchronously, so the lock is held only for the insert and not until the rows are durable. Members therefore do not
 * wait for each other's commits, and each member batches its queued records. Keeping the last position in a counter row
 * would avoid the lock. However, each append would then leave a dead version of that row, and later appends would have
 * to skip those versions while any old transaction is open.
 *
 * <p><b>Durability.</b> Asynchronously committed rows are visible before they are durable. A record is therefore
 * acknowledged or returned to a reader only after a second transaction has committed. That transaction writes no rows,
 * and waits for the disk and the synchronous standbys. This makes all earlier commits durable too, including any commit
 * whose own wait was interrupted by a crash or an administrator. The database shows the rows of such a commit even
 * though they may not be replicated.
 *
 * <p><b>Announcements.</b> An appender notifies all readers of the position that it has confirmed as durable, and they
 * read up to that position. A reader confirms durability itself only after connecting or after a period without
 * notifications.
 *
 * <p><b>Start of the log.</b> An empty record marks the start: the log begins at the next position. The table is
 * created with such a marker, and trimming leaves one. The last position is thus preserved even if all records are
 * trimmed, and a table without rows must have been emptied externally.
 */
@NullMarked
package dev.quoin.log.postgres;

import org.jspecify.annotations.NullMarked;

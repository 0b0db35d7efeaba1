/**
 * A shared log in one PostgreSQL table, with one row per record and the position as its only index.
 *
 * <p><b>Positions.</b> An appender takes a lock, reads the last position and inserts rows after it. It commits
 * asynchronously, so the lock is held only for the insert and not until the rows are durable. Members therefore do not
 * wait for each other's commits, and each batches its queued records. A counter row would need no lock, but each append
 * would leave a dead row version, which later appends must skip while any old transaction is open.
 *
 * <p><b>Durability.</b> Asynchronously committed rows are visible before they are durable. No record is therefore
 * acknowledged or returned to a reader until a second transaction has committed. That transaction writes no rows and
 * waits for the disk and the synchronous standbys, which makes all earlier commits equally durable. This also covers
 * rows whose wait was interrupted by a crash or an administrator, which the database shows as if they were replicated.
 *
 * <p><b>Announcements.</b> An appender notifies all readers of the position that it has confirmed, and they read up to
 * it. A reader confirms durability itself only after connecting or after a period without notifications.
 *
 * <p><b>Start of the log.</b> An empty record marks that the log begins after it. The table is created with one, and
 * trimming leaves one. The last position thus outlives all records, and a table without rows must have been emptied
 * externally.
 */
@NullMarked
package dev.quoin.log.postgres;

import org.jspecify.annotations.NullMarked;

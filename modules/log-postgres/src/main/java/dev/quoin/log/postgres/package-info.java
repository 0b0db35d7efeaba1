/**
 * A log in one table of PostgreSQL, which has a row for each record and the positions as its only index.
 *
 * <p><b>Positions.</b> Who appends takes a lock, looks up the last position and adds rows behind it. The lock lasts for
 * the insert alone and not until the rows are durable: they are committed without waiting for disks and standbys. So
 * members do not wait for each other's commits, and each of them puts together all that waits. A counter in a row of
 * its own would need no lock, but leaves a dead version of that row with each append, which all later ones have to step
 * over as long as any old transaction in the database is open.
 *
 * <p><b>Durability.</b> Rows that are committed like this can be seen before they are safe. So nothing is acknowledged
 * or shown to a reader before a second transaction has ended, which holds no rows and waits for the disk and the
 * synchronous standbys: what was committed before it is then as safe as itself. That also covers rows whose wait was
 * cut short by a crash or an administrator, which the database shows as if they were replicated.
 *
 * <p><b>Announcements.</b> An appender tells all readers by a notification how far it has confirmed, and they read up
 * to there. A reader confirms by itself only after it has connected, or has heard nothing for a while.
 *
 * <p><b>The beginning.</b> An empty record says that the log begins behind it. The table has one from its creation on,
 * and trimming leaves one, so the last position outlives all records, and a table without rows is one that was emptied.
 */
@NullMarked
package dev.quoin.log.postgres;

import org.jspecify.annotations.NullMarked;

package com.example.sqlite;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Manages the read connections, each of which is pinned to a snapshot. All views of a snapshot share that snapshot's
 * connections. After the last of those views closes, the connections are reused for a later snapshot.
 */
final class Moments implements AutoCloseable {
    private final Database database;
    private final int readers;
    private final Deque<Reader> idle = new ArrayDeque<>();
    private Moment now;
    private int opened;

    Moments(Database database, int readers) {
        this.database = database;
        this.readers = readers;
    }

    /** Publishes the latest state to views that are opened from now on. Calls must not overlap. */
    void show() throws SQLException {
        List<Reader> fresh = new ArrayList<>();
        for (int i = 0; i < readers; i++) {
            Reader reader = takeIdle();
            fresh.add((reader == null ? new Reader(database.file(), database.connect()) : reader).pin());
        }
        synchronized (this) {
            Moment before = now;
            now = new Moment(fresh);
            if (before != null) {
                release(before);
            }
        }
    }

    private synchronized Reader takeIdle() {
        return idle.poll();
    }

    /** Returns the applied index of the latest snapshot. */
    synchronized long index() {
        return now.reader(0).index();
    }

    synchronized SqliteView open() {
        now.views++;
        return new SqliteView(this, database.file(), now, now.reader(opened++));
    }

    synchronized void closed(Moment moment) {
        moment.views--;
        release(moment);
    }

    private void release(Moment moment) {
        if (moment.views > 0 || moment == now) {
            return;
        }
        try {
            for (Reader reader : moment.readers) {
                reader.unpin();
                idle.add(reader);
            }
        } catch (SQLException e) {
            throw Sql.failure(database.file(), e);
        }
    }

    /** Closes all connections. All views must already be closed. */
    @Override
    public synchronized void close() throws SQLException {
        if (now != null) {
            idle.addAll(now.readers);
            now = null;
        }
        for (Reader reader : idle) {
            reader.close();
        }
        idle.clear();
    }
}

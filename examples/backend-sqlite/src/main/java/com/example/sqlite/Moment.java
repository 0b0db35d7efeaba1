package com.example.sqlite;

import java.util.List;

/** A snapshot of the database between two transactions. All views of that snapshot share its readers. */
final class Moment {
    final List<Reader> readers;
    /** The number of open views, guarded by the monitor of {@link Moments}. */
    int views;

    Moment(List<Reader> readers) {
        this.readers = readers;
    }

    Reader reader(int number) {
        return readers.get(Math.floorMod(number, readers.size()));
    }
}

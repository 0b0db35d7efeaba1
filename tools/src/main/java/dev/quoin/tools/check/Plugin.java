package dev.quoin.tools.check;

import java.util.List;

/** A provider, as {@code quoin plugins --json} describes it. */
record Plugin(String kind, String name, String where, List<Setting> settings) {
    record Setting(String name) {}

    boolean hasFlag(String flag) {
        return settings.contains(new Setting(flag));
    }
}

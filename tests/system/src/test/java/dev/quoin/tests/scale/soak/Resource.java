package dev.quoin.tests.scale.soak;

/** A resource that a member could leak. */
enum Resource {
    HEAP("live_heap_mib", "Live heap (MiB)", 2, true),
    RESIDENT("resident_mib", "Resident memory (MiB)", 16, true),
    /** RocksDB's compaction cycle varies this by about 60, which would hide a slow leak of other descriptors. */
    DATA_FILES("data_file_descriptors", "File descriptors: data files", 24, true),
    OTHER_DESCRIPTORS("other_descriptors", "File descriptors: sockets, deleted files and others", 12, false),
    THREADS("threads", "Threads", 6, false),
    DISK("disk_mib", "Data directory (MiB)", 16, true);

    final String column;
    final String title;
    /** The absolute growth that counts as noise, in the resource's unit. */
    final double noise;
    /** True if the resource holds caches, compiled code or stored data, which take minutes to reach their limits. */
    final boolean fillsSlowly;

    Resource(String column, String title, double noise, boolean fillsSlowly) {
        this.column = column;
        this.title = title;
        this.noise = noise;
        this.fillsSlowly = fillsSlowly;
    }
}

/** Keeps backups in one directory without subdirectories. */
module com.example.flat {
    requires dev.quoin.api;

    provides dev.quoin.api.archive.ArchiveProvider with
            com.example.flat.FlatProvider;
}

/** A backup archive in a directory. A plugin module: it provides a service and exports nothing. */
module dev.quoin.archive.directory {
    requires static org.jspecify;
    requires dev.quoin.api;

    provides dev.quoin.api.archive.ArchiveProvider with
            dev.quoin.archive.directory.DirectoryArchiveProvider;
}

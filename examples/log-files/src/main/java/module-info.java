/** Keeps a shared log in a directory, with one file for each record. */
module com.example.files {
    requires dev.quoin.api;

    provides dev.quoin.api.log.SharedLogProvider with
            com.example.files.FilesProvider;
}

/** A shared log in a directory that all members can access. This plugin provides a service and exports no packages. */
module dev.quoin.log.folder {
    requires static org.jspecify;
    requires dev.quoin.api;

    provides dev.quoin.api.log.SharedLogProvider with
            dev.quoin.log.folder.FolderLogProvider;
}

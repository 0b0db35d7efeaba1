package dev.quoin.server.data;

import dev.quoin.api.config.ConfigException;
import dev.quoin.cli.text.GoQuote;
import dev.quoin.cli.text.Raw;
import dev.quoin.core.etcdformat.EtcdDirectory;
import dev.quoin.etcd.files.wal.V2Keys;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Opens the source of an import, with the checks that the tool and the startup share. */
public final class EtcdSource {
    private EtcdSource() {}

    /**
     * Opens the directories of a stopped etcd member.
     *
     * @param v2Advice tells the operator how to accept the loss of v2 keys, or null if the loss is accepted
     * @throws IOException if etcd is running, or a file is invalid
     * @throws ConfigException if v2 keys would be lost
     */
    public static EtcdDirectory open(Path dataDir, Path wal, @Nullable String v2Advice) throws IOException {
        EtcdDirectory etcd = EtcdDirectory.open(dataDir, wal);
        try {
            if (v2Advice != null) {
                V2Keys.findAny(wal, dataDir.resolve("member").resolve("snap")).ifPresent(key -> {
                    throw new ConfigException(
                            dataDir + " has keys of the v2 API, such as " + Raw.text(GoQuote.quote(Raw.ofText(key)))
                                    + ", which cannot be imported: copy them to the v3 API if you need them, then "
                                    + v2Advice);
                });
            }
            return etcd;
        } catch (IOException | RuntimeException e) {
            etcd.close();
            throw e;
        }
    }
}

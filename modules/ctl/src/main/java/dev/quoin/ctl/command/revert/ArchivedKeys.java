package dev.quoin.ctl.command.revert;

import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.RangeResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The keys under a prefix at a point in the backup archive, from {@code quoinutl backup get}. */
final class ArchivedKeys {
    private final ArchiveTool tool;
    private Iterator<KeyValue> page = Collections.emptyIterator();
    private boolean more = true;

    ArchivedKeys(ArchiveTool tool) {
        this.tool = tool;
    }

    /** Returns the next key, or null after the last. Output that ends early is an error: keys would look deleted. */
    @Nullable
    KeyValue next() throws IOException {
        while (!page.hasNext() && more) {
            RangeResponse response = RangeResponse.parseDelimitedFrom(tool.output());
            more = response != null && response.getMore();
            if (response == null || !more && !tool.succeeds()) {
                throw new IOException("cannot read the backup archive; nothing was changed");
            }
            tool.requireCluster(response.getHeader().getClusterId());
            page = response.getKvsList().iterator();
        }
        return page.hasNext() ? page.next() : null;
    }
}

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;

/** Sends requests through jetcd to the endpoints in its arguments. {@code driver_pipe.go} describes the protocol. */
final class JetcdDriver {
    private JetcdDriver() {}

    public static void main(String[] endpoints) throws SSLException {
        try (Client client = Clients.builder(endpoints).build()) {
            KV kv = client.getKVClient();
            for (String line = IO.readln(); line != null; line = IO.readln()) {
                String[] words = line.split(" ");
                ByteSequence key = ByteSequence.from(words[2], UTF_8);
                CompletableFuture<?> response = words[1].equals("write") ? write(kv, key) : kv.get(key);
                response.whenComplete((_, error) -> {
                    String text = error == null ? "ok" : error.toString();
                    IO.println(words[0] + " " + text.replace('\n', ' '));
                });
            }
        }
    }

    private static CompletableFuture<?> write(KV kv, ByteSequence key) {
        return kv.txn()
                .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(0)))
                .Then(Op.put(key, ByteSequence.from("first", UTF_8), PutOption.DEFAULT))
                .Else(Op.put(key, ByteSequence.from("again", UTF_8), PutOption.DEFAULT))
                .commit();
    }
}

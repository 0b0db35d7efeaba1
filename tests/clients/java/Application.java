import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchResponse;
import io.grpc.netty.GrpcSslContexts;
import java.io.File;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Runs the commands of {@code ../README.md} with jetcd. */
record Application(Client client, Map<String, ByteSequence> locks) {
    static void main(String[] arguments) throws Exception {
        Client client = Client.builder()
                .endpoints("https://" + arguments[0])
                .authority(arguments[0])
                .sslContext(GrpcSslContexts.forClient().trustManager(new File(arguments[1])).build())
                .user(bytes(arguments[2]))
                .password(bytes(arguments[3]))
                .build();
        Application application = new Application(client, new ConcurrentHashMap<>());
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            String[] words = line.split(" ");
            Thread.ofVirtual().start(() -> {
                try {
                    application.run(words[0], words[1]);
                } catch (Exception e) {
                    IO.println("failed " + words[0] + ": " + e);
                }
            });
        }
        System.exit(0);
    }

    private void run(String command, String name) throws Exception {
        switch (command) {
            case "watch" -> watch(name);
            case "get" -> {
                client.getKVClient().get(bytes(name)).get();
                IO.println("got " + name);
            }
            case "lock" -> {
                long lease = client.getLeaseClient().grant(600).get().getID();
                locks.put(name, client.getLockClient().lock(bytes(name), lease).get().getKey());
                IO.println("locked " + name);
            }
            case "unlock" -> {
                client.getLockClient().unlock(locks.remove(name)).get();
                IO.println("unlocked " + name);
            }
            default -> throw new IllegalArgumentException("unknown command");
        }
    }

    /** Relies on jetcd to resume the watch after an error. */
    private void watch(String key) {
        WatchOption option = WatchOption.builder().withCreateNotify(true).build();
        Watch.Listener listener = Watch.listener(
                response -> print(key, response), error -> System.err.println("watch " + key + ": " + error));
        client.getWatchClient().watch(bytes(key), option, listener);
    }

    private static void print(String key, WatchResponse response) {
        if (response.isCreatedNotify()) {
            IO.println("watching " + key);
        }
        response.getEvents().forEach(event -> IO.println("event " + key + " " + event.getKeyValue().getValue()));
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}

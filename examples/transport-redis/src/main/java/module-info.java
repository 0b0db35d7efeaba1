/** A client transport that translates Redis commands into calls of the etcd API. */
module com.example.redis {
    requires dev.quoin.api;
    requires dev.quoin.protocol;

    provides dev.quoin.api.transport.ClientTransportProvider with
            com.example.redis.RedisProvider;
}

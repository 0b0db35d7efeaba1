/** A shared log in a Kafka topic. A plugin module: it provides a service and exports nothing. */
module dev.quoin.log.kafka {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires java.logging;
    requires kafka.clients;

    provides dev.quoin.api.log.SharedLogProvider with
            dev.quoin.log.kafka.KafkaLogProvider;
}

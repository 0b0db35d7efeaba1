/** A shared log in a Kafka topic. A plugin module: it provides a service and exports nothing. */
module dev.quoin.log.kafka {
    requires static com.google.errorprone.annotations;
    requires static org.jspecify;
    requires dev.quoin.api;
    requires kafka.clients;
    requires org.slf4j;
    // The Kafka client has no module descriptor, so the following lines require the JDK modules that the client needs,
    // including those for Kerberos.
    requires java.management;
    requires java.naming;
    requires java.security.jgss;
    requires java.security.sasl;
    requires jdk.security.auth;
    requires jdk.security.jgss;

    provides dev.quoin.api.log.SharedLogProvider with
            dev.quoin.log.kafka.KafkaLogProvider;
}

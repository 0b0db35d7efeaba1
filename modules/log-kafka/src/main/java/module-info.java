/** A shared log in a Kafka topic. A plugin module: it provides a service and exports nothing. */
module dev.quoin.log.kafka {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires kafka.clients;
    requires org.slf4j;
    // Kafka's client has no descriptor, so these name the JDK modules that it needs, including those for Kerberos.
    requires java.management;
    requires java.naming;
    requires java.security.jgss;
    requires java.security.sasl;
    requires jdk.security.auth;
    requires jdk.security.jgss;

    provides dev.quoin.api.log.SharedLogProvider with
            dev.quoin.log.kafka.KafkaLogProvider;
}

package dev.quoin.tests.robustness.matrix;

/** A way to reach a member. */
enum Transport {
    GRPC("grpc,http,v2"),
    JSON("grpc,http,v2"),
    V2("grpc,http,v2"),
    GRPC_JAVA("grpcjava,http");

    /** The value of {@code --transport}. */
    final String flag;

    Transport(String flag) {
        this.flag = flag;
    }
}

// Configures etcd3 from the environment variables that users.go sets.
const { readFileSync } = require('node:fs');
const { Etcd3 } = require('etcd3');

const { DRIVER_CA: ca, DRIVER_CERTIFICATE: certificate, DRIVER_USER: username, DRIVER_PASSWORD: password } = process.env;

exports.connect = (hosts, timeout, grpcOptions = {}) =>
  new Etcd3({
    hosts,
    defaultCallOptions: (call) => (call.isStream ? {} : { deadline: Date.now() + timeout }),
    ...(username && { auth: { username, password } }),
    ...(certificate && {
      credentials: {
        rootCertificate: readFileSync(ca),
        certChain: readFileSync(`${certificate}.crt`),
        privateKey: readFileSync(`${certificate}.key`),
      },
      // Node.js does not accept an IP address as a TLS server name.
      grpcOptions: { ...grpcOptions, 'grpc.ssl_target_name_override': 'etcd' },
    }),
  });

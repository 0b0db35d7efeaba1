// Sends requests through etcd3 to the endpoints in its arguments. driver_pipe.go describes the protocol.
const readline = require('node:readline');
const { connect } = require('./etcd3-client');

const client = connect(process.argv.slice(2), 10_000);

const requests = {
  read: (key) => client.get(key).string(),
  write: (key) =>
    client.if(key, 'Mod', '==', 0).then(client.put(key).value('first')).else(client.put(key).value('again')).commit(),
};

readline
  .createInterface({ input: process.stdin })
  .on('line', (line) => {
    const [id, verb, key] = line.split(' ');
    requests[verb](key).then(
      () => console.log(id, 'ok'),
      (error) => console.log(id, String(error).replaceAll('\n', ' ')),
    );
  })
  .on('close', () => client.close());

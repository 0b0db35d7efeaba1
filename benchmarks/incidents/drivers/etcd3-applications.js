// Runs a cache and a lock on etcd3. app_libraries.go describes the arguments and the output.
const { setTimeout: sleep } = require('node:timers/promises');
const { EtcdLockFailedError } = require('etcd3');
const { connect } = require('./etcd3-client');

const feed = '/feed/key';

// Each attempt has its own client, because a client creates no more watches after a member has rejected one.
async function cache(newClient, print) {
  const client = newClient();
  try {
    const list = await client.get(feed).exec();
    print('listed', list.kvs[0].version);
    const watcher = client.watch().key(feed).startRevision(String(Number(list.header.revision) + 1)).watcher();
    watcher.on('put', (kv) => print('updated', kv.version));
    print('error', await new Promise((end) => watcher.on('error', end).on('disconnected', end)));
    watcher.removeAllListeners('put').cancel().catch(console.error);
  } finally {
    client.close();
  }
}

// The library's lock has no queue. A short hold and a random pause give every contender its turn.
async function lock(client, print) {
  await sleep(Math.random() * 1000);
  try {
    await client.lock('/etcd3-lock').ttl(10).do(() => sleep(50).then(() => print('locked', '-')));
  } catch (error) {
    if (!(error instanceof EtcdLockFailedError)) throw error;
  }
}

async function repeat(attempt, layout, argument) {
  const print = (event, detail) => console.log(attempt.name, layout, event, String(detail).replaceAll('\n', ' '));
  for (;;) {
    await attempt(argument, print).catch((error) => print('error', error));
    await sleep(1000);
  }
}

// The library leaves the failures of some background calls unhandled, which would end the process.
process.on('unhandledRejection', (error) => console.error(error));

for (const argument of process.argv.slice(2)) {
  const [layout, hosts] = argument.split('=');
  const newClient = () => connect(hosts.split(','), 5000, {
    'grpc.keepalive_time_ms': 10_000,
    'grpc.keepalive_timeout_ms': 3000,
    'grpc.max_reconnect_backoff_ms': 3000,
    'grpc.use_local_subchannel_pool': 1,
  });
  repeat(cache, layout, newClient);
  repeat(lock, layout, newClient());
}

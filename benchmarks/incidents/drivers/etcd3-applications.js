// Runs a cache and a lock on etcd3. app_libraries.go describes the arguments and the output.
const { setTimeout: sleep } = require('node:timers/promises');
const { EtcdLockFailedError } = require('etcd3');
const { connect } = require('./etcd3-client');

const feed = '/feed/key';

// The library resumes a disconnected watch by itself.
async function cache(client, print) {
  const list = await client.get(feed).exec();
  print('listed', list.kvs[0].version);
  const watcher = client.watch().key(feed).startRevision(String(Number(list.header.revision) + 1)).watcher();
  watcher.on('put', (kv) => print('updated', kv.version)).on('disconnected', (error) => print('error', error));
  try {
    await new Promise((_, reject) => watcher.on('error', reject).on('end', () => reject('the watch was closed')));
  } finally {
    watcher.removeAllListeners('put').removeAllListeners('disconnected');
    watcher.cancel().catch(console.error);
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

async function repeat(attempt, layout, client) {
  const print = (event, detail) => console.log(attempt.name, layout, event, String(detail).replaceAll('\n', ' '));
  for (;;) {
    await attempt(client, print).catch((error) => print('error', error));
    await sleep(1000);
  }
}

// The library leaves the failures of some background calls unhandled, which would end the process.
process.on('unhandledRejection', (error) => console.error(error));

for (const argument of process.argv.slice(2)) {
  const [layout, hosts] = argument.split('=');
  const client = connect(hosts.split(','), 5000, {
    'grpc.keepalive_time_ms': 10_000,
    'grpc.keepalive_timeout_ms': 3000,
    'grpc.max_reconnect_backoff_ms': 3000,
    'grpc.use_local_subchannel_pool': 1,
  });
  repeat(cache, layout, client);
  repeat(lock, layout, client);
}

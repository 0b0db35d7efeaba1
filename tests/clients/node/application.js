// Runs the commands of ../README.md with etcd3.
const { readFileSync } = require("node:fs");
const { createInterface } = require("node:readline");
const { Etcd3 } = require("etcd3");

const [endpoint, caFile, username, password] = process.argv.slice(2);
const client = new Etcd3({
  hosts: `https://${endpoint}`,
  credentials: { rootCertificate: readFileSync(caFile) },
  auth: { username, password },
});
const locks = new Map();

const commands = {
  // The library resumes a watch by itself, unless it reports an error.
  async watch(key) {
    client
      .watch()
      .key(key)
      .watcher()
      .on("connected", () => console.log("watching", key))
      .on("put", (kv) => console.log("event", key, kv.value.toString()))
      .on("disconnected", (error) => console.error("watch", key, error.message))
      .on("error", () => setTimeout(() => commands.watch(key), 200));
  },
  async get(key) {
    await client.get(key);
    console.log("got", key);
  },
  async lock(name) {
    locks.set(name, await client.lock(name).ttl(600).acquire());
    console.log("locked", name);
  },
  async unlock(name) {
    await locks.get(name).release();
    console.log("unlocked", name);
  },
};

createInterface({ input: process.stdin })
  .on("line", (line) => {
    const [command, name] = line.split(" ");
    commands[command](name).catch((error) => console.log(`failed ${command}:`, error.message));
  })
  .on("close", () => process.exit(0));

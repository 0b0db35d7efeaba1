"""Holds a lock and watches large responses with OpenStack's etcd3gw, which parses each HTTP chunk as one message.

Argument: comma-separated endpoints. When it prints "kill HOST:PORT", kill that member and send a line to its stdin.
"""

import base64
import queue
import sys
import time

import etcd3gw
from etcd3gw.exceptions import Etcd3Exception
from etcd3gw.watch import Watcher

TIMEOUT = 60
endpoints = sys.argv[1].split(",")
events = queue.Queue()


def connect(endpoint):
    host, port = endpoint.split(":")
    return etcd3gw.client(host=host, port=int(port), timeout=TIMEOUT)


def b64(text):
    return base64.b64encode(text.encode()).decode()


def expect(kind, key, value=None):
    event = events.get(timeout=TIMEOUT)
    assert (event.get("type", "PUT"), event["kv"]["key"].decode()) == (kind, key), key
    assert event["kv"].get("value") == value, key


def write_and_watch(client, value):
    for size in (25_000, 1_000_000, 1):
        client.put("app/large", b"x" * size)
        expect("PUT", "app/large", b"x" * size)
    keys = [f"app/many/{i:03}" for i in range(500)]
    for first in range(0, len(keys), 50):
        puts = [{"request_put": {"key": b64(key), "value": b64(value)}} for key in keys[first : first + 50]]
        client.transaction({"success": puts})
    client.delete_prefix("app/many/")
    for key in keys:
        expect("PUT", key, value.encode())
    for key in keys:
        expect("DELETE", key)


def await_leader(client):
    end = time.monotonic() + TIMEOUT
    while True:
        try:
            return client.get("app/large")
        except Etcd3Exception:
            assert time.monotonic() < end, "no leader"
            time.sleep(0.1)


doomed, survivor, watched = map(connect, endpoints)
watcher = Watcher(watched, "app/", events.put, range_end="app0", prev_kv=True)
try:
    lock = survivor.lock("job", ttl=600)
    assert lock.acquire()
    assert not doomed.lock("job").acquire()
    write_and_watch(doomed, "small")
    print("ok watch", flush=True)

    print("kill", endpoints[0], flush=True)
    sys.stdin.readline()
    await_leader(survivor)
    assert lock.refresh() == 600 and lock.is_acquired()
    write_and_watch(survivor, "large" * 4_000)
    print("ok fail-over", flush=True)

    assert lock.release()
    assert survivor.lock("job").acquire()
    print("ok succession", flush=True)
finally:
    watcher.stop()

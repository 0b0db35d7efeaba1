"""Holds a leader lock through the JSON gateway as Patroni does, using only the Python standard library.

It keeps a lease alive, creates a key if it is absent, watches it, and fails over when a member is lost.

Argument: comma-separated endpoints. When it prints "kill HOST:PORT", kill that member and send a line to its stdin.
"""

import base64
import http.client
import json
import queue
import sys
import threading
import time

PATIENCE = 60


def b64(text):
    return base64.b64encode(text.encode()).decode()


def text(value):
    return base64.b64decode(value).decode()


class Gateway:
    """A persistent connection to one member that fails over to the next member."""

    def __init__(self, endpoints):
        self.endpoints = list(endpoints)
        self.connection = None

    def connect(self):
        if self.connection is None:
            self.connection = http.client.HTTPConnection(self.endpoints[0], timeout=5)
        return self.connection

    def next_member(self):
        if self.connection:
            self.connection.close()
        self.connection = None
        self.endpoints.append(self.endpoints.pop(0))

    def call(self, path, request):
        end = time.monotonic() + PATIENCE
        while True:
            try:
                connection = self.connect()
                connection.request("POST", "/v3" + path, json.dumps(request))
                response = connection.getresponse()
                answer = json.loads(response.read())
                if response.status < 500:
                    return answer
            except (OSError, http.client.HTTPException):
                pass
            assert time.monotonic() < end, "no member answers " + path
            self.next_member()
            time.sleep(0.05)


def watch(endpoint, key, revision, events):
    """Reads the streaming response line by line and queues the events for a key."""
    connection = http.client.HTTPConnection(endpoint, timeout=PATIENCE)
    request = {"create_request": {"key": b64(key), "start_revision": revision}}
    connection.request("POST", "/v3/watch", json.dumps(request))
    response = connection.getresponse()
    while True:
        line = response.readline()
        if not line:
            return
        for event in json.loads(line)["result"].get("events", []):
            events.put((event.get("type", "PUT"), text(event["kv"].get("value", ""))))


def acquire(gateway, name, lease):
    """Acquires the lock if it is free."""
    key = b64("service/leader")
    answer = gateway.call(
        "/kv/txn",
        {
            "compare": [{"target": "CREATE", "key": key, "create_revision": "0"}],
            "success": [{"request_put": {"key": key, "value": b64(name), "lease": lease}}],
        },
    )
    return answer.get("succeeded", False)


def keep_alive(gateway, lease):
    return int(gateway.call("/lease/keepalive", {"ID": lease})["result"].get("TTL", 0))


endpoints = sys.argv[1].split(",")
gateway = Gateway(endpoints)
members = gateway.call("/cluster/member/list", {})["members"]
assert len(members) == len(endpoints), members

lease = gateway.call("/lease/grant", {"TTL": 10})["ID"]
events = queue.Queue()
revision = str(int(gateway.call("/kv/range", {"key": b64("service/leader")})["header"]["revision"]) + 1)
threading.Thread(target=watch, args=(endpoints[-1], "service/leader", revision, events), daemon=True).start()
assert acquire(gateway, "first", lease)
assert not acquire(gateway, "second", lease)
assert events.get(timeout=PATIENCE) == ("PUT", "first")
print("ok lock", flush=True)

print("kill", gateway.endpoints[0], flush=True)
sys.stdin.readline()
for _ in range(5):
    assert keep_alive(gateway, lease) == 10
assert gateway.endpoints[0] != endpoints[0], "still asks a member that is gone"
held = gateway.call("/kv/range", {"key": b64("service/leader")})["kvs"][0]
assert (text(held["value"]), held["lease"]) == ("first", lease), held
print("ok fail-over", flush=True)

gateway.call("/lease/revoke", {"ID": lease})
assert events.get(timeout=PATIENCE) == ("DELETE", "")
assert keep_alive(gateway, lease) == 0
lease = gateway.call("/lease/grant", {"TTL": 10})["ID"]
assert acquire(gateway, "second", lease)
assert events.get(timeout=PATIENCE) == ("PUT", "second")
print("ok succession", flush=True)

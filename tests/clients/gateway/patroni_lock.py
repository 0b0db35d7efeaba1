"""Two Patroni nodes, without PostgreSQL, compete for the leader lock using Patroni's own client.

Argument: comma-separated endpoints. When it prints "kill HOST:PORT", kill that member and send a line to its stdin.
"""

import json
import logging
import sys
import time

from patroni.dcs import get_dcs
from patroni.version import __version__

PATIENCE = 60
logging.basicConfig(level=logging.WARNING)


def say(line):
    # Use a single write, because Patroni's threads log concurrently.
    sys.stdout.write(line + "\n")
    sys.stdout.flush()


def node(name):
    etcd3 = {"hosts": sys.argv[1], "protocol": "http"}
    settings = {"scope": "demo", "namespace": "/service/", "name": name, "ttl": 20, "loop_wait": 1, "retry_timeout": 10}
    return get_dcs({**settings, "etcd3": etcd3})


def until(what, condition):
    end = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < end, what
        time.sleep(0.1)


def share_large_config(rules):
    config = {"ttl": 20, "postgresql": {"pg_hba": [f"host all user{i} samenet md5" for i in range(rules)]}}
    assert a.set_config_value(json.dumps(config))
    until("b sees the large configuration by its watch", lambda: b.get_cluster().config.data == config)


a, b = node("a"), node("b")
assert a.initialize(create_new=True, sysid="7000000000000000001")
assert not b.initialize(create_new=True, sysid="7000000000000000002")
assert a.set_config_value('{"ttl":20}')
assert a.touch_member({"conn_url": "postgres://a", "state": "running"})
assert b.touch_member({"conn_url": "postgres://b", "state": "running"})
assert a.attempt_to_acquire_leader()
assert not b.attempt_to_acquire_leader()
until("b sees the leader by its watch", lambda: b.get_cluster().leader and b.get_cluster().leader.name == "a")
assert sorted(member.name for member in b.get_cluster().members) == ["a", "b"]
assert a.update_leader(a.get_cluster(), 42)
until("b sees the position", lambda: b.get_cluster().status.last_lsn == 42)
share_large_config(1_000)
say("ok leader, Patroni " + __version__)

say("kill " + a._client._base_uri.removeprefix("http://"))
sys.stdin.readline()
for _ in range(3):
    assert a.update_leader(a.get_cluster(), 43)
until("b sees the position after the loss", lambda: b.get_cluster().status.last_lsn == 43)
assert not b.attempt_to_acquire_leader()
share_large_config(10_000)
say("ok fail-over")

assert a.delete_leader(a.get_cluster().leader)
until("b sees that nobody leads", lambda: b.get_cluster().leader is None)
assert b.attempt_to_acquire_leader()
assert b.set_failover_value("") is not None
until("a sees its successor", lambda: a.get_cluster().leader and a.get_cluster().leader.name == "b")
assert not a.attempt_to_acquire_leader()
say("ok succession")

"""Runs the commands of ../README.md with etcd-sdk-python."""

import sys
import threading
import time

import pyetcd

endpoint, ca_file, user, password = sys.argv[1:]
host, port = endpoint.split(":")
client = pyetcd.client(host, int(port), ca_cert=ca_file, user=user, password=password)
locks = {}
output = threading.Lock()


def say(*words):
    with output:
        print(*words, flush=True)


def watch(key):
    """The library resumes no watch, so its applications open a new one after each error."""
    revision = None
    while True:
        try:
            events, _ = client.watch(key, start_revision=revision)
            say("watching", key)
            for event in events:
                revision = event.mod_revision + 1
                say("event", key, event.value.decode())
        except Exception as error:
            print("watch", key, repr(error), file=sys.stderr)
        time.sleep(0.2)


def get(key):
    client.get(key)
    say("got", key)


def lock(name):
    locks[name] = client.lock(name, ttl=600)
    if locks[name].acquire():
        say("locked", name)


def unlock(name):
    if locks.pop(name).release():
        say("unlocked", name)


def run(command, name):
    try:
        {"watch": watch, "get": get, "lock": lock, "unlock": unlock}[command](name)
    except Exception as error:
        say(f"failed {command}:", " ".join(str(error).split()))


for line in sys.stdin:
    threading.Thread(target=run, args=line.split(), daemon=True).start()

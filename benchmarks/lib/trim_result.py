#!/usr/bin/env python3
"""Usage: trim_result.py FILE... Rewrites JSON reports without the data that no published figure needs.

Drops the latency curves, the nearly idle threads and the paths in commands, rounds to 5 digits, and writes each
measurement on one line.
"""

import json
import re
import sys
from pathlib import Path

ABSOLUTE_PATH = re.compile(r"(?<![^ =])/[^ ,]+")


def without_paths(command: str | list[str]) -> str | list[str]:
    if isinstance(command, list):
        return [ABSOLUTE_PATH.sub("PATH", word) for word in command]
    return ABSOLUTE_PATH.sub("PATH", command)


def trim(fields):
    for name in fields.keys() & {"command", "arguments", "programs"}:
        fields[name] = without_paths(fields[name])
    if "curve" in fields:
        fields["curve"] = []
    if threads := fields.get("cpuByThread"):
        least = sum(threads.values()) / 200
        fields["cpuByThread"] = {name: cpu for name, cpu in threads.items() if cpu >= least}
    return fields


def text(value, depth=0):
    if isinstance(value, dict) and depth == 0:
        return "{\n" + ",\n".join(f"{json.dumps(key)}: {text(item, 1)}" for key, item in value.items()) + "\n}"
    if isinstance(value, list) and value and depth < 2:
        return "[\n" + ",\n".join(text(item, 2) for item in value) + "\n]"
    return json.dumps(value, ensure_ascii=False)


for path in map(Path, sys.argv[1:]):
    report = json.loads(path.read_bytes(), object_hook=trim, parse_float=lambda number: float(f"{float(number):.5g}"))
    path.write_text(text(report) + "\n", encoding="utf-8")

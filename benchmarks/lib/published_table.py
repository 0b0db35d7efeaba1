#!/usr/bin/env python3
"""Usage: published_table.py DIR. Prints the table of wins and losses from the results of `bench published`.

The labels describe the full form of each run. A figure without a result gets no row. The better figure is bold.
"""

import json
import sys
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

type Json = dict[str, Any]
type Samples = Iterable[tuple[str, float]]
type Figure = Callable[[Json], Samples]
"""Returns pairs of a server and a value from a report. Each server gets the median of its values."""

CPU_PER_WRITE = "CPU per write, all members, µs"


def trial(name: str) -> Figure:
    return lambda report: ((run["server"], run["figures"][name]) for run in report["results"] if name in run["figures"])


def minutes(name: str, first: int, last: int) -> Figure:
    """Returns the mean of some minutes, which unlike their median includes the minute with a compaction."""

    def samples(report: Json) -> Samples:
        for run in report["results"]:
            values = [minute[name] for minute in run.get("minutes", [])[first - 1 : last] if name in minute]
            if len(values) == last - first + 1:
                yield run["server"], sum(values) / len(values)

    return samples


def cheapest_minute(report: Json) -> Samples:
    """Returns the lowest CPU per write. A minute in which writes fail would charge their cost to the few others."""
    for run in report["results"]:
        if values := [minute[CPU_PER_WRITE] for minute in run.get("minutes", []) if CPU_PER_WRITE in minute]:
            yield run["server"], min(values)


def state(name: str, unit: float) -> Figure:
    return lambda report: ((row["server"], row[name] / unit) for row in report["states"] if name in row)


def phase(workload: str, name: str, unit: float = 1) -> Figure:
    return lambda report: ((row["server"], row[name] / unit) for row in report["phases"] if row["workload"] == workload)


def method(case: str, request: str, name: str) -> Figure:
    return lambda report: (
        (server, row[server][name])
        for row in report["rows"]
        if (row["case"], row["request"]) == (case, request)
        for server in ("etcd", "quoin")
    )


def aged(name: str) -> Figure:
    """Returns the last measurement of each server."""
    return lambda report: {row["server"]: row["value"] for row in report["figures"] if row["name"] == name}.items()


def pause(incident: str, application: str) -> Figure:
    """Returns the longest pause in seconds of the clients that can reach the healthy members."""

    def samples(report: Json) -> Samples:
        for run in report["runs"]:
            pauses = [
                client["longestPauseMs"]
                for client in run["applications"]
                if client["application"] == application and client["layout"] in ("all", "balancer")
            ]
            if run["incident"] == incident and pauses:
                yield run["store"], max(pauses) / 1000

    return samples


class Row(NamedTuple):
    run: str
    label: str
    figure: Figure
    more_is_better: bool = False


def sustained(run: str, subject: str) -> Iterator[Row]:
    yield Row(run, f"**{subject}:** updates/s", trial("updates/s"), more_is_better=True)
    yield Row(run, "p99 latency, ms", trial("p99, ms"))
    yield Row(run, "CPU per update, µs", trial("CPU per update, µs"))
    yield Row(run, "Bytes written per update", trial("written per update, B"))
    yield Row(run, "Memory, MiB", trial("resident memory, MiB"))
    yield Row(run, "Disk use, MiB", trial("disk use, MiB"))


ROWS = [
    *sustained("sustained", "1 million keys, one member"),
    *sustained("sustained-three", "1 million keys, three members"),
    *sustained("many-keys", "10 million keys"),
    *sustained("objects", "100,000 objects of 10 KiB"),
    *sustained("lmdb", "1 million keys on LMDB"),
    Row("reads", "**Many readers:** linearizable gets/s", phase("linearizable-get", "requestsPerSecond"), True),
    Row("reads", "Lists of 10,000 keys/s", phase("list", "requestsPerSecond"), True),
    Row("kubernetes", "**5,000 nodes:** failed or unsent requests", trial("failed requests")),
    Row("kubernetes", "CPU per successful write, µs", trial(CPU_PER_WRITE)),
    Row("kubernetes", "CPU per write in the cheapest minute, µs", cheapest_minute),
    Row("kubernetes", "Lease update p99, ms", trial("Lease update p99, ms")),
    Row("kubernetes", "Time to load the objects, s", trial("loading, s")),
    Row("kubernetes", "Memory per member at the end, MiB", trial("resident memory per member, MiB")),
    Row("kubernetes", "Peak memory per member, MiB", trial("peak resident memory per member, MiB")),
    Row("kubernetes", "Disk use per member, MiB", trial("disk use per member, MiB")),
    Row("incompressible", "**1,000 nodes, encrypted values:** CPU per write, µs", trial(CPU_PER_WRITE)),
    Row("incompressible", "`write_bytes` per write, KiB", trial("write_bytes per write, KiB")),
    Row("incompressible", "Disk use per member, MiB", trial("disk use per member, MiB")),
    Row("delays", "**500 nodes, slow disk and network:** Lease update p50, ms", trial("Lease update p50, ms")),
    Row("small", "**100 nodes, 0.25 cores per member:** start, s", trial("start until all members serve, s")),
    Row("small", "Lease update p99 in minute 1, ms", minutes("Lease update p99, ms", 1, 1)),
    Row("small", "Time to load the objects, s", trial("loading, s")),
    Row("small", "CPU per write in minute 1, µs", minutes(CPU_PER_WRITE, 1, 1)),
    Row("small", "CPU per write in minute 3, µs", minutes(CPU_PER_WRITE, 3, 3)),
    Row("small", "Memory per member, MiB", trial("resident memory per member, MiB")),
    Row("memory", "**New member:** p99 of the first 1,000 puts, ms", phase("put", "p99Micros", 1000)),
    Row("memory", "Memory after those puts, MiB", state("residentBytes", 1 << 20)),
    Row("restart", "Restart with 1 million keys, s", state("restartMillis", 1000)),
    Row("methods", "**One client:** put, ms", method("small/grpc/put", "Put", "latencyMillis")),
    Row("methods", "Get, ms", method("small/grpc/get", "Range", "latencyMillis")),
    Row("methods", "List of pods without values, ms", method("large/grpc/list-pods", "Range, key-asc-keys", "latencyMillis")),
    Row("methods", "List of pods sorted by revision, ms", method("large/grpc/list-pods", "Range, mod-asc", "latencyMillis")),
    Row("methods", "`etcdctl get` or `quoinctl get`, ms", method("small/tools/keys", "ctl get", "latencyMillis")),
    Row("aging", "**Old queue:** CPU for a lock request, ms", aged("lock")),
    Row("aging", "CPU for a past list among 200,000 deletions, ms", aged("uncompacted-middle")),
    Row("upkeep", "**Store of 2 GB:** write it, s", trial("write: time, s")),
    Row("upkeep", "List it, s", trial("list: time, s")),
    Row("upkeep", "Hash it, s", trial("hash: time, s")),
    Row("upkeep", "Save a snapshot, s", trial("snapshot: time, s")),
    Row("upkeep", "Restore it, s", trial("restore: time, s")),
    Row("upkeep", "Add a member, s", trial("join: time, s")),
    Row("incidents", "**Longest pause:** watch cache, hung disk, s", pause("follower-hung-disk", "cache")),
    Row("incidents", "Watch cache, isolated leader, s", pause("leader-isolated", "cache")),
    Row("incidents", "Lock, follower with 0.1 cores, s", pause("follower-starved", "mutex")),
]


def number(value: float, digits: int) -> str:
    if value == 0:
        return "0"
    rounded = float(f"{value:.{digits}g}")
    return f"{rounded:,.0f}" if rounded >= 10 ** (digits - 1) else f"{rounded:#.{digits}g}"


def line(row: Row, report: Json) -> str | None:
    samples = list(row.figure(report))
    etcd = [value for server, value in samples if server == "etcd"]
    quoin = [value for server, value in samples if server not in ("etcd", "former")]
    if not etcd or not quoin:
        return None
    medians = [median(etcd), median(quoin)]
    cells = [number(value, 3) for value in medians]
    if cells[0] != cells[1]:
        winner = medians.index(max(medians) if row.more_is_better else min(medians))
        cells[winner] = f"**{cells[winner]}**"
    return f"| {row.label} | {' | '.join(cells)} | {number(medians[1] / medians[0], 2)} |"


def failures(reports: dict[str, Json]) -> Iterator[str]:
    for name, report in reports.items():
        for run in report.get("results", []):
            for error, count in run["errors"].items():
                yield f"- `{name}`, {run['server']}, round {run['round']}: {count:,} times `{error}`"


def main() -> None:
    reports = {path.stem: json.loads(path.read_bytes()) for path in sorted(Path(sys.argv[1]).glob("*.json"))}
    print("| Measurement | etcd | Quoin | Quoin / etcd |\n|---|---:|---:|---:|")
    for row in ROWS:
        if row.run in reports and (text := line(row, reports[row.run])):
            print(text)
    if failed := list(failures(reports)):
        print("\nFailed requests:\n", *failed, sep="\n")


if __name__ == "__main__":
    main()

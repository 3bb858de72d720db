# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the tables of resources/manual/reference/performance.md: applications, the cost of requests, and further parts."""

import argparse
import contextlib
import dataclasses
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path

import application_chart
import applications
import cliffs_of_collections
import cliffs_of_reads
import cliffs_of_storage
import cliffs_of_watchers
import cold_reads
import costs
import etcd_grpc
import far_replica
import growth
import harness
import load
import machine
import measures
import merging
import page_cache
import ranges
import resp
import servers
import verbs
from cold_reads import ColdNode
from parts import NO_FIGURE, Part, Results, Row, Run, ratio_cell

ColdLoads = dict[str, Callable[[ColdNode, int, int], load.Sample]]

COLD_READS: ColdLoads = {
    "one reader": lambda node, _, seconds: node.read(seconds, 1),
    "readers": lambda node, _, seconds: node.read(seconds, cold_reads.CLIENTS),
    "cached key": lambda node, _, seconds: node.read_cached_key(seconds)}
COLD_WRITES: ColdLoads = {
    "one writer": lambda node, _, seconds: node.overwrite(seconds, 1),
    "writers": lambda node, _, seconds: node.overwrite(seconds, cold_reads.CLIENTS)}


def etcd_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    def on_all(request: Callable[[servers.Ring], str], mode: str, clients: int) -> dict[str, measures.Load]:
        return {"etcd": measures.over_grpc(mode, clients), **dict.fromkeys(rings, measures.over_http(request, mode, clients))}

    rings = run.start(stack, servers.Ring)
    etcd = stack.enter_context(servers.running(servers.Etcd(run.folder)))
    etcd_grpc.fill(etcd, measures.KEYS)
    for ring in rings.values():
        load.fill(ring.url(), ring.put(), load.FILLED, measures.KEYS)
    loads = {f"durable PUT by {clients} {'clients' if clients > 1 else 'client'}": on_all(servers.Ring.put, "fresh", clients)
             for clients in (1, 4, 16, 64)}
    loads["GET by 64 clients"] = on_all(lambda ring: str(ring.get(2)), "random", 64)
    for name, series in run.measure(loads, {**rings, "etcd": etcd}).items():
        yield [f"{name} ÷ etcd's", *(ratio_cell(series[build], series["etcd"]) for build in rings)]


def cold_rows(run: Run, nodes: Mapping[str, ColdNode], title: str) -> Iterator[Row]:
    def gains(many: str, one: str) -> list[str]:
        return [ratio_cell(results[many][build], results[one][build]) for build in nodes]

    results: Results = {}
    for loads in (COLD_READS, COLD_WRITES):  # all reads come first, because written keys stay in memory
        results |= run.measure({name: dict.fromkeys(nodes, each) for name, each in loads.items()}, nodes)
    yield [f"{title}: reads by {cold_reads.CLIENTS} clients ÷ by one", *gains("readers", "one reader")]
    yield ["the same: a cached key beside them, median",
           *(f"{each.median('p50_ms'):.2f} ms" if each.counts() else NO_FIGURE for each in results["cached key"].values())]
    yield [f"the same: overwrites by {cold_reads.CLIENTS} clients ÷ by one", *gains("writers", "one writer")]


def slow_disk_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    return cold_rows(run, run.start(stack, cold_reads.SlowDiskNode), "1 ms a `pread`")


def small_memory_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    limit = cold_reads.SmallMemoryNode.LIMIT_BYTES
    nodes = run.start(stack, lambda programs, folder: cold_reads.SmallMemoryNode(
        programs, folder, stack.enter_context(page_cache.memory_cgroup(limit))))
    plain = [f"{page_cache.uncached_read_ms(node.database):.2f} ms" for node in nodes.values()]
    size = min(node.database.stat().st_size for node in nodes.values())
    yield from cold_rows(run, nodes, f"{size / 1e6:.0f} MB of data, {limit / 1e6:.0f} MB of memory")
    yield ["the same: the reads took from the disk",
           *(f"{node.bytes_from_disk / 1e6:.0f} MB, {node.bytes_from_disk / 1e3 / node.reads:.1f} KB each"
             for node in nodes.values())]
    yield ["the same: a plain uncached read of a page, median", *plain]


def far_replica_rows(run: Run, _stack: contextlib.ExitStack) -> Iterator[Row]:
    yield [f"reads that wait for a replica {far_replica.DELAY_MS} ms away",
           *(f"{far_replica.measure_percent(programs, run.folder / build):.0f} %" for build, programs in run.builds.items())]


def range_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    rings = {"three": run.filled(stack, measures.KEYS), "twelve": run.filled(stack, measures.KEYS, size=12)}
    etcd = stack.enter_context(servers.running(servers.Etcd(run.folder / "ranges")))
    etcd_grpc.fill(etcd, measures.KEYS)
    loads = {"etcd": ranges.read_pages_of_etcd, **dict.fromkeys(rings, ranges.read_pages)}
    pages = run.measure({"pages": loads}, {**rings, "etcd": etcd})["pages"]
    yield ["pages of 20 items ÷ etcd's", ratio_cell(pages["three"], pages["etcd"])]
    yield ["processor µs of a page, on twelve nodes ÷ on three", ratio_cell(pages["twelve"], pages["three"], "cpu_us")]


def range_growth_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    rings = {"few": run.filled(stack, 30_000), "many": run.filled(stack, 3_000_000)}
    pages = run.measure({"pages": dict.fromkeys(rings, ranges.read_pages)}, rings)["pages"]
    yield ["processor µs of a page, among 3 M keys ÷ among 30 000", ratio_cell(pages["many"], pages["few"], "cpu_us")]


def index_write_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    indexes = {"under": ranges.ALL_KEYS, "outside": ranges.OTHER_KEYS} | ({"before": None} if run.options.before else {})
    rings = {name: run.filled(stack, 1_000_000, index) for name, index in indexes.items()}
    puts = run.measure({"PUT": dict.fromkeys(rings, ranges.put_between)}, rings)["PUT"]
    yield ["PUT of new keys among 1 M, under an index ÷ outside", ratio_cell(puts["under"], puts["outside"])]
    yield ["the same: processor µs, with the folds after the load", ratio_cell(puts["under"], puts["outside"], "cpu_us")]
    if run.options.before:
        yield ["the same PUT outside an index ÷ before", ratio_cell(puts["outside"], puts["before"])]


def index_memory_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    node = run.serve(stack, lambda folder: ranges.FilledRing(run.options.bin, folder, 10_000_000, ranges.ALL_KEYS, size=1,
                                                             options=["--cache-mb", "64"]))
    pages = run.measure({"pages": {"node": ranges.read_pages}}, {"node": node})["pages"]["node"]
    yield ["peak memory of a node with 10 M indexed keys and `--cache-mb 64`",
           f"{growth.peak_mb(node):.0f} MB" if pages.counts() else NO_FIGURE]


def merging_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    ring = run.filled(stack, 1, ranges.OTHER_KEYS)
    results = run.measure({name: {"ring": each} for name, each in merging.loads(ring).items()}, {"ring": ring})
    for title, ours, plain in (("increments of many counters ÷ overwrites of plain keys", "increments", "small overwrites"),
                               ("adds to sets of 1 000 members ÷ overwrites of that size", "adds", "large overwrites")):
        yield [title, ratio_cell(results[ours]["ring"], results[plain]["ring"])]


def churn_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    new, old = merging.sizes_around_churn(run.filled(stack, 1, ranges.OTHER_KEYS))
    yield ["bytes of a set of 10 after 100 000 adds and removes ÷ of a new one", f"{old / new:.2f} ×; {old} ÷ {new}"]


def over_redis(command: str, keys: int) -> measures.Load:
    """A round has a fixed number of commands, each after the reply to the one before."""
    def one_round(ring: servers.Ring, _round: int, seconds: int) -> load.Sample:
        requests = 20_000 * seconds
        sample: load.Sample = resp.benchmark(ring.resp_port(), command, keys, requests, pipeline=1)
        return dataclasses.replace(sample, requests=requests)

    return one_round


def before_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    if not run.options.before:
        raise servers.ServerFailed("the part before needs --before")
    rings = run.start(stack, servers.Ring)
    for ring in rings.values():
        load.fill(ring.url(), ring.put(), load.FILLED, measures.KEYS)
    loads = {"GET": measures.over_http(lambda ring: str(ring.get(2)), "random"),
             "PUT": measures.over_http(servers.Ring.put, "fresh"),
             "overwrite": measures.over_http(lambda ring: str(ring.put()).replace("?w=2", "?overwrite=true"), "random"),
             "SET": over_redis(f"SET cache:__rand_int__ {'x' * 100}", measures.KEYS),
             "INCR": over_redis("INCR hits:__rand_int__", measures.KEYS),
             "SET NX": over_redis("SET lock:__rand_int__ holder NX EX 600", 1_000_000_000)}
    for name, each in loads.items():
        series = run.measure({name: dict.fromkeys(rings, each)}, rings)[name]
        yield [f"{name} ÷ before", ratio_cell(series["this build"], series["before"])]
        yield ["the same: processor µs", ratio_cell(series["this build"], series["before"], "cpu_us")]


CLIFFS = cliffs_of_reads.PARTS | cliffs_of_collections.PARTS | cliffs_of_storage.PARTS | cliffs_of_watchers.PARTS
GROUPS = {"applications": list(applications.PARTS), "cliffs": list(CLIFFS), "costs": ["window-options", *costs.PARTS]}
PARTS: dict[str, Part] = {
    "etcd": etcd_rows, "far-replica": far_replica_rows, "slow-disk": slow_disk_rows, "small-memory": small_memory_rows,
    "ranges": range_rows, "range-growth": range_growth_rows, "index-writes": index_write_rows, "index-memory": index_memory_rows,
    "merging": merging_rows, "churn": churn_rows, "before": before_rows, "verbs": verbs.rows,
    **applications.PARTS, **CLIFFS, **costs.PARTS}


def main(options: argparse.Namespace, folder: Path) -> None:
    run = Run(options, folder, {"this build": options.bin} | ({"before": options.before} if options.before else {}))
    rows: list[Row] = []
    try:
        for part in dict.fromkeys(part for name in options.only for part in GROUPS.get(name, [name])):
            harness.say(f"preparing {part}")
            with contextlib.ExitStack() as stack:
                rows += PARTS[part](run, stack)
    finally:  # a part that fails does not cost the rows before it
        print(f"| load | {' | '.join(run.builds)} |\n|---|{'--:|' * len(run.builds)}")
        print("".join(f"| {' | '.join(row)} |\n" for row in rows))
    if options.chart and run.charted:
        options.chart.write_text(application_chart.chart(run.charted), encoding="utf-8")
    machine.print_facts(folder)


if __name__ == "__main__":
    parser = harness.argument_parser(__doc__, seconds=1)
    parser.add_argument("--only", nargs="+", choices=[*PARTS, *GROUPS], default=["etcd", "far-replica", "slow-disk"],
                        metavar="PART", help=f"some of: {' '.join(PARTS)}, or the groups {', '.join(GROUPS)} "
                                             "(default: the first three; small-memory needs root)")
    parser.add_argument("--keys", type=int, default=1_000_000,
                        help="keys of an application and of large-get, a third of those of put-growth, and the most of scan, "
                             "disk-at-rest and a bulk job of verbs (default 1 M)")
    parser.add_argument("--documents", type=int, default=applications.DOCUMENTS,
                        help=f"the most keys of the application documents (default {applications.DOCUMENTS})")
    parser.add_argument("--json", type=Path, metavar="FILE", help="documents, one a line, in place of the generated ones")
    parser.add_argument("--chart", type=Path, metavar="FILE", help="draws the ratios of the applications as SVG")
    harness.run_in_folder(main, parser.parse_args())

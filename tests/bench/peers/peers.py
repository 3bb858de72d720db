# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares three nodes of ours with etcd, Redis, nginx and a bare Qt HttpServer, on one machine, in one run.

Each server is loaded in turn, for several rounds, so that what else the machine does falls on all alike. Prints
markdown: medians, ratios against the targets, and the machine.
resources/manual/reference/performance.md says how to read it.
"""

import contextlib
import pathlib
import statistics
import time

import big
import etcd_grpc
import garage
import growth
import growth_chart
import harness
import join
import load
import machine
import mixes
import ratios
import resp
import servers
import strict
from harness import say
from measures import KEYS, MEASURES, Measure

BEFORE = "-before"  # ends the names of the servers and measures of --before
OURS = ("ring", "ring1", "ring6", "closed", "mixed", "history", "outage")


def chosen_measures(options):
    """With --before, each measure of our nodes is followed by the same on the earlier program."""
    for each in MEASURES:
        if each.name in options.only and (options.garage or each.server != "garage"):
            yield each
            if options.before and each.server in OURS and each.name != "web":  # no release has that file
                yield Measure(each.name + BEFORE, each.title + ", before", each.server + BEFORE, each.run)


# (ours, theirs, at least that many times as much)
RATIOS = [("put", "grpc-put", 3.0), ("get2", "grpc-range", 4.5), ("get1", "hello", 1.0),
          ("resp-get", "redis-get", 0.6), ("resp-set", "redis-wait", 0.6), ("resp-turns", "redis-wait", 0.6),
          ("resp-again", "redis-again", 0.6),
          ("cas", "grpc-txn", 1.0), ("strict-get", "grpc-range", 2.0), ("incr16", "incr1", 2.0),
          ("relaxed-put", "garage-put", 1.0), ("tls-put", "put", 0.7), ("tls-get", "get2", 0.7)]

# (ours, theirs, at most that many times the processor time)
COST_RATIOS = [("put", "hello", 4.0), ("put6", "put", 1.5)]

IMPORT_RATIO = 5.0  # at least, to the single PUTs of --before

# name, title, unit, limit; the first ones have to be at least that, the others at most
AT_LEAST = {"import", "resp-set", "fairness"}
NODE_TARGETS = [
    ("resp-set", "ringnode SET, W=2, fsync, 16 at a time", "requests/s", 14_700.0),  # three times PUT in November 2026
    ("put-cpu", "processor time of one PUT, three nodes together", "µs", 110.0),
    ("import", "import of a million keys", "keys/s", 60_000.0),
    ("memory-full", "a node with a million keys: resident", "MB", 250.0),
    ("start-full", "a node with a million keys: start to serving, after a kill", "ms", 1500.0),
    ("tail", "p99.9 of PUT at half the highest rate ({tail-rate:,.0f}/s), open loop", "ms", 15.0),
    ("tail-ratio", "the same ÷ that of a plain fdatasync beside it", "×", 2.0),
    ("space", "the largest file at rest in ten overwrites of a million keys ÷ live records "
              "({space-bytes:.0f} and {space-live:.0f} bytes a key)", "×", 2.0),
    ("small-space", "the same for 200 000 keys ({small-space-bytes:.0f} bytes a key)", "×", 2.0),
    ("scattered-bytes", "written for a key and node, by SET of 3 M keys in random order", "bytes", 2000.0),
    ("fairness", "increments of the slowest of 16 clients, of their mean", "%", 50.0),
    ("pause", "pause for a strict key after its leader is killed, longest of five", "ms", 1000.0),
    ("memory", "a node idle: resident", "MB", 40.0),
    ("cpu", "a node idle: of a core", "%", 0.5),
    ("start", "start to serving, median", "ms", 300.0),
]


def parse_arguments():
    names = [each.name for each in MEASURES] + ["idle", "start", "million", "tail", "growth", "space", "join",
                                                "scattered"]
    parser = harness.argument_parser(__doc__.splitlines()[0], seconds=5)
    parser.add_argument("--tail-seconds", type=int, default=300, help="how long the steady load takes (default 300)")
    parser.add_argument("--only", nargs="+", choices=names, metavar="NAME", default=names,
                        help=f"some of: {' '.join(names)}")
    parser.add_argument("--garage", type=pathlib.Path, metavar="PROGRAM", help="also loads this Garage, built with K2V")
    parser.add_argument("--sizes", type=int, nargs="+", default=[300_000, 1_000_000, 3_000_000, 10_000_000],
                        metavar="KEYS", help="of the measure growth, ascending; --before gets the first two")
    parser.add_argument("--chart", type=pathlib.Path, metavar="FILE", help="draws the measure growth as SVG")
    return parser.parse_args()


def our_makers(options, programs, folder):
    return {"ring": lambda: servers.Ring(programs, folder),
            "ring1": lambda: servers.Ring(programs, folder, "ring1", ["--read-quorum", "1"]),
            "turns": lambda: servers.Ring(programs, folder, "turns", ["--read-quorum", "1"]),
            "again": lambda: servers.Ring(programs, folder, "again", ["--read-quorum", "1"]),
            "ring6": lambda: servers.Ring(programs, folder, "ring6", size=6),
            "relaxed": lambda: servers.Ring(programs, folder, "relaxed", ["--durability", "relaxed"]),
            "strict": lambda: servers.Ring(programs, folder, "strict", ["--strict", ""]),
            "closed": lambda: servers.ClosedRing(programs, folder),
            "history": lambda: mixes.MixedRing(programs, folder, options.bin, "history", "--history 16"),
            "outage": lambda: mixes.RingInOutage(programs, folder, options.bin, "outage"),
            "mixed": lambda: mixes.MixedRing(programs, folder, options.bin)}


def start_servers(options, folder, stack):
    """Those that the measures need, by name. The stack stops them."""
    wanted = {each.server for each in chosen_measures(options)}
    if {"idle", "start"} & set(options.only):
        wanted.add("ring")
    earlier = our_makers(options, options.before, folder / "before")
    hello = options.bin if (options.bin / "http_hello").exists() else servers.PLAIN
    makers = {**our_makers(options, options.bin, folder),
              **{name + BEFORE: make for name, make in earlier.items()},
              "etcd": lambda: servers.Etcd(folder), "garage": lambda: garage.Garage(options.garage, folder),
              "hello": lambda: servers.Hello(hello, folder), "nginx": lambda: servers.Nginx(folder),
              "redis": lambda: resp.Redis(folder),
              "redis-again": lambda: resp.Redis(folder / "again", is_durable=True),
              "redis-durable": lambda: resp.Redis(folder, is_durable=True)}
    running = {}
    for name in sorted(wanted, key=list(makers).index):
        say(f"starting {name}")
        running[name] = makers[name]()
        stack.callback(running[name].stop)
        running[name].start()
    return running


def measure_idle(ring, seconds=10):
    """The node that needs most, of three that nobody asks anything."""
    say(f"watching idle nodes for {seconds} s")
    before = [node.cpu_ticks() for node in ring.nodes]
    time.sleep(seconds)
    ticks = max(node.cpu_ticks() - was for node, was in zip(ring.nodes, before))
    return {"memory": max(node.resident_mb() for node in ring.nodes), "cpu": ticks / seconds}


def measure_starts(ring, times=7):
    say(f"starting a node {times} times")
    ring.start_ms.clear()
    for _ in range(times):
        ring.restart_last()
    return {"start": statistics.median(ring.start_ms)}


def measure_million(options, folder):
    """On three nodes of their own, which are not there while anything else is measured."""
    figures = {}
    with contextlib.ExitStack() as stack:
        ring = servers.Ring(options.bin, folder, "big")
        stack.callback(ring.stop)
        ring.start()
        say("importing a million keys")
        figures |= big.measure_import(options.bin, ring)
        if "tail" in options.only:
            say(f"writing at half the highest rate for {options.tail_seconds} s")
            figures |= big.measure_tail(options.bin, ring, options.tail_seconds)
        if "million" in options.only:
            say("killing and starting a node that holds them")
            figures |= big.measure_starts(ring)
    return figures


def report_growth(options, folder):
    builds = [("this build", options.bin, folder, options.sizes)]
    if options.before:
        builds.append(("the earlier build", options.before, folder / "before", options.sizes[:2]))
    series = {}
    for title, programs, place, sizes in builds:
        say(f"importing {sizes[-1]:,} keys into {title}")
        series[title], recovery = growth.measure_growth(programs, place, sizes)
        growth.print_growth(title, series[title], recovery)
    if options.chart:
        options.chart.write_text(growth_chart.chart(series))


def fill(running, only):
    """Gives the reads something to find."""
    over_wrk = {"ring": {"get1", "get2"}, "ring6": {"get6"}, "closed": {"tls-get"}, "strict": {"strict-get"}}
    over_resp = {"ring1": "resp-get", "redis": "redis-get"}
    for name, server in running.items():
        kind = name.removesuffix(BEFORE)
        if over_wrk.get(kind, set()) & set(only):
            say(f"filling {name} with {KEYS} keys")
            sample = load.fill(server.url(), server.put(), load.FILLED, KEYS)
            if sample.errors:
                say(f"  {sample.errors} errors: some keys will be missing")
        if over_resp.get(kind) in only:
            say(f"filling {name} with {KEYS} keys")
            resp.benchmark(server.resp_port(), "set", KEYS, 3 * KEYS)  # random ones: 95 % of them
    if {"etcd-range", "etcd-serial", "grpc-range"} & set(only):
        say(f"filling etcd with {KEYS} keys")
        etcd_grpc.fill(running["etcd"], KEYS)


def print_loads(options, results):
    """Medians over the rounds."""
    if any(chosen_measures(options)):
        print("| load | requests/s | p50 ms | p99 ms | processor µs each | lowest to highest | errors |")
        print("|---|--:|--:|--:|--:|--:|--:|")
    for each in chosen_measures(options):
        series = results.get(each.name)
        if series:
            rates = [sample.per_second for sample in series]
            print(f"| {each.title} | {series.median():,.0f} | {series.median('p50_ms'):.2f} | "
                  f"{series.median('p99_ms'):.2f} | {series.median('cpu_us'):.0f} | "
                  f"{min(rates):,.0f} to {max(rates):,.0f} | {series.errors()} |")
    print()


def ratio_row(name: str, ours: load.Series, theirs: load.Series, target: float, is_rate: bool) -> tuple[str, ...]:
    """Of rates, or else of processor times. A figure with errors is none."""
    wanted = f"{'≥' if is_rate else '≤'} {target} ×"
    if not (ours.counts() and theirs.counts()):
        return name, wanted, "none: a round had errors or no answers", "**not met**"
    field = "per_second" if is_rate else "cpu_us"
    ratio = ratios.ratio_of(ours.values(field), theirs.values(field))
    return name, wanted, ratio.text(), ratio.verdict(target, is_minimum=is_rate)


def ratio_rows(results):
    titles = {each.name: each.title for each in MEASURES}
    for ours, theirs, least in RATIOS + [(name, name + BEFORE, 0.9) for name in titles]:
        if results.get(ours) and results.get(theirs):
            name = f"{titles[ours]} ÷ {titles.get(theirs, 'before')}"
            yield ratio_row(name, results[ours], results[theirs], least, is_rate=True)
    for ours, theirs, most in COST_RATIOS:
        if results.get(ours) and results.get(theirs):
            name = f"processor time: {titles[ours]} ÷ {titles[theirs]}"
            yield ratio_row(name, results[ours], results[theirs], most, is_rate=False)
    if "import" in results:
        name = (f"import of a million keys ({results['import'].median():,.0f}/s) ÷ single PUTs, before "
                f"({results['single-puts'].median():,.0f}/s)")
        yield ratio_row(name, results["import"], results["single-puts"], IMPORT_RATIO, is_rate=True)


def node_rows(figures):
    for name, title, unit, limit in NODE_TARGETS:
        if name in figures:
            title = title.format_map(figures)
            is_met = figures[name] >= limit if name in AT_LEAST else figures[name] <= limit
            sign = "≥" if name in AT_LEAST else "≤"
            yield title, f"{sign} {limit:,g} {unit}", f"{figures[name]:,.1f} {unit}", "met" if is_met else "**not met**"


def print_targets(results, node_figures):
    rows = [*ratio_rows(results), *node_rows(node_figures)]
    if rows:
        print("| target | wanted | measured | |")
        print("|---|--:|--:|---|")
        for row in rows:
            print(f"| {' | '.join(row)} |")
        print()


def main(options, folder):
    with contextlib.ExitStack() as stack:
        running = start_servers(options, folder, stack)
        node_figures = {}
        if "idle" in options.only:
            node_figures |= measure_idle(running["ring"])
        if "start" in options.only:
            node_figures |= measure_starts(running["ring"])
        fill(running, options.only)
        results = harness.run_rounds(list(chosen_measures(options)), running, options)
        if results.get("put") and results["put"].counts():
            node_figures["put-cpu"] = results["put"].median("cpu_us")
        if results.get("resp-set") and results["resp-set"].counts():
            node_figures["resp-set"] = results["resp-set"].median()
        if "incr16" in options.only:
            node_figures |= strict.measure_fairness_and_pause(running["strict"], options.seconds)
        for server in running.values():
            server.stop()
        if {"million", "tail"} & set(options.only):
            node_figures |= measure_million(options, folder)
        if "million" in options.only and options.before:
            say("importing in turns with the PUTs of the earlier build")
            results |= growth.measure_imports(options.bin, options.before, folder, options.rounds, options.seconds)
        if "space" in options.only:
            say("overwriting keys ten times")
            node_figures |= growth.measure_space(options.bin, folder, "space", big.KEYS)
            node_figures |= growth.measure_space(options.bin, folder, "small-space", 200_000)
        if "scattered" in options.only:
            say("writing three million keys in random order")
            node_figures |= growth.measure_scattered(options.bin, folder)
        if "growth" in options.only:
            report_growth(options, folder)
        if "join" in options.only:
            say("adding a node to three that hold a million keys")
            join.report(options.bin, options.before, folder)
        print_loads(options, results)
        print_targets(results, node_figures)
        machine.print_facts(folder)


if __name__ == "__main__":
    harness.run_in_folder(main, parse_arguments())

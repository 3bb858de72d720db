# SPDX-License-Identifier: GPL-3.0-or-later
"""Loading etcd's gRPC interface with h2load. h2load repeats one body, so every call is about the same key."""

import statistics
import subprocess

import load
import servers

KEY = b"grpc-0000000000"


def field(number: int, content: bytes) -> bytes:
    """A field of bytes in Protocol Buffers. Its length must fit into one byte."""
    assert len(content) < 128
    return bytes([number << 3 | 2, len(content)]) + content


def call(etcd: servers.Etcd, method: str, message: bytes, seconds: int) -> list[float]:
    """Has as many calls under way as wrk has, as streams of one connection, which is how etcd's clients send them."""
    body, log = etcd.folder / "call", etcd.folder / "calls.log"
    body.write_bytes(b"\0" + len(message).to_bytes(4, "big") + message)
    log.unlink(missing_ok=True)
    subprocess.run([servers.program("h2load", "install nghttp2-client"), "--duration", str(seconds),
                    "--max-concurrent-streams", str(load.CONNECTIONS), "--data", body, "--log-file", log,
                    "--header", "content-type: application/grpc", "--header", "te: trailers",
                    f"{etcd.url()}/etcdserverpb.KV/{method}"], check=True, stdout=subprocess.DEVNULL)
    rows = [line.split("\t") for line in log.read_text().splitlines()]
    return [int(microseconds) / 1000 for _start, _status, microseconds in rows]


def succeeded(etcd: servers.Etcd, method: str) -> int:
    """etcd's own count. gRPC answers a failed call with the status 200 too."""
    wanted = f'grpc_server_handled_total{{grpc_code="OK",grpc_method="{method}",'
    lines = servers.answers(etcd.url() + "/metrics").decode().splitlines()
    return sum(int(float(line.split()[-1])) for line in lines if line.startswith(wanted))


def run(etcd: servers.Etcd, method: str, message: bytes, seconds: int) -> load.Sample:
    before = succeeded(etcd, method)
    times = call(etcd, method, message, seconds)
    if len(times) < 2:
        raise servers.ServerFailed(f"etcd answered no {method} over gRPC")
    percentiles = statistics.quantiles(times, n=100)
    failed = max(0, len(times) - (succeeded(etcd, method) - before))
    return load.Sample(len(times) / seconds, percentiles[49], percentiles[98], failed)


def put(etcd: servers.Etcd, _round: int, seconds: int) -> load.Sample:
    return run(etcd, "Put", field(1, KEY) + field(2, servers.VALUE.encode()), seconds)


def linearizable_range(etcd: servers.Etcd, _round: int, seconds: int) -> load.Sample:
    """Reads the first of the filled keys."""
    return run(etcd, "Range", field(1, b"filled000000000"), seconds)


def transaction(etcd: servers.Etcd, _round: int, seconds: int) -> load.Sample:
    """Puts the key if its version is less than 2^35, which always holds."""
    compare = b"\x08\x02" + field(3, KEY) + b"\x20\x80\x80\x80\x80\x80\x01"
    return run(etcd, "Txn", field(1, compare) + field(2, field(2, field(1, KEY) + field(2, servers.VALUE.encode()))), seconds)

# SPDX-License-Identifier: GPL-3.0-or-later
"""Loading etcd's gRPC interface with ../etcd_load."""

import base64
import json
import subprocess

import load
import servers

PUTS_AT_ONCE = 100  # etcd takes at most 128 in a transaction


def run(etcd: servers.Etcd, mode: str, tag: str, keys: int, seconds: int, clients: int = load.CONNECTIONS) -> load.Sample:
    """See load.lua for mode and tag."""
    program = servers.program(servers.PLAIN / "etcd_load", "install libnghttp2-dev, and build it with ninja etcd_load")
    done = subprocess.run([program, str(etcd.leader), mode, tag, str(keys), str(clients), str(seconds), servers.VALUE],
                          capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise servers.ServerFailed(done.stderr)
    return load.sample_of(done.stdout)


def fill(etcd: servers.Etcd, keys: int) -> None:
    """Writes the keys that the mode "random" reads."""
    def encoded(text: str) -> str:
        return base64.b64encode(text.encode()).decode()

    for first in range(0, keys, PUTS_AT_ONCE):
        puts = [{"request_put": {"key": encoded(load.filled_key(number)), "value": encoded(servers.VALUE)}}
                for number in range(first, min(first + PUTS_AT_ONCE, keys))]
        if servers.answers(etcd.url() + "/v3/kv/txn", json.dumps({"success": puts}).encode()) is None:
            raise servers.ServerFailed(f"etcd took only {first} of {keys} keys")

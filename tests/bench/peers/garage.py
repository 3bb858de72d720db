# SPDX-License-Identifier: GPL-3.0-or-later
"""Three nodes of Garage, a Dynamo-style store, with three replicas and without syncs. The load uses its K2V API."""

import base64
import hashlib
import hmac
import json
import secrets
import subprocess
import time
from pathlib import Path

import servers

BUCKET = "bench"


class Garage:
    def __init__(self, program: Path, folder: Path) -> None:
        self.program = servers.program(program.resolve(), "conda-forge has it")
        self.folder = folder / "garage"
        ports = servers.free_ports(6)
        self.rpc, self.k2v = ports[:3], ports[3:]
        self.key, self.secret = "GK" + secrets.token_hex(12), secrets.token_hex(32)
        self.processes: list[servers.Process] = []

    def command(self, node: int, *arguments: str) -> list[str]:
        return [self.program, "--config", str(self.folder / f"{node}.toml"), *arguments]

    def tell(self, node: int, *arguments: str) -> str:
        """Repeats the command until the node is ready for it, and returns its output."""
        done: list[subprocess.CompletedProcess[str]] = []

        def succeeds() -> bool:
            done[:] = [subprocess.run(self.command(node, *arguments), capture_output=True, text=True)]
            return done[0].returncode == 0

        self.processes[node].wait_until(succeeds, 60)
        return done[0].stdout.strip()

    def start(self) -> None:
        self.folder.mkdir(parents=True)
        for node, (rpc, k2v) in enumerate(zip(self.rpc, self.k2v)):
            (self.folder / f"{node}.toml").write_text(
                f'metadata_dir = "{self.folder}/meta{node}"\ndata_dir = "{self.folder}/data{node}"\n'
                f'db_engine = "lmdb"\nreplication_factor = 3\nrpc_secret = "{self.secret}"\n'
                f'rpc_bind_addr = "{servers.LOOPBACK}:{rpc}"\nrpc_public_addr = "{servers.LOOPBACK}:{rpc}"\n'
                f'[s3_api]\ns3_region = "garage"\n[k2v_api]\napi_bind_addr = "{servers.LOOPBACK}:{k2v}"\n')
            self.processes.append(servers.Process(f"garage{node}", self.command(node, "server"), self.folder,
                                                  {"RUST_LOG": "warn"}))
        for node, zone in enumerate("ABC"):
            address = self.tell(node, "node", "id", "--quiet")
            if node > 0:
                self.tell(0, "node", "connect", address)
            self.tell(0, "layout", "assign", "--zone", zone, "--capacity", "10G", address.partition("@")[0])
        self.tell(0, "layout", "apply", "--version", "1")
        self.tell(0, "bucket", "create", BUCKET)
        self.tell(0, "key", "import", "--yes", self.key, self.secret)
        self.tell(0, "bucket", "allow", "--read", "--write", "--key", self.key, BUCKET)

    def signed_fields(self) -> str:
        """AWS Signature Version 4. It leaves out the body, so one signature serves all keys."""
        now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
        scope = f"{now[:8]}/garage/k2v/aws4_request"
        fields = f"x-amz-content-sha256:UNSIGNED-PAYLOAD\nx-amz-date:{now}\n"
        names = "content-type;host;x-amz-content-sha256;x-amz-date"
        request = (f"POST\n/{BUCKET}\n\ncontent-type:application/json\nhost:{servers.LOOPBACK}:{self.k2v[0]}\n"
                   f"{fields}\n{names}\nUNSIGNED-PAYLOAD")
        signed = f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{hashlib.sha256(request.encode()).hexdigest()}"
        signature = f"AWS4{self.secret}".encode()
        for part in [*scope.split("/"), signed]:
            signature = hmac.digest(signature, part.encode(), "sha256")
        return (f"{fields}Authorization: AWS4-HMAC-SHA256 Credential={self.key}/{scope},SignedHeaders={names},"
                f"Signature={signature.hex()}\n").replace("\n", "\r\n")

    def put(self) -> str:
        """InsertBatch with one item."""
        body = json.dumps([{"pk": "{key64}", "sk": "", "ct": None, "v": base64.b64encode(servers.VALUE.encode()).decode()}])
        return str(servers.http_request("POST", f"/{BUCKET}", self.k2v[0], body, self.signed_fields()))

    def url(self) -> str:
        return f"http://{servers.LOOPBACK}:{self.k2v[0]}"

    def cpu_ticks(self) -> int:
        return sum(process.cpu_ticks() for process in self.processes)

    def stop(self) -> None:
        for process in self.processes:
            process.stop()

# SPDX-License-Identifier: GPL-3.0-or-later
"""An application in the servers' network. It keeps writing new keys and reading earlier ones, and fails over.

Each line of standard input is a call of a public method as JSON, [NAME, ARGUMENT...], and gets one line as its answer.
"""

import hashlib
import http.client
import json
import random
import ssl
import sys
import threading
import time
from urllib.parse import urlsplit

PAUSE_SECONDS = 0.02
TIMEOUT_SECONDS = 8


class Client:
    """Stays with a node until a request fails there, and then tries each of the others once."""

    def __init__(self, urls, authority, token):
        self.urls = list(urls)
        self.context = ssl.create_default_context(cadata=authority)
        self.headers = {"Authorization": f"Bearer {token}"}
        self.connection = None

    def connect(self, url):
        return http.client.HTTPSConnection(urlsplit(url).netloc, context=self.context, timeout=TIMEOUT_SECONDS)

    def request(self, method, key, body=None, query="sloppy=false"):
        failures = []
        for _ in list(self.urls):
            try:
                self.connection = self.connection or self.connect(self.urls[0])
                self.connection.request(method, f"/api/v1/kv/{key}?{query}", body, self.headers)
                answer = self.connection.getresponse()
                content = answer.read()
                if answer.status in (200, 404):
                    return json.loads(content)
                failures.append(f"{self.urls[0]}: {answer.status} {content[:200]}")
            except (OSError, http.client.HTTPException) as error:
                failures.append(f"{self.urls[0]}: {error!r}")
            self.connection.close()
            self.connection = None
            self.urls.append(self.urls.pop(0))
        raise ConnectionError(f"{method} {key}: {failures}")

    def holds(self, key):
        return {sibling.get("value") for sibling in self.request("GET", key).get("siblings", [])} == {f"value of {key}"}


class Application:
    def __init__(self):
        self.settings = None
        self.client = None
        self.acknowledged = []
        self.errors = []
        self.pause = PAUSE_SECONDS
        self.failing_since = None

    def use(self, *settings):
        """The arguments are those of Client. The first call starts the load."""
        is_first = self.settings is None
        self.settings = settings
        self.client = Client(*settings)
        if is_first:
            threading.Thread(target=self._load, daemon=True).start()

    def writes(self):
        return len(self.acknowledged)

    def pace(self, seconds):
        self.pause = seconds

    def failing_seconds(self):
        """For how long no round of a write and a read has succeeded."""
        since = self.failing_since
        return time.monotonic() - since if since else 0

    def write_now(self):
        """A write with the default options, through a new connection."""
        Client(*self.settings).request("PUT", f"now-{random.random()}", "written", query="")

    def take_errors(self):
        errors, self.errors = self.errors, []
        return errors

    def lost(self):
        client = Client(*self.settings)
        return [key for key in list(self.acknowledged) if not client.holds(key)]

    def put_at(self, url, size):
        """The status with which this node answers a value of that size."""
        client = Client(*self.settings)
        connection = client.connect(url)
        connection.request("PUT", f"/api/v1/kv/sized-{random.random()}", b"x" * size, client.headers)
        return connection.getresponse().status

    def certificate_at(self, url):
        connection = Client(*self.settings).connect(url)
        connection.connect()
        return hashlib.sha256(connection.sock.getpeercert(binary_form=True)).hexdigest()

    def _load(self):
        number = 0
        while not threading.Event().wait(self.pause):
            number += 1
            key, client, began = f"key-{number}", self.client, time.monotonic()
            try:
                client.request("PUT", key, f"value of {key}")
                self.acknowledged.append(key)
                earlier = self.acknowledged[number * 7919 % 100003 % len(self.acknowledged)]
                if not client.holds(earlier):
                    self.errors.append(f"{earlier} was acknowledged, but a read lacks it")
                self.failing_since = None
            except ConnectionError as error:
                self.failing_since = self.failing_since or began
                self.errors.append(str(error))


def main():
    application = Application()
    for line in sys.stdin:
        name, *arguments = json.loads(line)
        try:
            answer = {"result": getattr(application, name)(*arguments)}
        except (OSError, http.client.HTTPException) as error:
            answer = {"error": repr(error)}
        print(json.dumps(answer), flush=True)


if __name__ == "__main__":
    main()

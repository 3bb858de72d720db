# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses redis-py with the settings of the manual; see failover.py."""

import itertools
import json
import sys

import redis

settings = json.loads(sys.argv[-1])
options = {"socket_timeout": 2}
if "ca" in settings:
    options |= {"ssl": True, "ssl_ca_certs": settings["ca"], "ssl_check_hostname": True,
                "username": settings["username"], "password": settings["password"]}
at_once = redis.retry.Retry(redis.backoff.NoBackoff(), 0)
to_sentinels = dict(options, retry=at_once, socket_timeout=1)
client = redis.Sentinel(settings["sentinels"], sentinel_kwargs=to_sentinels, **options).master_for("ringmaster")

for number in itertools.count():
    try:
        node = client.info()["node"]
        client.set("redis-py", number)
        if client.get("redis-py") == b"%d" % number:
            print("served by", node, flush=True)
    except redis.RedisError as error:
        print(repr(error), flush=True)

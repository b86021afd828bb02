"""A plugin of pytest: both builds scan a fake API server. They must print the same, and leave the same in it."""

import json
import os
import re
from unittest import mock

from comparison import compare
from fake_api_server import FakeApiServer
from support import program

TIMES = re.compile(r'\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:[\d.]+)?|"seconds": \d+')
scan = FakeApiServer.scan


def scan_with_both(api, *arguments):
    def call(build):
        with mock.patch.object(program, "BINARY", os.environ[build]):
            return scan(api, *arguments)

    def text_of(done):
        traffic = [[(seen.resource, seen.query) for seen in api.requests], api.events, api.dry_runs, getattr(api, "writes", [])]
        reports = json.dumps(api.objects.get("policyreports"), indent=1)
        return TIMES.sub("TIME", "\n".join([f"exit {done.returncode}", done.stdout.decode(), done.stderr.decode(), repr(traffic), reports]))

    return compare("scans", call, text_of)


FakeApiServer.scan = scan_with_both

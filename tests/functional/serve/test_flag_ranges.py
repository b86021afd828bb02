"""No number in a flag keeps the server from starting: it is honoured, or the nearest one is used and logged."""

import re

import pytest
from reviews import review, service
from support.program import run, wait_until

EXTREMES = {"DURATION": ("0s", "2000000h"), "SIZE": ("0", "1000000GiB"), "NUMBER": ("0", "18446744073709551615")}


def adjusted(server):
    wait_until(lambda: server.lines("serving"), "the start is logged")
    return [line["detail"] for line in server.lines("flag value adjusted")]


def extreme_flags(end):
    """{flag: its smallest or largest value} for each flag with a number, but the threads."""
    flags = re.findall(r"^  (--[a-z-]+) (DURATION|SIZE|NUMBER) ", run("serve", "--help").stdout.decode(), re.MULTILINE)
    assert len(flags) > 15
    return {flag: EXTREMES[kind][end] for flag, kind in flags if flag != "--workers" and not flag.startswith("--drain")}


@pytest.mark.parametrize("flag", ["--poll-interval=50ms", "--poll-interval=48h", "--linger-timeout=0s", "--max-body-bytes=2GiB"])
def test_an_unusual_value_is_honoured(serve, flag):
    server = serve(*flag.split("="))
    assert server.post("mutate", review(service())).status == 200
    assert adjusted(server) == []


def test_the_server_answers_with_the_largest_values(serve):
    flags = extreme_flags(1)
    server = serve(*(word for pair in flags.items() for word in pair))
    assert server.post("mutate", review(service())).status == 200
    assert {line.split()[0] for line in adjusted(server)} == set(flags)


def test_the_server_starts_with_the_smallest_values(serve):
    server = serve(*(word for pair in extreme_flags(0).items() for word in pair))
    assert "--poll-interval 0s is outside the range 10ms to 576h; using 10ms" in adjusted(server)
    assert server.get("/livez").status == 200


def test_a_variable_is_adjusted_like_its_flag(serve):
    server = serve(env={"TEMPO_ADMISSION_MAX_BODY_BYTES": "8GiB"})
    assert adjusted(server) == ["--max-body-bytes 8GiB is outside the range 1KiB to 2GiB; using 2GiB"]
    assert server.lines("serving")[0]["maxBodyBytes"] == 2 << 30

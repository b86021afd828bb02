"""A file is not read a second time for a lone `$`, and that shortcut changes no finding.

A backslash always causes the second reading. So a comment with a backslash bypasses the shortcut, and changes nothing else.
"""

import base64
import json
import random

import pytest
from support import fast_yaml
from support.draws import draws
from support.objects import config_map, named, with_labels
from support.program import check_json

FILES = {
    "overrides.yaml": ("overrides:\n  @:\n    ingestion:\n      rate_limit_bytes: @\n      burst_size_bytes: 9000000\n"
                       "    forwarders: [@]\n    metrics_generator:\n      remote_write_headers: {X-Team: @}\n# @\n",
                       ["shop", "7000000", "otlp", "traces", "a comment"]),
    "tempo.yaml": ("server:\n  http_listen_port: @\n  log_level: @\nstorage:\n  trace:\n    backend: gcs\n    gcs: {bucket_name: @}\n"
                   "memberlist:\n  @: ring\n# @\n",
                   ["3200", "info", "spans", "cluster_label", "a comment"]),
}
PIECES = ["$", "$", "a$", "$NAME", "$(NAME)", "{", "}", "{NAME}", "${NAME}", "${", "$$", "7", "x", " ", "!", "\t", "é", "😀"]
ENCODINGS = ["utf-8"] * 5 + ["utf-16"]


def drawn_scalar(draw):
    text = "".join(draw.choices(PIECES, k=draw.randint(1, 3)))
    in_base64 = base64.b64encode(text.encode()).decode()
    return draw.choice([text, f"'{text}'", f'"{text}"', json.dumps(text), f"!!binary {in_base64}", f"!!str '{text}'"])


def drawn_file(draw, key):
    """Returns a text with at least one `$`, which may end with a zero byte."""
    template, usual_scalars = FILES[key]
    for usual in usual_scalars:
        template = template.replace("@", drawn_scalar(draw) if draw.random() < 0.3 else usual, 1)
    return template + draw.choice(["# /health$\n"] * 9 + ["# /health$\0\n"])


def results_of(files, first_line, policy_file):
    config_maps = []
    for number, (key, text, encoding) in enumerate(files):
        content = base64.b64encode((first_line + text).encode(encoding)).decode()
        holder = config_map({}, named(f"file-{number}"), with_labels({"app.kubernetes.io/version": "3.0.3"}))
        config_maps.append(holder | ({"data": {key: first_line + text}} if encoding == "utf-8" else {"binaryData": {key: content}}))
    _, report = check_json("--policy", policy_file, "-", stdin=fast_yaml.dump(*config_maps))
    fields = ("code", "severity", "path", "message", "hint")
    return {result["name"]: (result["allowed"], sorted(str([finding[name] for name in fields]) for finding in result["findings"]))
            for result in report["results"]}


@pytest.mark.parametrize("expand_env", ["auto", "true"])
@pytest.mark.parametrize("key", FILES)
@pytest.mark.parametrize("seed", range(draws(2, 20)))
def test_the_findings_are_the_same_with_the_shortcut_bypassed(policy, seed, key, expand_env):
    draw = random.Random(seed)
    files = [(key, drawn_file(draw, key), draw.choice(ENCODINGS)) for _ in range(300)]
    policy_file = policy(f"extends: recommended\ntempo: {{expandEnv: {expand_env}}}\n")
    with_shortcut, bypassed = (results_of(files, first_line, policy_file) for first_line in ("# a b\n", "# \\ b\n"))
    assert {is_allowed for is_allowed, _ in with_shortcut.values()} == {True, False}
    for number, file in enumerate(files):
        assert with_shortcut.get(f"file-{number}") == bypassed.get(f"file-{number}"), file

"""What the program says of one text, in a file or on standard input."""

from support.program import check_json, run

CONFIG_MAP = """apiVersion: v1
kind: ConfigMap
metadata: {name: a, labels: {app.kubernetes.io/name: tempo}}
data:
  overrides.yaml: "overrides: {}"
"""


def errors_in(text, *flags):
    _, report = check_json(*flags, "-", stdin=text)
    return [found["code"] for result in report["results"] for found in result["findings"] if found["severity"] == "error"]


def output(tmp_path, text, *arguments):
    (tmp_path / "mine.yaml").write_text(text)
    done = run(*arguments, "mine.yaml", cwd=tmp_path)
    return (done.stdout + done.stderr).decode()

"""`check --render` with programs of the test's own in place of Helm, kustomize and Compose: what they are given, and what
comes of it when they misbehave. tests/e2e/test_render.py has the real ones."""

import json
import os
import pty
import subprocess

import pytest
import yaml
from repositories import (
    CONFIG,
    GOOD,
    TYPO,
    an_object,
    argo,
    compose,
    config_map,
    deployment,
    flux,
    helmfile,
    overlay,
    service,
    terraform,
    text,
    umbrella,
    write,
)
from support.environment import PYTHON_SHEBANG
from support.program import BINARY

NEXT = "99.0.0"  # no such release is recorded
WRONG = CONFIG + "server:\n  http_listen_prot: 3200\n"
FORMATS = ["text", "json", "sarif", "junit", "code-quality", "markdown"]
OWN_CHART = {"Chart.yaml": {"apiVersion": "v2", "name": "own", "version": "1.0.0"},
             "values.yaml": "image: grafana/tempo:2.9.0\n", "templates/all.yaml": "{{ include \"all\" . }}\n"}
PARTIAL_COMPOSE = {"compose.yaml": compose(tempo=service(volumes_from=["other"])), "main.yaml": CONFIG}
PARTIAL_OVERLAY = overlay("prod", {"all.yaml": text(deployment(), config_map({"main.yaml": CONFIG}))}, transformers=["t.yaml"])


def manifests(config=CONFIG):
    block = "".join(f"    {line}\n" for line in config.splitlines())
    return text(deployment()) + f"---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: traces\ndata:\n  main.yaml: |\n{block}"


def printing(output):
    return f"print({output!r})"


class Machine:
    """A repository, and a PATH that has only the programs that a test adds."""

    def __init__(self, root):
        self.repository, self.programs, self.calls_in, self.temporary = (root / name for name in ("repo", "bin", "calls", "tmp"))
        for folder in (self.repository, self.programs, self.calls_in, self.temporary):
            folder.mkdir()
        self.environment = {"PATH": str(self.programs), "HOME": str(root), "TMPDIR": str(self.temporary), "TOKEN": "t"}

    def install(self, name, body=None):
        (self.programs / name).write_text(f"""{PYTHON_SHEBANG}
import json, os, sys, time
call = dict(words=[{name!r}, *sys.argv[1:]], input=sys.stdin.read(), directory=os.getcwd(),
            environment=open("/proc/self/environ").read().split("\\0")[:-1])
with open(f"{self.calls_in}/{{time.time_ns()}}-{{os.getpid()}}", "w") as record:
    json.dump(call, record)
{body or printing(manifests())}
""")
        (self.programs / name).chmod(0o755)

    def calls(self):
        return [json.loads(path.read_text()) for path in sorted(self.calls_in.iterdir())]

    def contents(self):
        return {path: path.is_file() and path.read_bytes() for path in self.repository.rglob("*")}

    def run(self, files, *flags, **streams):
        write(self.repository, files)
        before = self.contents()
        done = subprocess.run([BINARY, "check", ".", *flags], cwd=self.repository, env=self.environment, text=True, timeout=60,
                              check=False, **({"stdout": subprocess.PIPE, "stderr": subprocess.PIPE} | streams))
        assert self.contents() == before and not list(self.temporary.iterdir())
        return done

    def report(self, files, *flags):
        done = self.run(files, "--render", "--format", "json", *flags)
        whole = json.loads(done.stdout)
        return whole | {"findings": [found for result in whole["results"] for found in result["findings"]],
                        "complete": [one["complete"] for one in whole["installations"]],
                        "reasons": " ".join(one["reason"] for one in whole["notJudged"])}


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path)


def test_nothing_runs_without_the_flag_or_for_a_complete_installation(machine):
    machine.install("helm")
    machine.run({"app.yaml": argo(version=NEXT)})
    assert machine.report({"app.yaml": argo(valuesObject=GOOD)})["complete"] == [True]
    assert machine.calls() == []


@pytest.mark.parametrize("version", ["3.99.1", "3.x", ">=2"])
def test_a_release_whose_files_were_not_read_is_rendered(machine, version):
    machine.install("helm")
    machine.report({"app.yaml": argo("tempo", version)})
    [call] = machine.calls()
    assert f"--version={version}" in call["words"]


def test_the_output_takes_the_place_of_a_chart_that_is_not_known(machine):
    machine.install("helm")
    report = machine.report({"app.yaml": argo(version=NEXT, releaseName="spans")})
    assert [(one["file"], one["kind"], one["tempoVersion"], one["complete"]) for one in report["installations"]] == [
        ("app.yaml", "Argo CD", "2.9.0", True)]
    assert report["notJudged"] == [] and [result["tempoRuns"] for result in report["results"]] == [True]
    [call] = machine.calls()
    assert call["words"] == ["helm", "template", "--values=-", f"--version={NEXT}", "--repo=https://example.com", "--", "spans",
                             "tempo-distributed"]


def test_values_are_merged_in_their_order_and_those_of_a_secret_are_in_no_argument(machine):
    machine.install("helm")
    sources = [{"kind": "ConfigMap", "name": "z"}, {"kind": "ConfigMap", "name": "a"},
               {"kind": "Secret", "name": "s", "valuesKey": "k", "targetPath": "password"}]
    release = flux(NEXT, valuesFrom=sources, values={"c": "inline"})
    release["spec"]["chart"]["spec"]["sourceRef"] = {"kind": "HelmRepository", "name": "charts"}
    machine.report({"release.yaml": release, "z.yaml": config_map({"values.yaml": "{a: z, b: z, c: z}"}, "z"),
                    "a.yaml": config_map({"values.yaml": "{b: a, c: a}"}, "a"),
                    "s.yaml": an_object("v1", "Secret", "s", stringData={"k": "hunter2", "values.yaml": ""}),
                    "source.yaml": an_object("source.toolkit.fluxcd.io/v1", "HelmRepository", "charts", spec={"url": "oci://example.com/c"})})
    [call] = machine.calls()
    assert yaml.safe_load(call["input"]) == {"a": "z", "b": "a", "c": "inline", "password": "hunter2"}
    assert call["words"][-1] == "oci://example.com/c/tempo-distributed" and "hunter2" not in str(call["words"])


def test_what_no_tool_can_know_stays_missing(machine):
    machine.install("helm")
    report = machine.report({"app.yaml": argo(version=NEXT, valueFiles=["$other/absent.yaml"])})
    assert report["complete"] == [False] and "absent.yaml" in report["reasons"] and "not known here" not in report["reasons"]


@pytest.mark.parametrize("name", ["-x", "--post-renderer=a", "a b", "$(touch x)", "a,b", "it's"])
def test_no_name_of_a_file_becomes_an_argument(machine, name):
    machine.install("helm")
    files = {f"{name}/{file}": content for file, content in OWN_CHART.items()} | {f"{name}/values{name}.yaml": "a: 1\n"}
    assert machine.report(files)["complete"] == [True]
    [call] = machine.calls()
    assert call["words"] == ["helm", "template", "--values=-", "--", "release-name", "."]
    assert (call["directory"], call["input"]) == (str(machine.repository / name), "a: 1\n")


@pytest.mark.parametrize("source", [{"chart": "--post-renderer=./tempo"}, {"chart": "../../tempo"}, {"repoURL": "s3://bucket"},
                                    {"chart": "secrets://a/tempo"}])
def test_a_chart_that_is_a_flag_a_path_or_a_plugins_is_not_rendered(machine, source):
    machine.install("helm")
    application = argo(version=NEXT, valuesObject=GOOD)
    application["spec"]["source"] |= source
    assert "not rendered" in machine.report({"app.yaml": application})["reasons"] and machine.calls() == []


def test_helm_has_the_users_variables_but_no_plugins(machine):
    machine.install("helm")
    machine.environment["HELM_PLUGINS"] = "/plugins"
    machine.report(OWN_CHART)
    environment = machine.calls()[0]["environment"]
    assert "TOKEN=t" in environment and [one for one in environment if "PLUGINS" in one] == ["HELM_PLUGINS=/dev/null"]


@pytest.mark.parametrize("program", ["docker-compose", "docker"])
def test_compose_gets_only_path_and_home(machine, program):
    machine.install(program, printing(text(compose(tempo=service()))))
    assert machine.report(PARTIAL_COMPOSE)["complete"] == [True]
    [call] = machine.calls()
    assert sorted(one.split("=")[0] for one in call["environment"]) == ["HOME", "PATH"]
    assert (call["words"][1] == "compose") == (program == "docker")


@pytest.mark.parametrize("words", [["kustomize", "build", "."], ["kubectl", "kustomize", "."]])
def test_kustomize_gets_no_flag_that_enables_anything(machine, words):
    machine.install(words[0])
    assert machine.report(PARTIAL_OVERLAY)["complete"] == [True]
    assert [call["words"] for call in machine.calls()] == [words]


def test_a_program_in_the_repository_is_not_found(machine):
    machine.install("helm")
    (machine.programs / "helm").rename(machine.repository / "helm")
    machine.environment["PATH"] = f".::{machine.programs}"
    assert "helm is not in PATH" in machine.report(OWN_CHART)["reasons"] and machine.calls() == []


@pytest.mark.parametrize("body, reason", [
    ("time.sleep(600)", "helm timed out"),
    ("while True: sys.stdout.write('a' * 65536)", "more than 64 MiB"),
    ("while True: sys.stderr.write('a' * 65536)", "more than 64 MiB"),
    (printing(manifests()) + "; sys.exit(1)", "helm failed"),
    ("os.kill(os.getpid(), 9)", "helm failed"),
    ("pass", "the output has no"),
    ("print('a: [')", "the output has no"),
    (printing(text(config_map({"a": "b"}))), "the output has no")])
def test_a_tool_that_misbehaves_leaves_only_its_installation_not_judged(machine, body, reason):
    machine.install("helm", f"if 'bad' in call['input']:\n    {body}\nelse:\n    {printing(manifests(WRONG))}")
    files = {"a.yaml": argo("tempo", NEXT, valuesObject={"bad": 1}), "b.yaml": argo("tempo", NEXT)}
    # The healthy tool has the same timeout, and a slow machine may need a longer one.
    for timeout in ("1s", "6s", "40s") if "sleep" in body else ("50s",):
        report = machine.report(files, "--render-timeout", timeout)
        if any(report["complete"]):
            break
    assert report["complete"] == [False, True] and reason in report["reasons"]
    assert [found["file"] for found in report["findings"] if found["severity"] == "error"] == ["b.yaml"]


def test_what_the_files_show_is_still_reported_without_the_tool(machine):
    report = machine.report({"app.yaml": argo(valuesObject=TYPO, valueFiles=["$other/absent.yaml"])})
    assert "helm is not in PATH" in report["reasons"] and "overrides/unknown-field" in [one["code"] for one in report["findings"]]


@pytest.mark.parametrize("form", FORMATS)
def test_the_tools_message_goes_only_to_standard_error(machine, form):
    machine.install("helm", r"sys.exit('bad value hunter2 \x1b[2J\n::error::a https://me:word@example.com/b')")
    done = machine.run(OWN_CHART, "--render", "--format", form, "--fail-on", "not-judged")
    assert done.returncode == 1 and "helm failed" in done.stdout and "hunter2" not in done.stdout
    assert "hunter2" in done.stderr and "\x1b" not in done.stderr and "me:word" not in done.stderr
    assert all(line.startswith("tempo-admission: ") for line in done.stderr.splitlines())


@pytest.mark.parametrize("form", FORMATS)
def test_a_finding_without_a_source_names_the_object_the_line_and_the_command(machine, form):
    machine.install("helm", printing(manifests(WRONG)))
    done = machine.run({"app.yaml": argo(version=NEXT)}, "--render", "--format", form)
    line = manifests(WRONG).splitlines().index("      http_listen_prot: 3200") + 1
    assert done.returncode == 1 and "(rendered)" not in done.stdout
    assert all(part in done.stdout.replace("\\", "") for part in ("traces", f"line {line} of", "--show-render=app.yaml:"))


def test_the_command_in_a_finding_prints_the_output(machine):
    machine.install("helm", printing(manifests(WRONG)))
    [found] = machine.report({"app.yaml": argo(version=NEXT)})["findings"]
    _, _, *flags, path = found["hint"].split("`")[1].split()
    assert path == "." and machine.run({}, *flags).stdout == manifests(WRONG) + "\n"
    assert machine.run({}, "--render", "--show-render", "other.yaml:1").returncode == 2


@pytest.mark.parametrize("values, place", [
    ("settings:\n  server:\n    http_listen_prot: 3200\n", ("values-prod.yaml", 3, 5)),
    ("settings: {server: {http_listen_prot: 3200}}\n", ("values-prod.yaml", 1, 21)),
    ("a: {http_listen_prot: 3200}\nserver: {http_listen_prot: 3200}\n", ("values-prod.yaml", 2, 10)),
    ("a: {http_listen_prot: 3200}\nb: {http_listen_prot: 3200}\n", ("values-prod.yaml", None, None)),
    ("server: {http_listen_prot: 1}\nport: 3200\n", ("values-prod.yaml", None, None))])
def test_a_finding_is_traced_only_where_there_is_no_doubt(machine, values, place):
    machine.install("helm", printing(manifests(WRONG)))
    [found] = machine.report(OWN_CHART | {"values-prod.yaml": values})["findings"]
    assert (found["file"], found["fileLine"], found["fileColumn"]) == place


def test_fix_edits_nothing_through_a_render(machine):
    machine.install("helm", printing(manifests(WRONG)))
    files = OWN_CHART | {"values-prod.yaml": "server:\n  http_listen_prot: 3200\n"}
    done = machine.run(files, "--render", "--fix")  # run() compares the files
    assert done.returncode == 1 and "not fixed" in done.stderr
    assert [found["edits"] for found in machine.report(files)["findings"]] == [[]]


def test_an_upgrade_is_planned_for_the_output(machine):
    machine.install("helm", printing(manifests(CONFIG + "compactor:\n  compaction:\n    block_retention: 48h\n")))
    done = machine.run(OWN_CHART, "--render", "--upgrade", "3.0")
    assert done.returncode == 1 and "compactor" in done.stdout and "(rendered)" not in done.stdout


def test_dependencies_are_downloaded_in_their_locked_version_and_elsewhere(machine):
    machine.install("helm")
    lock = {"dependencies": [{"name": "tempo-distributed", "version": "99.1.0"}]}
    assert machine.report({"Chart.yaml": umbrella("^99.0.0"), "Chart.lock": lock, "values.yaml": {"spans": GOOD}})["complete"] == [True]
    pull, template = machine.calls()
    assert pull["words"][1] == "pull" and "--version=99.1.0" in pull["words"]
    assert pull["directory"] == template["directory"] and pull["directory"].startswith(str(machine.temporary))


@pytest.mark.parametrize("files, command", [
    ({"helmfile.yaml": helmfile(version=NEXT)}, "helmfile --file helmfile.yaml template"),
    ({"helmfile.yaml.gotmpl": "releases:\n- chart: grafana/tempo\n  {{ .Values.a }}\n"}, "helmfile --file helmfile.yaml.gotmpl template"),
    ({"main.tf": terraform('repository = "https://example.com"', f'"{NEXT}"')}, "helm get manifest traces"),
    ({"up.sh": f"helm install t grafana/tempo --version {NEXT} -f 'a b.yaml'\n", "a b.yaml": "a: 1\n"},
     f"helm template t grafana/tempo --version {NEXT} --values 'a b.yaml'"),
    ({"main.jsonnet": "import 'tempo.libsonnet'", "spec.json": "{}"}, "tk show --dangerous-allow-redirect ./")])
def test_tools_that_run_the_repositorys_commands_are_left_to_the_user(machine, files, command):
    for name in ("helm", "helmfile", "terraform", "sh", "tk", "jsonnet"):
        machine.install(name)
    assert f"{command} | tempo-admission check -" in machine.report(files)["reasons"] and machine.calls() == []


@pytest.mark.parametrize(("keys", "is_complete", "advice"), [({}, True, False), ({"secrets": ["a.yaml"]}, False, True),
                                                             ({"values": ["absent.yaml"]}, False, True), ({"nextYear": 1}, False, False)])
def test_helm_renders_a_helmfile_release_and_unread_values_keep_it_partial(machine, keys, is_complete, advice):
    machine.install("helm")
    repositories = {"repositories": [{"name": "grafana", "url": "https://example.com/charts"}]}
    report = machine.report({"helmfile.yaml": repositories | helmfile(version=NEXT, **keys)})
    [call] = machine.calls()
    assert call["words"][-5:] == [f"--version={NEXT}", "--repo=https://example.com/charts", "--", "traces", "tempo-distributed"]
    assert report["complete"] == [is_complete] and ("helmfile --file" in report["reasons"]) == advice


def test_a_forced_kind_cannot_be_rendered_but_a_pipeline_may_say_false(machine):
    assert "leave out --values" in machine.run({}, "--render", "--values").stderr
    machine.environment["TEMPO_ADMISSION_RENDER"] = "false"
    assert "--render" not in machine.run({}, "--values").stderr


def test_renders_run_at_the_same_time(machine):
    """Each waits until all have started."""
    machine.install("helm", f"while len(os.listdir('{machine.calls_in}')) < 3: time.sleep(0.01)\n{printing(manifests())}")
    files = {f"{name}.yaml": argo(version=NEXT) for name in "abc"}
    assert machine.report(files, "--jobs", "3", "--render-timeout", "30s")["complete"] == [True] * 3


def test_only_a_terminal_shows_progress(machine):
    machine.install("helm")
    assert machine.run(OWN_CHART, "--render").stderr == ""
    ours, theirs = pty.openpty()
    machine.run({}, "--render", stderr=theirs)
    os.close(theirs)
    assert b"rendered 0 of 1 installation" in os.read(ours, 4096)
    os.close(ours)


@pytest.mark.parametrize(("kind", "shown"), [("ConfigMap", 1234567), ("Secret", None)])
def test_tenants_shows_nothing_that_a_chart_made_of_a_secret(machine, kind, shown):
    machine.install("helm", printing(manifests(CONFIG + "overrides: {defaults: {global: {max_bytes_per_trace: 1234567}}}\n")))
    release = flux(NEXT, valuesFrom=[{"kind": kind, "name": "s"}])
    release["spec"]["chart"]["spec"]["sourceRef"] = {"kind": "HelmRepository", "name": "charts"}
    write(machine.repository, {
        "release.yaml": release,
        "s.yaml": an_object("v1", kind, "s", **{"stringData" if kind == "Secret" else "data": {"values.yaml": "a: b"}}),
        "source.yaml": an_object("source.toolkit.fluxcd.io/v1", "HelmRepository", "charts", spec={"url": "oci://example.com/c"})})
    done = subprocess.run([BINARY, "tenants", ".", "--render", "--format", "json"], cwd=machine.repository, env=machine.environment,
                          capture_output=True, timeout=60, check=True)
    [installation] = json.loads(done.stdout)["installations"]
    assert installation["tenants"][0]["fields"]["global.max_bytes_per_trace"]["value"] == shown


def behind_a_cluster_ip(name):
    """Two query-frontends that the queriers find through a Service which is not headless."""
    pods = deployment()
    pods["spec"]["replicas"], pods["spec"]["template"]["metadata"] = 2, {"labels": {"app": "spans"}}
    pods["spec"]["template"]["spec"]["containers"][0]["args"].append("-target=query-frontend")
    config = CONFIG + f"querier:\n  frontend_worker:\n    frontend_address: {name}:9095\n"
    door = an_object("v1", "Service", name, spec={"selector": {"app": "spans"}, "ports": [{"port": 9095}]})
    return text(pods, door) + "---" + manifests(config).split("---")[-1]


def not_headless(report):
    return [one for one in report["findings"] if one["code"] == "manifest/not-headless"]


def test_the_addresses_in_the_output_are_judged_at_the_declaration(machine):
    machine.install("helm", printing(behind_a_cluster_ip("frontend")))
    report = machine.report({"app.yaml": argo(version=NEXT)})
    (one,) = not_headless(report)
    assert one["file"] == "app.yaml" and one["hint"].startswith("line ") and "(rendered)" not in json.dumps(report)


def test_an_address_that_the_values_have_is_reported_once_and_at_its_line(machine):
    name = "traces-tempo-query-frontend"
    machine.install("helm", printing(behind_a_cluster_ip(name)))
    own = {"structuredConfig": {"querier": {"frontend_worker": {"frontend_address": f"{name}:9095"}}}}
    release = text(argo(version=NEXT, valuesObject={"tempo": own}))
    (one,) = not_headless(machine.report({"app.yaml": release}))
    assert "frontend_address" in release.splitlines()[one["fileLine"] - 1]


def test_the_output_does_not_repeat_what_the_values_show(machine):
    name = "traces-tempo-query-frontend"
    machine.install("helm", printing(behind_a_cluster_ip(name)))
    own = {"structuredConfig": {"querier": {"frontend_worker": {"frontend_address": f"{name}:9095"}}}}
    files = {"app.yaml": flux(values={"queryFrontend": {"replicas": 2}, "tempo": own})}
    machine.install("kustomize", printing(text(files["app.yaml"])))
    report = machine.report(overlay("prod", files, transformers=["t.yaml"]))
    assert machine.calls() and len(not_headless(report)) == 1

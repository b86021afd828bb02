"""Derives what a release of one of Tempo's charts does with its values, and reads and writes src/helm/charts/CHART.yaml.

The templates only say which values are worth a question. Helm gives the answers: it renders values that are their own paths, and this
module notes where they arrive. scripts/record.py is the command.
"""

import json
import re
import subprocess
import tempfile
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import-untyped]
from chart_templates import ANY_KEY, Keys, Reads, definitions_in

OUTPUT = Path(__file__).resolve().parent.parent / "src/helm/charts"
# Each check of values reads these files. The fast YAML reader takes no wrapped list, and no line over 1,024 bytes.
LINE_WIDTH = 900
HEADER = "# Written by scripts/chart_data.py. src/helm/chart_data.hpp explains the sections.\n"

# These keep their defaults while Helm is asked about tempo.yaml: the enterprise edition, the names of objects, a
# deprecated switch, the caches for single roles, a size that the template multiplies, and what the program merges itself.
FIXED = re.compile(r"enterprise|storage\.admin|\w+Override$|.*log_received_traces|memcached(?:[A-Z]|\.maxItemMemory)|"
                   r"tempo\.structuredConfig")
OPTIONAL_COMPONENTS = ("metricsGenerator", "backendScheduler", "blockBuilder", "liveStore", "gateway")
UNKNOWN_KEY = "noSuchKey"
# The charts do not render without it.
KAFKA = ("ingest", "kafka", "address")
LEFT_OUT = object()

Fact = tuple[str, str, str]  # section, name, and the value as JSON
Change = tuple[Keys, str | bool]  # a switch, and whether it is on or the word that it is set to
Scenario = frozenset[Change]
Field = tuple[Keys, str]  # of tempo.yaml, and its value as JSON


@dataclass
class Record:
    """All that is written about one release."""
    tempo: str
    facts: set[Fact]


def load(text: str) -> Any:
    return yaml.load(text, yaml.CSafeLoader)


def at(values: Any, keys: Keys) -> Any:
    for key in keys:
        values = values.get(key) if isinstance(values, dict) else None
    return values


def nested(settings: Iterable[tuple[Keys, Any]]) -> dict[str, Any]:
    """For LEFT_OUT, only the mappings above the key are made."""
    values: dict[str, Any] = {}
    for keys, value in sorted(settings, key=lambda setting: setting[0]):
        mapping = values
        for key in keys[:-1]:
            if not isinstance(mapping.get(key), dict):
                mapping[key] = {}
            mapping = mapping[key]
        if value is not LEFT_OUT:
            mapping[keys[-1]] = dict(value) if isinstance(value, dict) else value
    return values


def leaves(value: Any, keys: Keys = ()) -> Iterator[tuple[Keys, Any]]:
    if isinstance(value, dict) and value:
        for key, member in value.items():
            yield from leaves(member, (*keys, str(key)))
    else:
        yield keys, value


def helm_template(chart: Path, values: dict[str, Any]) -> str:
    """Raises ValueError, with Helm's own words, if the chart does not render."""
    done = subprocess.run(["helm", "template", "release", str(chart), "--values", "-"], input=json.dumps(values), capture_output=True,
                          text=True, check=False)
    if done.returncode != 0:
        raise ValueError(f"{chart.name}: {done.stderr.strip()}")
    return done.stdout


def tempo_containers(rendered: str) -> Iterator[dict[str, Any]]:
    for manifest in yaml.load_all(rendered, yaml.CSafeLoader):
        for container in at(manifest, ("spec", "template", "spec", "containers")) or []:
            if "-config.file=/conf/tempo.yaml" in container.get("args", []):
                yield container


class Release:
    """An unpacked chart. Its subcharts are taken out of its Chart.yaml, because a clone of the repository does not have them."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.chart = load((directory / "Chart.yaml").read_text())
        (directory / "Chart.yaml").write_text(json.dumps(self.chart | {"dependencies": []}))
        self.defaults = load((directory / "values.yaml").read_text())
        self.templates = [file.read_text() for file in sorted((directory / "templates").rglob("*")) if file.is_file()]
        self.definitions = definitions_in(self.templates)

    def reads(self, templates: Iterable[str]) -> Reads:
        reads = Reads(self.definitions)
        for template in templates:
            reads.add(template)
        return reads

    def spelled_out(self, paths: Iterable[Keys]) -> set[Keys]:
        """A computed key at the top is the name of a component; further down, it ends the path."""
        components = [key for key in self.defaults if isinstance(at(self.defaults, (key, "replicas")), int)
                      or isinstance(at(self.defaults, (key, "image")), dict)]
        whole = ((first, *keys[1:]) for keys in paths for first in (components if keys[0] == ANY_KEY else keys[:1]))
        return {keys[:keys.index(ANY_KEY)] if ANY_KEY in keys else keys for keys in whole}


def known_keys(release: Release) -> set[Keys]:
    """The keys that a template reads or values.yaml documents, except those below a free-form mapping."""
    documented = dict(leaves(release.defaults))
    reads = release.reads([*release.templates, *(text for text in documented.values() if isinstance(text, str))])
    subcharts = {(chart.get("alias", chart["name"]),) for chart in release.chart.get("dependencies", [])}
    free = release.spelled_out(reads.whole | {keys for keys in reads.named if ANY_KEY in keys[1:]})
    free |= {keys for keys in release.spelled_out(reads.tested) if not at(release.defaults, keys)}
    free |= subcharts | {("global",), ("tags",)}
    paths = release.spelled_out(reads.named) | free | set(documented)
    return {keys[:end] for keys in paths for end in range(1, len(keys) + 1)
            if not any(keys[:above] in free for above in range(end))}


def flags_for_secrets(release: Release, fields: set[Fact]) -> dict[str, dict[str, list[str]]]:
    """By container and by key, the flags that take the place of fields of tempo.yaml if the key names an existing Secret."""
    def arguments(settings: list[tuple[Keys, Any]]) -> dict[str, list[str]]:
        rendered = helm_template(release.directory, nested([*settings, (KAFKA, "kafka"), (("metricsGenerator", "enabled"), True)]))
        return {container["name"]: container["args"] for container in tempo_containers(rendered)}

    conditions = {word[1:]: name.split() for _, name, _ in sorted(fields) for word in name.split()
                  if re.fullmatch(r"!.*\.existingSecret", word)}
    plain = arguments([]) if conditions else {}
    flags: dict[str, dict[str, list[str]]] = defaultdict(dict)
    for key, beside in sorted(conditions.items()):
        settings = [word.split("=") for word in [*beside, f"{key}=secret"] if "=" in word and not word.startswith("!")]
        for name, given in arguments([(tuple(path.split(".")), word) for path, word in settings]).items():
            if added := [flag for flag in given if flag not in plain[name]]:
                flags[name][key] = added
    return flags


def containers(release: Release, keys: set[Keys], fields: set[Fact]) -> set[Fact]:
    """Where each of Tempo's containers gets its flags and tag. Fails if Helm renders a key that is not among `keys`."""
    arguments = [path for path in [*keys, ("global", "extraArgs")] if path[-1] == "extraArgs" and len(path) == 2]
    shared_tag = ("tempo", "tag") if ("tempo", "tag") in keys else ("tempo", "image", "tag")
    tags = [shared_tag, *((path[0], "image", "tag") for path in keys if path[1:] == ("image",))]
    settings: list[tuple[Keys, Any]] = [((*path[:-1], UNKNOWN_KEY), UNKNOWN_KEY) for path in keys]
    settings += [((name, "enabled"), True) for name in OPTIONAL_COMPONENTS if name in release.defaults]
    settings += [(KAFKA, "kafka"), *((path, "@" + ".".join(path)) for path in tags)]
    for path in arguments:
        marker = "-@" + ".".join(path)
        settings.append((path, {marker: ""} if isinstance(at(release.defaults, path), dict) else [marker]))
    rendered = helm_template(release.directory, nested(settings))
    if UNKNOWN_KEY in rendered:
        raise ValueError(f"{release.directory.name}: a mapping is free-form, but its templates do not show it")
    found = containers_in(release, rendered, shared_tag)
    if "compactor" not in found and at(release.defaults, ("backendScheduler", "enabled")) is False:
        # The backend scheduler takes the compactor's place.
        without = helm_template(release.directory, nested([*settings, (("backendScheduler", "enabled"), False)]))
        found["compactor"] = containers_in(release, without, shared_tag)["compactor"] | {"if": ["!backendScheduler.enabled"]}
    for name, flags in flags_for_secrets(release, fields).items():
        found[name]["flags"] = flags
    return {("containers", name, json.dumps(sources)) for name, sources in found.items()}


def containers_in(release: Release, rendered: str, shared_tag: Keys) -> dict[str, dict[str, Any]]:
    """The marked values in the flags and the tag of each container that runs Tempo."""
    found = {}
    for container in tempo_containers(rendered):
        tag = re.findall(r"@([\w.]+)", container["image"])
        sources = {"args": re.findall(r"@([\w.]+)", " ".join(container["args"])),
                   "tag": list(dict.fromkeys([*tag, ".".join(shared_tag)]))}
        name = re.sub(r"-(\w)", lambda match: match[1].upper(), container["name"])
        switch = ("backendScheduler" if name == "backendWorker" else name, "enabled")
        if at(release.defaults, switch) is not None:
            sources["if"] = [".".join(switch)]
        found[container["name"]] = sources
    return found


def without_refusals(template: str) -> str:
    """A chart refuses the markers where it checks its values, so the probe gives `fail` nothing to do."""
    return re.sub(r"(\{\{-?\s*)fail\b", r"\1$_ := print", template)


@dataclass
class ConfigProbe:
    """Renders the template of tempo.yaml for many scenarios in one call of Helm."""
    release: Release
    reads: Reads

    def marker(self, keys: Keys) -> Any:
        """The quotes of a scalar survive toYaml, and are lost where the template prints it."""
        path = "@" + ".".join(keys)
        default = at(self.release.defaults, keys)
        return {path: True} if isinstance(default, dict) or (default is None and keys in self.reads.mappings) else f"'{path}'"

    @cached_property
    def changes(self) -> list[Change]:
        """Booleans are off unless a scenario changes them, and all other values are set."""
        optional = {keys for keys in self.reads.mappings if at(self.release.defaults, keys) is None}
        switches = (self.reads.tested | optional) - {keys[:-1] for keys in self.reads.named}
        found: list[Change] = [(keys, isinstance(at(self.release.defaults, keys), bool)) for keys in switches]
        return sorted((change for change in [*found, *self.reads.compared] if not FIXED.match(".".join(change[0]))), key=str)

    def base(self) -> dict[Keys, Any]:
        values = {keys: self.marker(keys) for keys in self.reads.whole | self.reads.tested}
        values |= {keys: False for keys, is_on in self.changes if is_on is True}
        return values | {keys: at(self.release.defaults, keys) for keys in values if FIXED.match(".".join(keys))}

    def render(self, scenarios: list[Scenario]) -> list[frozenset[Field]]:
        base = self.base()
        values = [nested((base | {keys: self.marker(keys) if state is True else state or LEFT_OUT for keys, state in scenario}).items())
                  for scenario in scenarios]
        with tempfile.TemporaryDirectory() as directory:
            chart = Path(directory)
            (chart / "templates").mkdir()
            (chart / "Chart.yaml").write_text(f"apiVersion: v2\nname: {self.release.chart['name']}\nversion: 1.0.0\n")
            (chart / "templates/_helpers.tpl").write_text(without_refusals((self.release.directory / "templates/_helpers.tpl").read_text()))
            for number, one in enumerate(values):
                (chart / f"{number:05}.json").write_text(json.dumps(one))
            (chart / "templates/probe.yaml").write_text(
                '{{- define "probe" }}' + without_refusals(self.release.defaults["config"]) + "{{ end }}\n"
                '{{- range $name, $_ := .Files.Glob "*.json" }}\n'
                '# {{ include "probe" (dict "Values" ($.Files.Get $name | fromJson) "Release" $.Release "Chart" $.Chart) | toJson }}\n'
                "{{- end }}\nkind: Probe\n")
            texts = re.findall(r'(?m)^# (".*)$', helm_template(chart, {}))
        fields = {text: frozenset(self.fields(load(json.loads(text)))) for text in set(texts)}
        return [fields[text] for text in texts]

    def fields(self, config: Any) -> Iterator[Field]:
        found = dict(leaves(config))
        copied = {(keys[:-1], keys[-1]) for keys in found if keys[-1].startswith("@")}
        words = {word: self.marker(keys).strip("'") for keys, word in self.changes if isinstance(word, str)}
        for keys, value in found.items():
            if keys[-1].startswith("@"):
                yield keys[:-1], json.dumps(f"=={keys[-1][1:]}")
            elif not any(keys[:len(above)] == above and str(value).strip("'").startswith(path + ".") for above, path in copied):
                text = json.dumps(words.get(value, value) if isinstance(value, str) else value)
                text = re.sub(r'"@([\w.]+)"', r'"=\1"', re.sub(r"\"'@([\w.]+)'\"", r'"==\1"', text))
                if text != "null":
                    yield keys, re.sub(r"'@([\w.]+)'", lambda part: str(at(self.release.defaults, tuple(part[1].split(".")))), text)


def condition(change: Change, reads: Reads, *, holds: bool) -> str:
    keys, state = change
    is_negated = holds == (state is False)
    return "!" * is_negated + ".".join(keys) + (f"={state}" if isinstance(state, str) else "?" * (keys in reads.tested_for_nil))


def config_fields(probe: ConfigProbe) -> set[Fact]:
    """Changes one more switch in each scenario that gave a new field. The changes that remove a field are conditions, too.

    So it does in each scenario that only chooses a branch by a word, because all fields of the branch may be behind another switch.
    """
    changes = probe.changes
    selectors = {keys for keys, state in changes if isinstance(state, str)}
    rendered: dict[Scenario, frozenset[Field]] = {frozenset(): probe.render([frozenset()])[0]}
    smallest: dict[Field, list[Scenario]] = defaultdict(list)
    level = list(rendered)
    while level:
        larger: set[Scenario] = set()
        for scenario in level:
            new = [field for field in rendered[scenario] if not any(other <= scenario for other in smallest[field])]
            for field in new:
                smallest[field].append(scenario)
            if new or (len(scenario) == 1 and dict(scenario).keys() <= selectors):
                larger |= {scenario | {change} for change in changes if change[0] not in dict(scenario)}
        level = sorted(larger, key=lambda scenario: sorted(map(str, scenario)))
        rendered |= zip(level, probe.render(level) if level else [], strict=True)
    facts = set()
    for field, scenarios in smallest.items():
        for scenario in scenarios:
            needed = [condition(change, probe.reads, holds=True) for change in scenario]
            needed += [condition(change, probe.reads, holds=False) for change in changes
                       if field not in rendered.get(scenario | {change}, [field])]
            facts.add(("fields", " ".join(sorted(needed)), json.dumps([".".join(field[0]), json.loads(field[1])])))
    return facts


def defaults_for(release: Release, facts: set[Fact]) -> set[Fact]:
    """The chart's own values for the paths that the facts name. Those that are off or empty are left out."""
    words = {tuple(word.split(".")) for section, name, value in facts
             for word in re.findall(r"[\w.]+", name if section == "fields" else "")
             + re.findall(r'(?:"==?|"if": \[")([\w.]+)', value)}
    paths = {keys for keys in words if not any(keys[:end] in words for end in range(len(keys)))}
    return {("defaults", ".".join(keys), json.dumps(value, sort_keys=True)) for path in paths
            for keys, value in leaves(at(release.defaults, path), path) if value is not None or keys != path}


def digest(template: str) -> int:
    """FNV-1a of the characters that are not blank. The program recognizes copies of the chart's own template by it."""
    result = 2166136261
    for byte in b"".join(template.encode().split()):
        result = (result ^ byte) * 16777619 % 2**32
    return result


class Recorder:
    """Asks Helm only about releases that differ from all earlier ones in what the question depends on."""

    def __init__(self) -> None:
        self._answers: dict[object, set[Fact]] = {}

    def facts(self, release: Release) -> set[Fact]:
        reads = release.reads([release.defaults["config"]])
        probe = ConfigProbe(release, reads)
        config = (release.defaults["config"], reads.used_definitions(), str(sorted(probe.base().items())))
        if config not in self._answers:
            self._answers[config] = config_fields(probe)
        keys = known_keys(release)
        lines = (line for text in release.templates for line in re.findall(r".*(?:[eE]xtraArgs|\.tag).*", text))
        pods = (frozenset(keys), config, *lines)
        if pods not in self._answers:
            self._answers[pods] = containers(release, keys, self._answers[config])
        facts = self._answers[pods] | self._answers[config]
        facts |= defaults_for(release, facts) | {("templates", "config", json.dumps(digest(release.defaults["config"])))}
        return facts | {("keys", ".".join(path[:-1]), json.dumps(path[-1])) for path in keys}


def section_text(section: str, facts: list[Fact]) -> str:
    def flow(value: Any) -> str:
        text: str = yaml.safe_dump([value], default_flow_style=True, width=LINE_WIDTH, sort_keys=False)
        return text.strip()[1:-1].replace("\n", "\n    ")

    groups = defaultdict(list)
    for _, name, value in facts:
        groups[name].append(json.loads(value))
    lines = [f"  {section}:"]
    for name, values in groups.items():
        if section == "fields":
            lines += [f"    {json.dumps(name)}:", *(f"      - {flow(value)}" for value in values)]
        else:
            lines.append(f"    {name or json.dumps(name)}: {flow(values if section == 'keys' else values[0])}")
    return "\n".join(lines) + "\n"


def numbers(version: str) -> list[int]:
    return [int(number) for number in version.split(".")]


def facts_in(sections: dict[str, Any]) -> Iterator[Fact]:
    """The reverse of section_text."""
    for section, groups in sections.items():
        for name, written in groups.items():
            for value in written if section in ("fields", "keys") else [written]:
                yield section, name, json.dumps(value)


def read_records(text: str) -> dict[str, Record]:
    """The reverse of chart_text, by the chart's version."""
    ranges = load(text)
    records = {version: Record(tempo, set()) for tempo, versions in ranges.pop("releases").items() for version in versions}
    for words, sections in ranges.items():
        first, *end = (numbers(version) for version in re.findall(r"[=<]([\d.]+)", words))
        facts = set(facts_in(sections))
        for version, record in records.items():
            if first <= numbers(version) and (not end or numbers(version) < end[0]):
                record.facts.update(facts)
    return records


def chart_text(name: str, records: dict[str, Record]) -> str:
    """Each fact is written once for each run of releases for which it holds."""
    versions = sorted(records, key=numbers)
    releases = defaultdict(list)
    since: dict[Fact, int] = {}
    runs = defaultdict(list)
    for index, version in enumerate(versions):
        releases[records[version].tempo].append(version)
        facts = records[version].facts
        for fact in since.keys() - facts:
            runs[since.pop(fact), index].append(fact)
        since = dict.fromkeys(facts, index) | since
    for fact, first in since.items():
        runs[first, len(versions)].append(fact)
    text: str = HEADER + yaml.safe_dump({"releases": dict(releases)}, default_flow_style=None, width=LINE_WIDTH, sort_keys=False)
    for (first, end), run in sorted(runs.items()):
        text += f"{name} >={versions[first]}" + (f" <{versions[end]}" if end < len(versions) else "") + ":\n"
        for section in sorted({fact[0] for fact in run}):
            text += section_text(section, sorted(fact for fact in run if fact[0] == section))
    return text

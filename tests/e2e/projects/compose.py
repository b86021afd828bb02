"""Compose projects, and the service that real Compose makes of them, written as a Deployment with its files."""

import json
import os
from pathlib import Path, PurePosixPath

import yaml

from projects import settings
from projects.project import Refused
from projects.workload import CONFIG_MAP, deployment

NAMES = (("compose.yaml", "compose.override.yaml"), ("docker-compose.yml", "docker-compose.override.yml"))


class Service:
    """The parts of the service `tempo`, for any of the files that define it."""

    def __init__(self, project):
        self.project = project
        self.inside = project.pick(*["/etc/tempo"] * 3, "/conf", "/etc/$conf")
        self.written = self.inside.replace("$", "$$")
        self.variables = {}
        self.files = []

    def variable(self, name, value, other):
        """Some way to write the value, often with the other one where it does not count."""
        if name in self.variables or self.project.chance(0.4):
            return value
        text, self.variables[name] = self.project.pick(
            (f"${{{name}}}", value), (f"${name}", value), (f"${{{name}:-{other}}}", value),
            (f"${{{name}-{other}}}", value), (f"${{{name}:?is needed}}", value),
            (f"${{{name}:-{value}}}", None), (f"${{{name}:-{value}}}", ""))
        return text

    def image(self):
        return "grafana/tempo:" + self.variable("TEMPO_VERSION", *self.project.dice.sample(settings.TEMPOS, 2))

    def command(self):
        path = f"{self.written}/{self.variable('TEMPO_CONFIG', 'tempo.yaml', 'other.yaml')}"
        words = self.project.pick([f"-config.file={path}"], [f"--config.file={path}"], ["-config.file", path])
        if self.project.chance(0.5):
            expand = self.variable("EXPAND", *self.project.dice.sample(["true", "false"], 2))
            words.append(f"-config.expand-env={expand}")
        return self.project.pick(words, " ".join(words), " ".join(f'"{word}"' for word in words))

    def mount(self, folder, key=None):
        """Writes new files below the folder of a Compose file, and mounts one of them, or their directory."""
        source = f"settings-{len(self.files)}"
        contents = {"tempo.yaml": settings.config(self.project, f"{self.inside}/overrides.yaml"),
                    "overrides.yaml": settings.overrides(self.project)}
        for name in [key] if key else contents:
            self.files.append(os.path.normpath(f"{folder}/{source}/{name}"))
            self.project.write(self.files[-1], contents[name])
        source, target = (f"./{source}/{key}", f"{self.written}/{key}") if key else (f"./{source}", self.written)
        return self.project.pick(f"{source}:{target}", f"{source}:{target}:ro",
                                 {"type": "bind", "source": source, "target": target})

    def first(self, folder):
        keys = list(self.project.pick([None], ["tempo.yaml", "overrides.yaml"], [None, "tempo.yaml"],
                                      [None, "overrides.yaml"]))
        self.project.dice.shuffle(keys)
        return {"image": self.image(), "command": self.command(), "ports": ["3200:3200"],
                "volumes": [self.mount(folder, key) for key in keys]}

    def later(self):
        parts = {"image": self.image, "command": self.command, "environment": lambda: {"PROMPT": "$${NOT_SET}"},
                 "volumes": lambda: [self.mount(".", self.project.pick(None, "tempo.yaml", "overrides.yaml"))]}
        return {key: parts[key]() for key in self.project.dice.sample(list(parts), self.project.pick(1, 2, 3))}

    def write_variables(self):
        forms = ("{}={}\n", "{}={}\n", '{}="{}"\n', "{}='{}'\n", "export {}={}\n", "# Pinned.\n{}={}\n")
        lines = [self.project.pick(*forms).format(*pair) for pair in self.variables.items() if pair[1] is not None]
        if lines:
            self.project.write(".env", "".join(lines))


def write_project(project):
    service = Service(project)
    main, override = project.pick(*NAMES)
    extended = project.pick(None, None, "common.yaml", "shared/services.yaml")
    tempo = service.first(os.path.dirname(extended or main) or ".")
    if extended:
        project.write(extended, {"services": {"tracing": tempo}})
        tempo = {"extends": {"file": extended, "service": "tracing"}} | service.later()
    project.write(main, {"services": {"tempo": tempo, "grafana": {"image": "grafana/grafana:12.0.0"}}})
    if project.chance(0.55):
        project.write(override, {"services": {"tempo": service.later()}})
    service.write_variables()
    return service.files


def host_file(volumes, path):
    """The file that a container sees at the path: Docker mounts the shorter targets first, so the deepest one wins."""
    above = [volume for volume in volumes if PurePosixPath(path).is_relative_to(volume["target"])]
    if not above:
        raise Refused(f"nothing is mounted at {path}")
    deepest = max(above, key=lambda volume: len(volume["target"]))
    return Path(deepest["source"]) / PurePosixPath(path).relative_to(deepest["target"])


def compose(project):
    files = write_project(project)
    # Compose prints a project that it could read again, so a dollar sign is still doubled.
    printed = project.run("docker-compose", "config", "--format", "json").replace("$$", "$")
    tempo = json.loads(printed)["services"]["tempo"]
    path = PurePosixPath(next(word for word in tempo["command"] if word.endswith(".yaml")).split("=")[-1])
    read = {key: host_file(tempo["volumes"], path.parent / key) for key in (path.name, "overrides.yaml")}
    project.unread = set(files) - {str(file.resolve().relative_to(project.root.resolve())) for file in read.values()}
    return yaml.safe_dump_all([
        CONFIG_MAP | {"data": {key: file.read_text() for key, file in read.items()}},
        deployment(tempo["image"], tempo["command"], [{"name": "config", "mountPath": str(path.parent)}],
                   [{"name": "config", "configMap": {"name": CONFIG_MAP["metadata"]["name"]}}])])

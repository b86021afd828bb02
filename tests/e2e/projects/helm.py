"""Umbrella charts and scripts that call Helm, and what real Helm renders from them."""

import shutil
from pathlib import Path

import yaml

from projects import settings
from projects.project import as_yaml, merged

REPOSITORY = "https://grafana-community.github.io/helm-charts"
RELEASES = {"1.25.0": "2.9.0", "1.26.7": "2.10.1", "2.2.0": "2.10.5", "2.2.4": "2.10.8"}  # chart: its Tempo


def stand_in(folder, version):
    """Puts a stand-in for that release of the chart `tempo` into the folder."""
    shutil.copytree(Path(__file__).parent / "chart", folder)
    chart = yaml.safe_load((folder / "Chart.yaml").read_text())
    (folder / "Chart.yaml").write_text(as_yaml(chart | {"version": version, "appVersion": RELEASES[version]}))
    return folder


def render(project, version, layers, flags=()):
    """What Helm makes of the chart with these texts as values files, in their order."""
    files = []
    for number, text in enumerate(layers):
        (project.scratch / f"{number}.yaml").write_text(text)
        files += ["-f", project.scratch / f"{number}.yaml"]
    return project.run("helm", "template", "tempo", stand_in(project.scratch / "tempo", version), *files, *flags)


def file_flags(project, names):
    if len(names) > 1 and project.chance(0.5):
        return ["-f", ",".join(names)]
    return [word for name in names for word in project.pick(["-f", name], ["--values", name], [f"--values={name}"])]


def set_flags(project, prefix=()):
    flags = []
    for _ in range(project.pick(0, 1, 2)):
        chosen = [settings.setting(project) for _ in range(project.pick(1, 1, 2))]
        texts_only = all(isinstance(value, str) for _, value in chosen)
        flag = "--set-string" if project.chance(0.4 if texts_only else 0.1) else "--set"
        flags += [flag, ",".join(f"{'.'.join((*prefix, *path))}={value}" for path, value in chosen)]
    return flags


def write_script(project, chart, flags):
    words = ["helm", *project.pick(["upgrade", "--install"], ["install"]), "tempo", chart]
    command = " ".join(words)
    for flag in flags:
        quoted = project.pick(flag, flag, f'"{flag}"', f"'{flag}'") if not flag.startswith("-") else flag
        command += (" \\\n  " if flag.startswith("-") and project.chance(0.5) else " ") + quoted
    after = project.pick("", " --wait", " # --set tempo.retention=30days", " && rm -f notes.yaml")
    project.write("deploy.sh", f"#!/bin/sh\nset -eu\nhelm repo add grafana-community {REPOSITORY}\n{command}{after}\n")


def script(project):
    """A script that installs the published chart."""
    version = project.pick(*RELEASES)
    names = ["tempo-values.yaml", "site.yaml", "prod.yaml"][:project.pick(1, 2, 2, 3)]
    for name in names:
        project.write(name, settings.first_values(project) if name == names[0] else settings.later_values(project))
    groups = [file_flags(project, names), set_flags(project)]
    project.dice.shuffle(groups)
    flags = groups[0] + groups[1]
    write_script(project, "grafana-community/tempo", ["--version", version, *flags])
    return project.run("helm", "template", "tempo", stand_in(project.scratch / "tempo", version), *flags)


def write_chart(project, version):
    """Writes Chart.yaml and perhaps Chart.lock, and returns the dependency."""
    dependency = {"name": "tempo", "version": version, "repository": REPOSITORY}
    if project.chance(0.5):
        project.write("stack/Chart.lock", {"dependencies": [dict(dependency)], "generated": "2026-01-01T00:00:00Z"})
        dependency["version"] = project.pick(version, ">=1.25.0", "*")
    if project.chance(0.4):
        dependency["alias"] = "traces"
    if project.chance(0.6):
        dependency["condition"] = project.pick(dependency.get("alias", "tempo"), "tracing") + ".enabled"
    project.write("stack/Chart.yaml",
                  {"apiVersion": "v2", "name": "stack", "version": "0.1.0", "dependencies": [dependency]})
    return dependency


def umbrella(project):
    """A chart that depends on Tempo's: alone, with one environment's values, or installed by a script."""
    version = project.pick(*RELEASES)
    dependency = write_chart(project, version)
    key, condition = dependency.get("alias", "tempo"), dependency.get("condition")
    scripted = project.chance(0.65)
    count = project.pick(1, 2, 2) if scripted else project.pick(0, 1)
    names = ["stack/values-site.yaml", "stack/values-prod.yaml"][:count]
    for name in ["stack/values.yaml", *names]:
        values = {key: settings.later_values(project) if name in names else settings.first_values(project)}
        if condition and project.chance(0.6):
            values = merged(values, {condition.split(".")[0]: {"enabled": project.chance(0.65)}})
        project.write(name, values)
    flags = file_flags(project, names)
    if scripted:
        flags += set_flags(project, [key])
        if condition and project.chance(0.25):
            flags += ["--set", f"{condition}={project.pick('true', 'true', 'false')}"]
        write_script(project, "./stack", flags)
    # `helm dependency build` would download the locked release into charts/ (pkg/downloader/manager.go).
    copy = shutil.copytree(project.root, project.scratch / "built")
    stand_in(copy / "stack/charts/tempo", version)
    return project.run("helm", "template", "tempo", "./stack", *flags, folder=copy)

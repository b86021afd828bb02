#!/usr/bin/env python3
"""Writes the table of tempo.yaml's fields from what reflection found in Tempo.

    scripts/config_schema.py FIELDS LEGACY src/tempo/schema/tempo_fields.inc

FIELDS is a JSON object, which may be compressed with gzip: for each version ("2.9") a list of {path, type, kind,
default, own_reader}: every field of Tempo's configuration, "[]" after a list whose items are blocks, "{}" after such a
map. LEGACY is the same for the per-tenant overrides file, of which the flat names are taken. docs/new-tempo-version.md
says how to make both.
The format is checked: what this script does not know stops it with a message.
"""

import gzip
import json
import re
import sys
from pathlib import Path

# Named types that are lists or maps, as Go declares them. A new one is added here.
NAMED = {
    "backend.DedicatedColumnOptions": "[]backend.DedicatedColumnOption",
    "backend.DedicatedColumns": "[]backend.DedicatedColumn",
    "config.ProxyHeader": "map[string][]config.Secret",
    "flagext.StringSlice": "[]string",
    "forwarder.ConfigList": "[]forwarder.Config",
    "model.LabelNames": "[]model.LabelName",
    "overrides.RemoteWriteHeaders": "map[string]config.Secret",
}
# Named types inside lists and maps, which have no row of their own: what they are for Go.
ITEM_KINDS = {
    "backend.DedicatedColumnOption": "string",
    "cache.Role": "string",
    "config.Header": "struct",
    "config.Secret": "string",
    "model.LabelName": "string",
    "spanmetrics.Subprocessor": "int",
}
# Fields that reflection does not reach: values of an inline map.
HEADERS = "metrics_generator.storage.remote_write[].http_headers.<inline map>{}."
UNREACHED = [
    {"path": HEADERS + "files", "type": "[]string", "kind": "slice"},
    {"path": HEADERS + "secrets", "type": "[]config.Secret", "kind": "slice"},
    {"path": HEADERS + "values", "type": "[]string", "kind": "slice"},
]
SIMPLE = {
    "bool": "boolean", "int": "int_", "int32": "int32", "int64": "int64", "uint": "uint", "uint8": "uint8",
    "uint16": "uint16", "uint32": "uint32", "uint64": "uint64", "float64": "float64", "string": "string",
    "interface": "any", "interface {}": "any", "func": "any", "block": "block", "struct": "block",
}
LEGACY_BLOCK = "overrides.<legacy>"
SHARED = ("enable_legacy_overrides", "per_tenant_override_config", "per_tenant_override_period", "user_configurable_overrides")


def fail(message):
    sys.exit(f"config_schema.py: {message}")


class Types:
    """The table of Go types, each once."""

    def __init__(self):
        self.rows = {}

    def add(self, name, kind):
        """The identifier of the type; `kind` is Go's, for a named type."""
        name = name.lstrip("*")
        if name in self.rows and self.rows[name][1] != "block":
            return self.rows[name][0]
        ident = "t_" + re.sub(r"\W+", "_", name.replace("[]", "list_of_")).strip("_")
        shape = NAMED.get(name, name)
        item = key = ident
        if shape.startswith("[]"):
            own_kind = "list"
            item = self.add(shape[2:], self.item_kind(shape[2:]))
        elif shape.startswith("map["):
            own_kind = "map"
            key_name, item_name = re.fullmatch(r"map\[([^]]+)\](.*)", shape).groups()
            key = self.add(key_name, self.item_kind(key_name))
            item = self.add(item_name, self.item_kind(item_name))
        elif name == "time.Duration":
            own_kind = "duration"
        elif name == "time.Time":
            own_kind = "time"
        elif kind in SIMPLE:
            own_kind = SIMPLE[kind]
        elif kind in ("map", "slice"):
            own_kind = {"map": "map", "slice": "list"}[kind]  # it reads itself; see check()
        else:
            fail(f"type {name}: kind {kind!r} is new: teach the script and the reader what it is")
        self.rows[name] = (ident, own_kind, item, key)
        return ident

    @staticmethod
    def item_kind(name):
        name = name.lstrip("*")
        if name.startswith(("[]", "map[")) or name in SIMPLE or name in NAMED:
            return name
        return ITEM_KINDS.get(name, "struct")


def check(row, version):
    for column in ("path", "type", "kind"):
        if not isinstance(row.get(column), str):
            fail(f"{version}: {row}: no {column}")
    if row["kind"] in ("slice", "map") and not row.get("own_reader"):
        name = row["type"].lstrip("*")
        if not name.startswith(("[]", "map[")) and name not in NAMED:
            fail(f"{version}: {row['path']}: say in NAMED what {name} is")


def rows_of(fields, legacy, version):
    rows = [dict(row) for row in fields[version]]
    for row in rows:
        check(row, version)
    rows += [row for row in UNREACHED if any(r["path"].startswith(HEADERS.split("<")[0]) for r in rows)]
    shared = [r for r in rows if r["path"].startswith(tuple("overrides." + name for name in SHARED))]
    rows += [{**r, "path": r["path"].replace("overrides.", LEGACY_BLOCK + ".", 1)} for r in shared]
    for row in legacy[version]["legacy"]:
        if row["path"].startswith("<inline"):
            continue  # an inline map inside an inlined struct: go-yaml does not see it
        kind = "slice" if row["type"].startswith("[]") or NAMED.get(row["type"], "").startswith("[]") else row["type"]
        if row["type"].startswith("map[") or NAMED.get(row["type"], "").startswith("map["):
            kind = "map"
        if kind == row["type"]:
            kind = {"time.Duration": "int64", "model.Duration": "int64", "listtomap.ListToMap": "map"}.get(kind, kind)
        if kind not in SIMPLE and kind not in ("slice", "map"):
            kind = "string"
        rows.append({"path": f"{LEGACY_BLOCK}.{row['path']}", "type": row["type"], "kind": kind})
    return rows


def tree_of(fields, legacy):
    """Nested dicts: name -> {"variants": {(type, kind, default): versions}, "children": ...}."""
    root = {"children": {}, "variants": {}}
    for index, version in enumerate(fields):
        for row in rows_of(fields, legacy, version):
            node = root
            for part in re.sub(r"\[\]|\{\}", "", row["path"]).split("."):
                node = node["children"].setdefault(part, {"children": {}, "variants": {}})
                node["seen"] = node.get("seen", 0) | 1 << index
            default = row.get("default", "")
            if "\n" in default or default.startswith("?"):
                default = ""
            name = "" if row["kind"] == "block" else row["type"]
            variant = (name, row["kind"], default)
            node["variants"][variant] = node["variants"].get(variant, 0) | 1 << index
            node.setdefault("names", {})[row["kind"]] = row["type"]
    return root


def write_fields(node, depth, types, out):
    total = 0
    for name in sorted(node["children"]):
        child = node["children"][name]
        variants = child["variants"] or {("", "block", ""): child["seen"]}
        blocks = [v for v in variants if v[1] == "block"]
        for variant, versions in sorted(variants.items(), key=lambda item: item[1]):
            type_name, kind, default = variant
            if kind == "block":
                type_name = child.get("names", {}).get("block", "block")
            ident = types.add(type_name, kind)
            at = len(out)
            out.append(None)
            holds = not blocks or kind == "block"
            below = write_fields(child, depth + 1, types, out) if holds else 0
            out[at] = f"FIELD({depth}, {below}, {json.dumps(name)}, {ident}, {versions}, {json.dumps(default)})"
            total += below + 1
    return total


def read(path):
    """What the file has for each version, in the order of release."""
    data = Path(path).read_bytes()
    found = json.loads(gzip.decompress(data) if path.endswith(".gz") else data)
    return {version: found[version] for version in sorted(found, key=lambda name: [int(part) for part in name.split(".")])}


def main():
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    fields, legacy = read(sys.argv[1]), read(sys.argv[2])
    if list(fields) != list(legacy):
        fail(f"the files have different versions: {list(fields)} and {list(legacy)}")
    types, out = Types(), []
    write_fields(tree_of(fields, legacy), 0, types, out)
    with open(sys.argv[3], "w", encoding="utf-8") as file:
        file.write("// Written by scripts/config_schema.py, which says what it is: do not edit.\n")
        file.write(f"// Versions, from the lowest bit: {' '.join(fields)}.\n")
        file.write("#ifdef TYPE  // identifier, Go's name, kind, item, key\n")
        for name, (ident, kind, item, key) in types.rows.items():
            file.write(f"TYPE({ident}, {json.dumps(name)}, {kind}, {item}, {key})\n")
        file.write("#endif\n#ifdef FIELD  // depth, fields below, name, type, versions, default\n")
        file.write("\n".join(out) + "\n#endif\n")


if __name__ == "__main__":
    main()

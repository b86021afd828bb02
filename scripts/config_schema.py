#!/usr/bin/env python3
"""Writes the fields of tempo.yaml and of the overrides file from what reflection found in Tempo.

    scripts/config_schema.py FIELDS PATCHES TENANT src/tempo/schema/tempo_fields.inc

FIELDS and TENANT are JSON objects, compressed with `gzip -9n`, with an entry for the newest patch of each minor ("2.9").

An entry of FIELDS lists each exported field of app.Config whose YAML name is not "-", after RegisterFlagsAndApplyDefaults:
    path        the YAML names from the top, joined by dots; "[]" follows a list of structs and "{}" such a map;
                a field without a tag has its Go name in lower case;
                "<inline map>" is the name of an inline map, and an inlined struct adds no name
    type        Go's name of the type (%T)
    kind        "block" for a struct with exported fields, even if it decodes itself (except relabel.Regexp);
                "inline-map"; or else Go's kind; of a pointer, its target's
    default     as go-yaml v2 marshals it, without the last line break, or "?" if that fails; a block or an inline map has none
    own_reader  true if the type, or a pointer to it, has UnmarshalYAML or UnmarshalText

An entry of TENANT has "scoped" and "legacy", the fields of overrides.Overrides and overrides.LegacyOverrides. They have
only path and type: blocks are left out, types have no "*", and an inline map is called "<inline>".

PATCHES says for each patch that changed tempo.yaml ("2.9.3") which paths "came", and what the row of a changed field "was".

scripts/record.py stores a version's entries and runs this script.

A new named list or map goes into NAMED, a renamed type into RENAMED (of a tenant's field: READ_AS), a new kind into SIMPLE and GoKind.
The format is checked: what this script does not know stops it with a message.
"""

import gzip
import json
import re
import sys
from pathlib import Path
from typing import Any

# Named types that are lists or maps, as Go declares them. A new one is added here.
NAMED = {
    "backend.DedicatedColumnOptions": "[]backend.DedicatedColumnOption",
    "backend.DedicatedColumns": "[]backend.DedicatedColumn",
    "config.ProxyHeader": "map[string][]config.Secret",
    "flagext.StringSlice": "[]string",
    "forwarder.ConfigList": "[]forwarder.Config",
    "ingest.oauthbearerExtensions": "map[string]string",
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
    "tenant": "raw",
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
    "interface": "any", "interface {}": "any", "func": "any", "block": "block", "struct": "block", "raw": "raw",
}
# Named types of a tenant that are decoded exactly as another type is.
READ_AS = {
    "histograms.HistogramMethod": "string",
    "listtomap.ListToMap": "[]string",
    "overrides.HistogramMethod": "string",
}
# Types that the program knows under another name, by the name and kind that reflection finds.
RENAMED = {("config.Header", "map"): "config.ProxyHeader"}
# GoType::is_secret knows these. A secret under another name would be treated as an ordinary string.
SECRETS = ("config.Secret", "flagext.Secret")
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
    name = row["type"].lstrip("*")
    if name.endswith(".Secret") and not name.endswith(SECRETS):
        fail(f"{version}: {row['path']}: say in RENAMED whether {name} is read as {' or '.join(SECRETS)}")
    if row["kind"] in ("slice", "map") and not row.get("own_reader"):
        if not name.startswith(("[]", "map[")) and name not in NAMED:
            fail(f"{version}: {row['path']}: say in NAMED what {name} is")


def kind_of(name, fields):
    """Go's kind of a type of a tenant: tempo.yaml has the same types in its defaults."""
    kinds = (row["kind"] for rows in fields.values() for row in rows if row["type"].lstrip("*") == name)
    return next(kinds, None) or fail(f"type {name} is in no field of tempo.yaml")


def order_of(version):
    return [int(part) for part in version.split(".")]


def editions_of(fields, patches):
    """The fields by the first release that has exactly these, in the order of release: "2.9", "2.9.2", "2.10"."""
    editions = {}
    for minor, rows in fields.items():
        for patch in sorted((name for name in patches if name.startswith(minor + ".")), key=order_of, reverse=True):
            editions[patch] = rows
            came, was = patches[patch].get("came", []), {row["path"]: row for row in patches[patch].get("was", [])}
            if unknown := {*came, *was} - {row["path"] for row in rows}:
                fail(f"{patch} has no field {min(unknown)}")
            below = tuple(path + mark for path in came for mark in ".[{")
            rows = [was.get(row["path"], row) for row in rows if not (row["path"] + ".").startswith(below)]
        editions[minor] = rows
    return {name: editions[name] for name in sorted(editions, key=order_of)}


class VersionSets:
    """The sets of versions that fields have, each once, as expressions of C++."""

    def __init__(self):
        self.rows = {}

    def add(self, bits, names):
        """The identifier of the set that has a bit for each of `names`, the oldest lowest."""
        starts = [name.replace(".", "_") for name in names]
        edges = [start for index, start in enumerate(starts) if (bits ^ bits << 1) >> index & 1]
        runs = [edges[index:index + 2] for index in range(0, len(edges), 2)]
        ident = "_and_".join("from_" + "_before_".join(run) for run in runs)
        self.rows[ident] = " | ".join(
            f"VersionSet::{'between' if run[1:] else 'since'}({', '.join('Version::v' + edge for edge in run)})" for run in runs)
        return ident


def without_wrappers(rows):
    """A struct that NAMED knows is read as that map, so what reflection found in it are no keys."""
    wrappers = {row["path"] for row in rows if row.get("kind") == "block" and row.get("type") in NAMED}
    return [{**row, "kind": "map"} if row["path"] in wrappers else row
            for row in rows if row["path"].rpartition(".")[0] not in wrappers]


def rows_of(fields, tenant, version):
    rows = [{**row, "type": RENAMED.get((row.get("type"), row.get("kind")), row.get("type"))} for row in fields[version]]
    rows = without_wrappers(rows)
    for row in rows:
        check(row, version)
    rows += [row for row in UNREACHED if any(r["path"].startswith(HEADERS.split("<")[0]) for r in rows)]
    shared = [r for r in rows if r["path"].startswith(tuple("overrides." + name for name in SHARED))]
    rows += [{**r, "path": r["path"].replace("overrides.", LEGACY_BLOCK + ".", 1)} for r in shared]
    for row in tenant[".".join(version.split(".")[:2])]["legacy"]:
        if row["path"].startswith("<inline"):
            continue  # an inline map inside an inlined struct: go-yaml does not see it
        rows.append({"path": f"{LEGACY_BLOCK}.{row['path']}", "type": row["type"], "kind": kind_of(row["type"], fields)})
    return rows


def tree_of(fields, tenant):
    """Nested dicts: name -> {"variants": {(type, kind, default): versions}, "children": ...}."""
    root = {"children": {}, "variants": {}}
    for index, version in enumerate(fields):
        for row in rows_of(fields, tenant, version):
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


def write_fields(node, depth, within, add, out):
    """Appends the rows of the versions `within`; `add` gives the identifiers of a type and of a set of versions."""
    total = 0
    for name in sorted(node["children"]):
        child = node["children"][name]
        variants = child["variants"] or {("", "block", ""): child["seen"]}
        blocks = [v for v in variants if v[1] == "block"]
        for variant, versions in sorted(variants.items(), key=lambda item: item[1]):
            if not versions & within:
                continue
            type_name, kind, default = variant
            if kind == "block":
                type_name = child.get("names", {}).get("block", "block")
            idents = add(type_name, kind, versions & within)
            at = len(out)
            out.append(None)
            holds = not blocks or kind == "block"
            below = write_fields(child, depth + 1, versions & within, add, out) if holds else 0
            out[at] = f"FIELD({depth}, {below}, {json.dumps(name)}, {idents}, {json.dumps(default)})"
            total += below + 1
    return total


def tenant_tree(tenant, form):
    """Nested {name, path, type, versions, children}, in the order of Go's structs."""
    root = {"children": []}
    for index, version in enumerate(tenant):
        for row in tenant[version][form]:
            node, parts = root, row["path"].replace("<inline>", "<inline map>").split(".")
            for depth, part in enumerate(parts, 1):
                node = child_of(node, part.removesuffix("[]"), 1 << index)
                node["path"] = ".".join(parts[:depth]).removesuffix("[]")
            name = READ_AS.get(row["type"], row["type"])
            if node.setdefault("type", name) != name:
                fail(f"{version}: {row['path']} was {node['type']} and is {name}: say in READ_AS what both are")
    return root


def child_of(node, name, version_bit):
    """Marks a child as known to the version. A new one goes behind those that the version has so far."""
    children = node["children"]
    child = next((child for child in children if child["name"] == name), None)
    if child is None:
        child = {"name": name, "versions": 0, "children": []}
        known = [place for place, other in enumerate(children, 1) if other["versions"] & version_bit]
        children.insert(0 if name.startswith("<") else max(known, default=0), child)
    child["versions"] |= version_bit
    return child


def shape_of(node):
    return node.get("type"), node["versions"], {child["name"]: shape_of(child) for child in node["children"]}


def fields_in_sections(node):
    for child in node["children"]:
        yield from [child] if "type" in child else fields_in_sections(child)


def twins_of(name: str, scoped: dict[str, Any]) -> list[dict[str, Any]]:
    """The scoped fields that a flat name can mean: it is a field's name or whole path, or else the end of its path."""
    paths = [(field["path"].replace(".", "_"), field) for field in fields_in_sections(scoped)]
    return ([field for path, field in paths if name in (field["name"], path)]
            or [field for path, field in paths if path.endswith("_" + name)])


def in_both_formats(tenant):
    """The keys of a tenant: the scoped ones, then the flat ones, each with the scoped path that it sets."""
    scoped = tenant_tree(tenant, "scoped")
    keys = {child["name"]: {**child, "format": "scoped"} for child in scoped["children"]}
    for flat in tenant_tree(tenant, "legacy")["children"]:
        name = flat["name"]
        twins = [keys[name]] if name in keys else twins_of(name, scoped)
        if [shape_of(twin) for twin in twins] != [shape_of(flat)]:
            fail(f"the flat field {name} must have exactly one scoped field with its name, type and versions")
        keys[name] = {**twins[0], "name": name, "format": "both" if name in keys else "flat"}
    return list(keys.values())


def tenant_rows(node, depth, form, add):
    form = node.get("format", form)
    below = [row for child in node["children"] for row in tenant_rows(child, depth + 1, form, add)]
    name, path = json.dumps(node["name"]), json.dumps(node["path"])
    return [f"OVERRIDE({depth}, {len(below)}, {name}, {add(node)}, {path}, {form})", *below]


def overrides_rows(fields, tenant, types, sets):
    root = {"name": "overrides", "path": "", "versions": (1 << len(tenant)) - 1, "children": in_both_formats(tenant)}

    def add_type(node):
        if node is root:
            return types.add("map[string]tenant", "map")
        return types.add(node["type"], kind_of(node["type"], fields)) if "type" in node else types.add("block", "block")

    return tenant_rows(root, 0, "both", lambda node: f"{add_type(node)}, {sets.add(node['versions'], tenant)}")


def read(path):
    """What the file has for each version, in the order of release."""
    data = Path(path).read_bytes()
    found = json.loads(gzip.decompress(data) if path.endswith(".gz") else data)
    return {version: found[version] for version in sorted(found, key=order_of)}


def main():
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    fields, patches, tenant = map(read, sys.argv[1:4])
    if list(fields) != list(tenant):
        fail(f"the files have different versions: {list(fields)} and {list(tenant)}")
    types, sets, out = Types(), VersionSets(), []
    editions = editions_of(fields, patches)

    def add(type_name, kind, versions):
        return f"{types.add(type_name, kind)}, {sets.add(versions, editions)}"

    write_fields(tree_of(editions, tenant), 0, (1 << len(editions)) - 1, add, out)
    overrides = overrides_rows(fields, tenant, types, sets)
    with open(sys.argv[4], "w", encoding="utf-8") as file:
        file.write("// Written by scripts/config_schema.py, which says what it is: do not edit.\n")
        file.write("#ifdef VERSIONS  // identifier, set\n")
        file.writelines(f"VERSIONS({ident}, {sets.rows[ident]})\n" for ident in sorted(sets.rows))
        file.write("#endif\n#ifdef TYPE  // identifier, Go's name, kind, item, key\n")
        for name, (ident, kind, item, key) in types.rows.items():
            file.write(f"TYPE({ident}, {json.dumps(name)}, {kind}, {item}, {key})\n")
        file.write("#endif\n#ifdef FIELD  // depth, fields below, name, type, versions, default\n")
        file.write("\n".join(out) + "\n#endif\n")
        file.write("#ifdef OVERRIDE  // depth, fields below, name, type, versions, scoped path, format\n")
        file.write("\n".join(overrides) + "\n#endif\n")


if __name__ == "__main__":
    main()

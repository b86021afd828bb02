"""YAML texts that cost time to read or to judge, each at a size that is asked for: SHAPES[name](bytes) -> text.

One for every loop there is. What they have in common is said by `overrides()`: a tenant that is good, and one that is
the shape. The cost table (instruction_shapes.py) and whoever looks for costs by chance start from these.
"""

import base64
import functools
import itertools
import struct
import zlib

GOOD = "overrides:\n  good: {ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}}\n"
LIMITS = "ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}"


def overrides(rest):
    return GOOD + rest


def repeat(size, piece, start="", end=""):
    """`piece` as often as it fits; {n} in it is a number."""
    parts, length, n = [start], len(start) + len(end), 0
    while length < size:
        part = piece.replace("{n}", str(n))
        parts.append(part)
        length += len(part)
        n += 1
    return "".join(parts) + end


def nest(size, opening="[", closing="]", inner="", repairs=0):
    depth = size // (len(opening) + len(closing))
    oddities = "".join(f'  b{n}: "\\\'"\n' for n in range(repairs))
    return overrides("  a: " + opening * depth + inner + closing * depth + "\n" + oddities)


def nests(size, count):
    depth = size // (2 * count)
    return overrides("".join(f"  a{n}: " + "[" * depth + "]" * depth + "\n" for n in range(count)))


def flat_with_repairs(size):
    oddities = "".join(f'  b{n}: "\\\'"\n' for n in range(63))
    return overrides("  a: [" + "1," * (size // 2) + "]\n" + oddities)


def repairs_everywhere(size):
    return overrides(repeat(size, "a:,", "  a: [", "]\n"))


def aliases(size):
    return overrides("  a: &a {" + LIMITS + "}\n" + repeat(size, "  t{n}: *a\n"))


def wide_aliases(size):
    block = "".join(f", x{n}: 1" for n in range(max(1, size // 40)))
    return overrides("  a: &a {" + LIMITS + block + "}\n" + repeat(size // 2, "  t{n}: *a\n"))


def alias_tower(size):
    floors = "".join(f"  a{n}: &a{n} [*a{n - 1}, *a{n - 1}, 1, 1, 1, 1]\n" for n in range(1, 16))
    return overrides("  a0: &a0 [1]\n" + floors + repeat(size, "  b{n}: *a9\n"))


def merges(size):
    return overrides("  a: &a {" + LIMITS + "}\n" + repeat(size, "  t{n}: {<<: *a}\n"))


def wide_merges(size):
    block = "".join(f", x{n}: 1" for n in range(max(1, size // 60)))
    return overrides("  a: &a {" + LIMITS + block + "}\n" + repeat(size // 2, "  t{n}: {<<: *a, y: 1}\n"))


def merges_of_long_keys(size):
    keys = "".join(f", ? {'k' * 900}{n}\n    : 1" for n in range(max(1, size // 4000)))
    return overrides("  a: &a {" + LIMITS + keys + "}\n" + repeat(size // 2, "  t{n}: {<<: *a, y: 1}\n"))


def quoted_merges(size):
    return overrides("  a: &a {" + LIMITS + "}\n" + repeat(size, '  t{n}: {"<<": *a}\n'))


def blank_gap(size):
    return overrides("  a: 'x" + " " * (size // 3) + "y " * (size // 3) + "'\n")


def literal_gap(size):
    return overrides("  a: |\n    x" + "\n" * (size // 3) + repeat(size // 3, "    y\n"))


def directives(size):
    return repeat(size, "%TAG !a{n}! b\n", "", "---\n") + GOOD


def read_again(tenant):
    """libyaml starts again after each comma in a tag, which only go-yaml allows."""
    return overrides(tenant + "  z: [" + "!a,b c, " * 3000 + "]\n")


def tagged(size):
    return "".join(f"%TAG !a{n}! b\n" for n in range(200)) + "---\n" + overrides(
        repeat(size, "!a199!x y,", "  a: [", "]\n"))


@functools.cache
def colliding_names(count):
    """Names of 48 bytes with one value of libstdc++'s std::hash: each third comes from a list that leads to one state."""
    wrap, factor = 1 << 64, 0xC6A4A7935BD1E995
    inverse, letters = pow(factor, -1, wrap), "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"

    def mixed(value, times):
        value = value * times % wrap
        return (value ^ value >> 47) * times % wrap

    def thirds(state):
        found = []
        for number in itertools.count(1 << 32):
            first = "".join(letters[number >> 6 * n & 63] for n in range(8))
            after = (state ^ mixed(int.from_bytes(first.encode(), "little"), factor)) * factor % wrap
            second = mixed(after ^ 1, inverse).to_bytes(8, "little")
            if all(0x20 < byte < 0x7F and byte != ord("'") for byte in second):
                found.append(first + second.decode())
            if len(found) ** 3 >= count:
                return found

    start = 0xC70F6907 ^ 48 * factor % wrap
    names = itertools.product(thirds(start), *[thirds(factor)] * 2)
    return ["".join(name) for name in itertools.islice(names, count)]


def names_that_collide(size):
    return overrides("  1: {}\n" + "".join(f"  '{name}': {{}}\n" for name in colliding_names(size // 57)))


def of_lines(line, start=""):
    return lambda size: overrides(repeat(size, line, start))


# name -> text of about so many bytes
SHAPES = {
    "ordinary tenants": of_lines("  t{n}:\n    ingestion:\n      rate_limit_bytes: 15000000\n"
                                 "      burst_size_bytes: 20000000\n"),
    "ordinary tenants with an anchor": of_lines(
        "  t{n}:\n    ingestion:\n      rate_limit_bytes: 15000000\n      burst_size_bytes: 20000000\n",
        "  a: &a {" + LIMITS + "}\n"),
    "tenants in flow form": of_lines("  t{n}: {" + LIMITS + "}\n"),
    "aliases of a long key beside a quoted merge": lambda size: overrides(
        repeat(size // 3, "  t{n}: *a\n", "  a: &a {'<<': {}, ? " + "1" * (size // 2) + "x : 1}\n")),
    "aliases of a long tenant name": lambda size: overrides("  '<<': [&a {? " + "k" * (size - 1000) + " : {}}" + ", *a" * 180 + "]\n"),
    "aliases of wrong entries": lambda size: overrides(repeat(
        size // 4, "k{n}: x, ", "  a: &a {metrics_generator: {processor: {span_metrics: {intrinsic_dimensions: {", "}}}}}\n")
        + "".join(f"  t{n}: *a\n" for n in range(8))),
    "one entry merged again and again": lambda size: overrides(
        repeat(size // 3, "{a: 1}, ", "  a: {cost_attribution: {dimensions: {'<<': [", "]}}}\n")),
    "one tenant merged again and again": lambda size: overrides(repeat(size // 3, "{a: {}}, ", "  '<<': [", "]\n")),
    "nest of lists": nest,
    "nest of lists as deep as may be": lambda size: overrides(repeat(size, "[" * 98 + "]" * 98 + ",", "  a: [", "]\n")),
    "nest of lists on lines": lambda size: nest(size, "[\n"),
    "nest of maps": lambda size: nest(size, "{a: ", "}", "1"),
    "nest of blocks": lambda size: overrides("  a:\n    " + "- " * (size // 2) + "x\n"),
    "nest with repairs": lambda size: nest(size, repairs=63),
    "four nests": lambda size: nests(size, 4),
    "much in the deep": lambda size: nest(size // 2, inner="a," * (size // 4)),
    "keys that are lists": lambda size: overrides(repeat(size, "[" * 200 + "]: x" * 200 + ",", "  a: [", "]\n")),
    "flat with repairs": flat_with_repairs,
    "repairs everywhere": repairs_everywhere,
    "flow list": lambda size: overrides(repeat(size, "1,", "  a: [", "]\n")),
    "flow map": lambda size: overrides(repeat(size, "k{n}: 1,", "  a: {", "}\n")),
    "anchors": of_lines("  t{n}: &a{n} {" + LIMITS + "}\n"),
    "long anchors": of_lines("  t{n}: &" + "a" * 500 + "{n} {" + LIMITS + "}\n"),
    "aliases": aliases,
    "aliases of a wide tenant": wide_aliases,
    "alias tower": alias_tower,
    "unknown aliases": of_lines("  t{n}: *a{n}\n"),
    "merges": merges,
    "merges of a wide tenant": wide_merges,
    "merges of long keys": merges_of_long_keys,
    "quoted merges": quoted_merges,
    "duplicate keys": of_lines("  t: {" + LIMITS + "}\n"),
    "duplicate fields": lambda size: overrides(repeat(size, "    x: 1\n", "  t:\n")),
    "keys of one long beginning": of_lines("  " + "t" * 900 + "{n}: {}\n"),
    "names that collide": names_that_collide,
    "a long unknown field in many tenants": lambda size: overrides(
        "  a: &a {" + LIMITS + ", ? " + "k" * (size // 2) + "\n    : 1}\n" + repeat(size // 2, "  t{n}: {<<: *a}\n")),
    "unknown fields": lambda size: overrides(repeat(size, "    x{n}: 1\n", "  t:\n")),
    "misspelled fields": lambda size: overrides(repeat(size, "      rate_limit_byte{n}: 1\n", "  t:\n    ingestion:\n")),
    "null tenants": of_lines("  t{n}:\n"),
    "headers": lambda size: overrides(repeat(
        size, "        X-H{n}: v\n", "  t:\n    metrics_generator:\n      remote_write_headers:\n")),
    "dimensions": lambda size: overrides(repeat(
        size, "          d{n}: x\n", "  t:\n    cost_attribution:\n      dimensions:\n")),
    "credentials in a flat tenant": lambda size: overrides(
        "  t:\n    ingestion_rate_limit_bytes: 1\n    forwarders: ['" + "Bearer abc " * (size // 22) + "a:b " * (size // 8)
        + "']\n"),
    "colons in a flat tenant": lambda size: overrides(
        "  t:\n    ingestion_rate_limit_bytes: 1\n    forwarders: ['a" + ":b" * (size // 2) + "']\n"),
    "colons in many flat tenants": lambda size: overrides(repeat(
        size, "  t{n}:\n    ingestion_rate_limit_bytes: 1\n    forwarders: ['a" + ":abcde" * 333 + "']\n")),
    "colons in lists without brackets": lambda size: overrides(repeat(
        size, "  t{n}:\n    forwarders: 'a" + ",b:c" * 500 + "'\n")),
    "long quoted scalar": lambda size: overrides('  a: "' + "x\\n" * (size // 3) + '"\n'),
    "long scalar of many words": lambda size: overrides("  a: '" + "y " * (size // 2) + "'\n"),
    "long scalar of many lines": lambda size: overrides("  a: '" + "y\n    " * (size // 6) + "'\n"),
    "no ASCII": lambda size: overrides(repeat(size // 2, "\u00e4,", "  a: [", "]\n")),
    "numbers": lambda size: overrides(repeat(size, "0x1_0,1e9,", "  a: [", "]\n")),
    "keys that look like numbers": lambda size: overrides(repeat(size, "1" * 28 + "x : 1,\n", "  a: {", "}\n")),
    "keys with a tilde that look like numbers": lambda size: overrides(repeat(size, "~" + "1" * 28 + " : 1,\n", "  a: {", "}\n")),
    "timestamps": lambda size: overrides(repeat(size, "2024-01-01,", "  a: [", "]\n")),
    "a gap, then words": blank_gap,
    "a gap in a literal": literal_gap,
    "blank lines": lambda size: overrides("\n" * size),
    "comments": of_lines("  # c\n"),
    "directives": directives,
    "tags of many directives": tagged,
    "commas in one long tag": lambda size: overrides("  a: [!!str" + ",!" * (size // 2) + " a]\n"),
    "brackets in one long tag": lambda size: overrides("  a: !!str" + "[]" * (size // 2) + " a\n"),
    "commas in many tags": lambda size: overrides(repeat(size, "!a,b c, ", "  a: [", "]\n")),
    "signs of a tag that are read again": lambda size: read_again("  a: [!" + ";~'()" * (size // 5) + " a]\n"),
    "colons that are read again": lambda size: read_again("  a: [x" + ":x" * (size // 2) + "]\n"),
    "colons that are read ahead again": lambda size: overrides("  a: [[" + "!a," * 300 + "x" + ":x" * (size // 2) + "]]\n"),
    "tags": lambda size: overrides(repeat(size, "!!str a,", "  a: [", "]\n")),
    "documents": lambda size: overrides("---\na: 1\n" * (size // 9)),
    "question marks": of_lines("  ? t{n}\n  : {}\n"),
}


# Shapes that a policy of their own makes costly: name -> (data key, rules, text of about so many bytes).
def rules(*each):
    return "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nmode: enforce\ntenants:\n" + "".join(
        f"- {{name: r{n}, selector: {{}}, {rule}}}\n" for n, rule in enumerate(each))


DECLARED = "keys: [tenants.yaml], format: tenants"
OVERRIDES = "keys: [overrides.yaml], format: overrides"
MANY_LIMITS = "limits: [" + ", ".join(
    f"{{path: ingestion.rate_limit_bytes, max: {20_000_000 + n}}}" for n in range(40)) + "]"


def declared(size):
    return repeat(size, "- name: team-{n}\n  display_name: Team {n}\n  status: active\n", "tenants:\n")


def short_declared(size):
    return repeat(size, "- name: t{n}\n", "tenants:\n")


def limits(what, count):
    return "limits: [" + ", ".join(f"{{path: {FIELDS[n % len(FIELDS)]}, {what}}}" for n in range(count)) + "]"


FIELDS = [f"ingestion.{name}" for name in ("rate_limit_bytes", "burst_size_bytes", "max_traces_per_user", "tenant_shard_size")]


def other_ordinary(size):
    return ORDINARY(size).replace("15000000", "25000000")


ORDINARY = SHAPES["ordinary tenants"]
UNDER_POLICIES = {
    "declared tenants": ("tenants.yaml", rules(DECLARED), declared),
    "declared tenants of other names": (
        "tenants.yaml", rules(DECLARED + ", tenantIds: {charset: dns-label, maxLength: 1, pattern: 'x.*', deny: ['t*']}"),
        short_declared),
    "declared tenants under many globs": (
        "tenants.yaml", rules(DECLARED + ", tenantIds: {deny: [" + ", ".join(f"'*a{n}*b'" for n in range(100)) + "]}"),
        short_declared),
    "URLs without a password": (
        "tenants.yaml", rules(DECLARED), lambda size: f"tenants: [{{name: team, display_name: '{'://' * (size // 3)}'}}]\n"),
    "colons in a declared name": (
        "tenants.yaml", rules(DECLARED + ", tenantIds: {charset: dns-label}"), lambda size: f"tenants: [{{name: '{'://' * (size // 3)}'}}]\n"),
    "blank lines after a declared error": (
        "tenants.yaml", rules(DECLARED), lambda size: "tenants: [{name: team}, {name: team}]" + "\n" * size),
    "removed tenants": (
        "tenants.yaml", rules(DECLARED + ", changes: {removalAnnotation: example.com/remove}"), short_declared),
    "tenants under limits": ("overrides.yaml", rules(OVERRIDES + ", " + MANY_LIMITS), ORDINARY),
    "tenants above many bounds": ("overrides.yaml", rules(OVERRIDES + ", " + MANY_LIMITS),
        of_lines("  t{n}: {ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000}}\n")),
    "tenants of other namespaces": (
        "overrides.yaml", rules(OVERRIDES + ", tenantIds: {allow: [" + ", ".join("'{{ namespace }}_*a%d*b'" % n for n in range(100)) + "]}"),
        ORDINARY),
    "tenants with listed fields": (
        "overrides.yaml", rules(OVERRIDES + f", allowedFields: [read, global, compaction, metrics_generator, {', '.join(FIELDS)}]"), ORDINARY),
    "tenants with unlisted fields": ("overrides.yaml", rules(OVERRIDES + ", allowedFields: [read]"), ORDINARY),
    "tenants under many rules": ("overrides.yaml", rules(*[OVERRIDES] * 20), ORDINARY),
    "tenants under rules of each version": (
        "overrides.yaml", rules(*[OVERRIDES + f", tempoVersion: '{v}'" for v in ("2.9", "2.10", "3.0")]), ORDINARY),
    "regular expressions for each version": (
        "overrides.yaml", rules(*[OVERRIDES + f", tempoVersion: '{v}'" for v in ("2.9", "2.10", "3.0")]),
        lambda size: overrides(repeat(
            size, "{key: span.a, value: '(a|b{n}){99}'}, ", "  t: {metrics_generator: {processor: {span_metrics: "
            "{filter_policies: [{include: {match_type: regex, attributes: [", "]}}]}}}}\n"))),
    "tenants under changes": (
        "overrides.yaml", rules(OVERRIDES + ", changes: {immutable: [ingestion.rate_limit_bytes]}"), ORDINARY),
    "tenants without what many limits require": ("overrides.yaml", rules(OVERRIDES + ", " + limits("required: true", 26)),
        lambda size: overrides(repeat(size, "  t{n}: {read: {}}\n"))),
    "placeholders under many limits": (
        "overrides.yaml", "tempo: {expandEnv: true}\n" + rules(OVERRIDES + ", " + limits("min: 1", 26)),
        lambda size: overrides(repeat(size, "      ${A{n}}: 1\n", "  t:\n    ingestion:\n"))),
    "a long list under many limits": (
        "overrides.yaml", rules(OVERRIDES + ", limits: [" + ", ".join(
            f"{{path: metrics_generator.processors, allowed: [x{n}, y, z]}}" for n in range(26)) + "]"),
        lambda size: overrides("  t:\n    metrics_generator:\n      processors: [" + "a," * (size // 2) + "]\n")),
}


def empty_blocks(size):
    """gzip of "overrides: {}" after blocks that describe codes and use none; base64 of about so many bytes."""
    bits, count = [], 0

    def write(value, width):
        bits.extend(value >> n & 1 for n in range(width))

    write(0, 1), write(2, 2), write(0, 10), write(14, 4)  # dynamic codes: 257 lengths, 1 distance, 18 lengths of lengths
    for symbol in (16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1):
        write(symbol in (18, 1), 3)
    for value, width in ((1, 1), (127, 7), (1, 1), (107, 7), (0, 1), (0, 1), (0, 1)):
        write(value, width)
    count = size * 3 // 4 * 8 // len(bits)
    bits = bits * count
    write(1, 1), write(0, 2), write(0, -len(bits) % 8)
    text = b"overrides: {}\n"
    blocks = bytes(sum(bit << n for n, bit in enumerate(bits[at:at + 8])) for at in range(0, len(bits), 8))
    packed = (b"\x1f\x8b\x08\0\0\0\0\0\0\3" + blocks + struct.pack("<HH", len(text), len(text) ^ 0xFFFF) + text
              + struct.pack("<II", zlib.crc32(text), len(text)))
    return base64.b64encode(packed).decode()


def removal(size):
    keys = [f"k{n}.yaml" for n in range(6)]
    names = repeat(size, "{n},")
    return ({"data": {key: overrides("  new: {}\n") for key in keys}, "annotations": {"example.com/remove": names}},
            {"data": {key: overrides("  t: {}\n") for key in keys}})


def changed(size):
    return {"data": {"overrides.yaml": other_ordinary(size)}}, {"data": {"overrides.yaml": ORDINARY(size)}}


def forwarders_and_config(size):
    data = {"overrides.yaml": overrides(repeat(size, "  t{n}: {forwarders: [x]}\n")),
            "tempo.yaml": "overrides: {per_tenant_override_config: /conf/overrides.yaml}\n"}
    return {"data": {**data, "tempo.yaml": data["tempo.yaml"] + "# new\n"}}, {"data": data}


def forwarders_in_both(size):
    """The tenant names the last forwarder of tempo.yaml again and again."""
    known = repeat(size // 4, "{name: f{n}, backend: otlpgrpc}, ", "distributor: {forwarders: [",
                   "{name: zzzzz, backend: otlpgrpc}]}\n")
    tenant = repeat(size // 4, "zzzzz, ", "  a: {forwarders: [", "]}\n")
    return {"data": {"overrides.yaml": overrides(tenant), "tempo.yaml": known}}, None


def references_and_tenants(size):
    """Each reference in place of a key is compared by the whole of a long tempo.yaml."""
    config = repeat(size // 16, "  ${A{n}}: 1\n", "#" + "x" * (size // 4) + "\nserver:\n")
    tenants = overrides(repeat(size // 4, "  t{n}: {forwarders: [x]}\n"))
    return {"data": {"overrides.yaml": tenants, "tempo.yaml": config}}, None


def config_update(start, piece, end):
    """A comment is added to a tempo.yaml."""
    def shape(size):
        text = repeat(size, piece, start, end + "\n")
        return {"data": {"tempo.yaml": text + "# new\n"}}, {"data": {"tempo.yaml": text}}
    return shape


DEFAULTS = "overrides: {defaults: {"
REMOTE_WRITE = "metrics_generator: {storage: {remote_write: ["
KAFKA = "distributor: {receivers: {kafka: {"
# Shapes of tempo.yaml: name -> (start, what is repeated, end).
CONFIGS = {
    "unknown fields": ("server:\n", "  http_listen_port{n}: 1\n", ""),
    "duplicate fields": ("server:\n", "  http_listen_port: 1\n", ""),
    "wrong items": ("memberlist: {join_members: [", "[], ", "]}"),
    "extensions": (DEFAULTS, "x{n}: 1, ", "}}"),
    "merged nulls": ("server: {<<: [", "{http_listen_port: ~}, {grpc_listen_port: 1}, ", "]}"),
    "merged receivers": ("distributor: {<<: [", "{receivers: {otlp/{n}: {}}}, ", "]}"),
    "credentials": (KAFKA, "k{n}: {password: hunter2}, ", "}}}"),
    "references": (KAFKA, "k{n}: '${A{n}:-b}', ", "}}}"),
    "aliases of a long string": (KAFKA + "a: &a " + "x" * 20_000 + ", b: [", "*a, ", "]}}}"),
    "caches": ("cache: {caches: [", "{roles: [r{n}], redis: {}}, ", "]}"),
    "empty caches": ("cache: {caches: [", "{}, ", "]}"),
    "unknown receivers": ("distributor: {receivers: {", "zipki{n}: , ", "}}"),
    "aliases of a long URL": (REMOTE_WRITE + "&a {url: 'http://a/" + "x" * 20_000 + "'}, ", "*a, ", "]}}"),
    "colons in a duration": ("querier: {extra_query_delay: 'a", ",b:c", "'}"),
    "colons in a TLS version": (REMOTE_WRITE + "{url: 'http://a', oauth2: {tls_config: {max_version: 'a", ",b:c", "'}}}]}}"),
    "columns": ("storage: {trace: {block: {parquet_dedicated_columns: [", "{name: c{n}, type: string, scope: span}, ", "]}}}"),
    "remote writes": (REMOTE_WRITE, "{url: 'http://a/{n}', name: n{n}}, ", "]}}"),
    "headers": (REMOTE_WRITE + "{url: 'http://a', headers: {", "H{n}: v, ", "}}]}}"),
    "relabelings": (REMOTE_WRITE + "{url: 'http://a', write_relabel_configs: [", "{action: drop, regex: '(a|b{n}){99}'}, ",
                    "]}]}}"),
    "default dimensions": (DEFAULTS + "cost_attribution: {dimensions: {", "d{n}: x{n}, ", "}}}}"),
    "targets": ("target: '", "t{n},", "'"),
}
CONFIG_LIMITS = rules(OVERRIDES) + ("tempo: {expandEnv: true}\nconfigs: [{name: c, selector: {}, key: tempo.yaml, "
                                    "limits: [{path: server.http_listen_port, min: 1024}]}]\n")
BOTH_FILES = rules(OVERRIDES) + "configs: [{name: c, selector: {}, key: tempo.yaml}]\n"
THREE_TIMES = rules(*[OVERRIDES] * 3)
PACKED = "overrides.yaml.gz"

# Shapes of whole objects: name -> (rules, the new object and the stored one, or None, at about so many bytes).
OBJECTS = {
    **{f"tempo.yaml: {name}": (CONFIG_LIMITS, config_update(*parts)) for name, parts in CONFIGS.items()},
    "gzip of empty blocks": (THREE_TIMES, lambda size: ({"binaryData": {PACKED: empty_blocks(size)}}, None)),
    "gzip of empty blocks, stored too": (
        THREE_TIMES, lambda size: ({"binaryData": {PACKED: empty_blocks(size)}, "annotations": {"a": "b"}},
                                   {"binaryData": {PACKED: empty_blocks(size)}})),
    "gzip of empty blocks elsewhere": (
        rules("keys: [a.yaml, b.yaml, c.yaml, d.yaml, e.yaml, f.yaml], format: overrides"),
        lambda size: ({"binaryData": {"x": empty_blocks(size)}}, {"data": {f"{key}.yaml": GOOD for key in "abcdef"}})),
    "long removal annotation": (
        rules("keys: [" + ", ".join(f"k{n}.yaml" for n in range(6)) + "], format: overrides, deleteProtection: true, "
              "changes: {removalAnnotation: example.com/remove}"), removal),
    "tenants that tempo.yaml does not fit": (BOTH_FILES, forwarders_and_config),
    "forwarders in both files": (BOTH_FILES, forwarders_in_both),
    "references and tenants in both files": (BOTH_FILES + "tempo: {expandEnv: true}\n", references_and_tenants),
    "tenants with immutable fields": (
        rules(OVERRIDES + ", changes: {immutable: [" + ", ".join(FIELDS) + "]}"), changed),
    "tenants that jump to their limit": (
        rules(OVERRIDES + f", changes: {{maxChange: [{{path: {FIELDS[0]}, percent: 1}}]}}, limits: ["
              + ", ".join(f"{{path: {FIELDS[0]}, allowed: [25000000, 9000000{n}]}}" for n in range(10)) + "]"), changed),
    "tenants that change too much": (
        rules(OVERRIDES + ", changes: {maxChange: [" + ", ".join(
            f"{{path: {FIELDS[n % 2]}, percent: {n + 1}}}" for n in range(10)) + "]}"), changed),
}

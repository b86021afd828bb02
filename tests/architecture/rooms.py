"""The rooms of src/, who may look into whom, and which libraries each may use. Pure data and readers."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

# app -> server; app -> admission -> check -> policy -> tempo -> yaml -> catalog -> base; policy -> kube -> base; check -> discovery -> tempo, helm -> yaml, kube.
MAY_INCLUDE = {
    "base": {"base"},
    "catalog": {"catalog", "base"},
    "yaml": {"yaml", "catalog", "base"},
    "kube": {"kube", "base"},
    "helm": {"helm", "kube", "yaml", "catalog", "base"},
    "discovery": {"discovery", "helm", "tempo", "kube", "yaml", "catalog", "base"},
    "tempo": {"tempo", "yaml", "catalog", "base"},
    "policy": {"policy", "crypto", "tempo", "kube", "yaml", "catalog", "base"},
    "check": {"check", "policy", "tempo", "discovery", "helm", "kube", "yaml", "catalog", "base"},
    "admission": {"admission", "check", "policy", "crypto", "tempo", "discovery", "helm", "kube", "yaml", "catalog", "base"},
    "crypto": {"crypto", "base"},
    "server": {"server", "base"},
    "client": {"client", "kube", "base"},
    "provision": {"provision", "client", "crypto", "policy", "tempo", "kube", "base"},
    "app": {"app", "server", "client", "provision", "crypto", "admission", "check", "policy", "tempo", "discovery", "helm", "kube", "yaml", "catalog", "base"},
}
PURE = {"base", "catalog", "yaml", "kube", "helm", "discovery", "tempo", "policy", "check", "admission"}

# A header's first path component (or its whole name) and the rooms that may include it.
LIBRARIES = {
    "tl": set(MAY_INCLUDE),
    "arpa": {"base"},  # inet_pton(), which only parses
    "yaml.h": {"yaml"},
    "simdjson.h": {"kube"},
    "nlohmann": {"kube", "policy", "check", "admission", "provision", "app"},
    "re2": {"tempo", "policy", "discovery", "check"},
    "zlib.h": {"tempo", "policy"},
    "boost": {"server", "client", "app"},
    "openssl": {"crypto", "server", "client"},
    "spdlog": {"app"},
    "CLI": {"app"},
    "prometheus": {"app"},
}

# What a pure room links: the libraries above as CMake calls them.
PURE_LINKS = {
    "base": {"tl::expected"},
    "yaml": {"PkgConfig::libyaml"},
    "kube": {"nlohmann_json::nlohmann_json", "simdjson::simdjson"},
    "catalog": set(),
    "helm": set(),
    "discovery": {"PkgConfig::re2"},
    "check": {"nlohmann_json::nlohmann_json", "PkgConfig::re2"},
    "admission": {"nlohmann_json::nlohmann_json"},
    "tempo": {"PkgConfig::re2", "PkgConfig::zlib"},
    "policy": {"nlohmann_json::nlohmann_json", "PkgConfig::re2", "PkgConfig::zlib"},
}

# Standard headers that bring a clock, a file, a thread, a stream or the environment.
IMPURE_HEADERS = {
    "atomic", "barrier", "condition_variable", "coroutine", "csignal", "ctime", "fstream", "future",
    "iostream", "latch", "mutex", "random", "semaphore", "shared_mutex", "stop_token", "syncstream", "thread",
}
IMPURE_WORDS = re.compile(
    r"\b(?:(?:system|steady|high_resolution|utc|file)_clock|getenv|random_hex|thread_local|fopen|freopen|std::(?:time|rand|system|"
    r"exit|quick_exit|printf|puts|cout|cerr|clog)|filesystem::(?!path\b)\w+)\b"
)

INCLUDE = re.compile(r'^\s*#\s*include\s*(?:<([^>]+)>|"([^"]+)")', re.MULTILINE)


def room_of(path):
    """The room of a file below src/, include/tempo_admission/ or tests/; None for src/main.cpp and the like."""
    parts = Path(path).parts
    for prefix in (("src",), ("include", "tempo_admission"), ("tests",)):
        if parts[: len(prefix)] == prefix and len(parts) > len(prefix) + 1:
            room = parts[len(prefix)]
            return room if room in MAY_INCLUDE else None
    return None


def sources(*folders):
    """Every C++ file below the folders, relative to the project's root, sorted."""
    found = []
    for folder in folders:
        found += [p.relative_to(ROOT) for p in (ROOT / folder).rglob("*") if p.suffix in {".cpp", ".hpp"}]
    return sorted(found)


def without_comments(text):
    return re.sub(r"//[^\n]*|/\*.*?\*/", "", text, flags=re.DOTALL)

"""No entry that a guide shows for a tenant loses a default of Tempo. The examples in docs/findings are fragments."""

import json
import re

import pytest
import yaml
from repositories import write
from support.program import ROOT, run

DOCS = ROOT / "docs"
PAGES = [ROOT / "README.md", *sorted(DOCS.glob("*.md")), *sorted(DOCS.glob("recipes/*.md"))]
FILE = re.compile(r"<<'?EOF'?\n(.*?)^EOF$|^```yaml\n(.*?)^```$|^(overrides:\n.*?)^```$", re.DOTALL | re.MULTILINE)
# These are no caps, and a Tempo that does not know one refuses the whole file.
SWITCHES = {"ingestion.retry_info_enabled", "metrics_generator.generate_native_histograms"}
TAG_QUERIES = "read.max_bytes_per_tag_values_query"
MEANT = {
    # The teams may set no caps; the merge in the next section adds them.
    "2. Let the teams write": {"ingestion.max_traces_per_user", "global.max_bytes_per_trace", TAG_QUERIES},
    # The move must change nothing in the example repository.
    "Move your overrides here": {TAG_QUERIES},
}
MERGED_INTO_OTHER_VALUES = {"With a second release on the same bucket"}


def with_common(common, own):
    return {section: common.get(section, {}) | own.get(section, {}) for section in common | own}


def entries_of_teams(values, common):
    limits = values.get("limits", {})
    if "common" in limits:
        common.clear()
        common.update(limits["common"])
    own = {name: team.get("limits", {}) for name, team in values.get("tenantsByName", {}).items()} | limits.get("otherTenants", {})
    return {name: with_common(common, entry) for name, entry in own.items() if common or entry}


def entries_in(node, common):
    """Yields each mapping of tenants in a document. `common` keeps the latest common limits of the page."""
    if isinstance(node, str) and node.startswith("overrides:"):
        node = yaml.safe_load(node)
    if not isinstance(node, dict):
        return
    if "tenantsByName" in node or isinstance(node.get("limits"), dict):
        yield entries_of_teams(node, common)
        return
    for key, value in node.items():
        if key in ("overrides", "per_tenant_overrides") and isinstance(value, dict):
            yield {name: entry for name, entry in value.items() if name != "defaults" and isinstance(entry, dict)}
        else:
            yield from entries_in(value, common)


def documents_in(section):
    added = [re.sub(r"(?m)^[ +]", "", diff) for diff in re.findall(r"(?ms)^```diff\n# tenants.yaml\n(.*?)^```$", section)]
    for file in [*map("".join, FILE.findall(section)), *added]:
        if re.search(r"overrides:|tenantsByName:|otherTenants:", file):
            yield from yaml.safe_load_all(re.sub(r"\$\{.*?}", "1000", file))


def examples():
    for page in PAGES:
        common = {}
        for section in re.split(r"(?m)^##+ ", page.read_text()):
            heading = section.partition("\n")[0]
            for document in () if heading in MERGED_INTO_OTHER_VALUES else documents_in(section):
                for entries in filter(None, entries_in(document, common)):
                    yield pytest.param(heading, entries, id=f"{page.stem}: {heading}")


def lost_fields(entries, folder):
    write(folder, {"values.yaml": {"multitenancyEnabled": True, "per_tenant_overrides": entries}})
    printed = run("tenants", "--values", folder / "values.yaml", "--chart", "tempo-distributed@2.26.2", "--format", "json").stdout
    installation, = json.loads(printed)["installations"]
    tenants = [tenant["fields"] for tenant in installation["tenants"] if tenant["name"] in entries]
    assert len(tenants) == len(entries) and all(fields[TAG_QUERIES]["from"] != "unknown" for fields in tenants)
    return {path for fields in tenants for path, field in fields.items() if field["lost"]}


@pytest.mark.parametrize(("heading", "entries"), list(examples()))
def test_an_entry_keeps_tempos_caps(heading, entries, tmp_path):
    assert lost_fields(entries, tmp_path) - SWITCHES == MEANT.get(heading, set())


def test_the_search_finds_the_entries_that_lose_a_cap_on_purpose():
    assert MEANT.keys() < {example.values[0] for example in examples()}

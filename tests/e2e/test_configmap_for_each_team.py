"""docs/recipes/a-configmap-for-each-team.md: a team writes its limits, and removes them as the page says."""

from harness.documented import Reader, sections, shell_blocks
from harness.release import Release

PAGE = sections("recipes/a-configmap-for-each-team.md")


def test_a_team_can_delete_its_config_map_only_after_announcing_it(cluster, tmp_path):
    def typed(commands, **options):
        return reader.type(commands.replace('cd "$(mktemp -d)"', "").replace("shop", team), **options)

    reader, team = Reader(cluster, tmp_path / "reader", 0), cluster.create_namespace("team")
    typed(*shell_blocks(PAGE["1. Write the rule"]))
    typed(shell_blocks(PAGE["2. Let the teams write"])[0])
    announce, delete = shell_blocks(PAGE["Removing a team's limits"])[0].splitlines()
    with Release(cluster, tmp_path / "webhook", "--values", str(reader.folder / "values.yaml"),
                 "--set", "mode=enforce,failurePolicy=Fail,policyCheck.enabled=false", replicas=1):
        assert typed("kubectl create -f shop.yaml") == "configmap/tempo-tenant created\n"
        assert "in the annotation example.com/remove-tenants" in typed(delete, exit_codes=(1,))
        assert "Warning" not in typed(announce) + typed(delete)
        assert not cluster.api.get("ConfigMap", team, "tempo-tenant").ok
        assert typed("kubectl create -f shop.yaml") == "configmap/tempo-tenant created\n"

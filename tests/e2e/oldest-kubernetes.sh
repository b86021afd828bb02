#!/usr/bin/env bash
# Installs both charts on the oldest Kubernetes that the webhook's chart accepts, and tests what is sent and refused there.
# An API server's version decides above all which match conditions it compiles, and how much they may cost.
# Usage: tests/e2e/oldest-kubernetes.sh PROGRAM
set -euo pipefail

program=$(realpath "${1:?the program to test}")
cd "$(dirname "$0")"
oldest=$(sed -n 's/^kubeVersion: ">=\([0-9]*\.[0-9]*\)\..*/\1/p' ../../charts/tempo-admission/Chart.yaml)
readonly program oldest environment=$PWD/.cache/kubernetes-${oldest:?Chart.yaml has no kubeVersion}

mkdir -p .cache
[[ -x $environment/bin/kube-apiserver ]] ||
    ../../scripts/conda-tools.sh "$environment" "kubernetes-server=$oldest" "kubernetes-client=$oldest"
"$environment/bin/kube-apiserver" --version
KUBEBUILDER_ASSETS=$environment/bin exec ./run.sh "$program" \
    test_{chart_release,chart_policy_check,tutorial,audit_to_enforce,default_protection,whole_releases,provision_gateway}.py \
    test_{match_conditions,releases_sent,k3s_upgrades,secrets_sent,unchanged_writes,guarded_by_name,many_rules}.py

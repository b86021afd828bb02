# The long stages, which `.ci/run all` adds to the gate.
name: Nightly
on:
  schedule:
    - cron: '23 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly-${{ github.ref }}

jobs:
  long:
    uses: ./.github/workflows/stages.yml # zizmor: ignore[self-repository] actionlint refuses $/
    with:
      stages: '["full-test full-e2e suites conformance", "cost soak", "full-lint", "dev", "tidy", "fuzz asan asan-soak", "reproducible", "gitops oldest"]'

  # ThreadSanitizer turns address randomization off for itself, which Docker's seccomp profile forbids.
  threads:
    uses: ./.github/workflows/stages.yml # zizmor: ignore[self-repository] actionlint refuses $/
    with:
      stages: '["tsan tsan-soak"]'
      options: --init --security-opt seccomp=unconfined

  # These make namespaces and mounts of their own.
  roots:
    uses: ./.github/workflows/stages.yml # zizmor: ignore[self-repository] actionlint refuses $/
    with:
      stages: '["image release", "debian-12", "debian-13", "workstation"]'
      options: --init --privileged

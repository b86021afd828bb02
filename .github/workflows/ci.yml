# The gate, which `.ci/run` runs on one machine, and the tests as an ordinary user with conda-forge's tools.
name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    uses: ./.github/workflows/stages.yml # zizmor: ignore[self-repository] actionlint refuses $/
    with:
      stages: '["test", "lint", "e2e", "chart", "package"]'

  debian-13:
    uses: ./.github/workflows/stages.yml # zizmor: ignore[self-repository] actionlint refuses $/
    with:
      stages: '["syntax-13"]'
      options: --init --privileged # it makes namespaces and mounts of its own

  conda:
    name: test in environment.yml
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          environment-file: environment.yml
          init-shell: none
      - run: micromamba run --name tempo-admission make run test DEMO=--once

# The gate, which `.ci/run` runs on one machine, and the tests on Ubuntu.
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

  ubuntu:
    uses: ./.github/workflows/stages.yml # zizmor: ignore[self-repository] actionlint refuses $/
    with:
      stages: '["test"]'
      image: ubuntu:24.04

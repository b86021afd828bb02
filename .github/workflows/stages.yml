# Runs stages of .ci/run, each as a job of its own. ci.yml and nightly.yml say which.
name: Stages
on:
  workflow_call:
    inputs:
      stages:
        description: A JSON list. A job runs the stages of one item in turn, such as "test e2e"
        required: true
        type: string
      options:
        description: Of the container; --init reaps what a test leaves behind
        type: string
        default: --init

permissions:
  contents: read

jobs:
  stage:
    name: ${{ matrix.stages }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240 # .ci/run ends a stage that hangs, and says which
    container:
      image: debian:bookworm # zizmor: ignore[unpinned-images] the tests follow a release's updates
      options: ${{ inputs.options }}
    strategy:
      fail-fast: false
      matrix:
        stages: ${{ fromJSON(inputs.stages) }}
    env:
      CACHE: bookworm-${{ matrix.stages }}
    steps:
      - name: Git, which the image does not have
        run: |
          apt-get -q update
          apt-get -q install -y --no-install-recommends ca-certificates git
          git config --global --add safe.directory '*'
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          fetch-depth: 0 # The stage lint looks for the last release.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - uses: actions/cache/restore@5a3ec84eff668545956fd18022155c47e93e2684 # v4.2.3
        with:
          path: &cached |
            ~/.cache/ccache
            ~/.cache/tempo-admission
            tests/e2e/.cache
          key: ${{ env.CACHE }}-${{ github.sha }}
          restore-keys: ${{ env.CACHE }}-
      - name: Run
        env:
          STAGES: ${{ matrix.stages }}
        run: for stage in $STAGES; do .ci/run "$stage"; done
      # Also after a failure, so that the next try does not start cold.
      - uses: actions/cache/save@5a3ec84eff668545956fd18022155c47e93e2684 # v4.2.3
        if: ${{ !cancelled() }}
        with:
          path: *cached
          key: ${{ env.CACHE }}-${{ github.sha }}

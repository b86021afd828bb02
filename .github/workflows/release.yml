# A tag vX.Y.Z runs the tests, and then publishes the image, the packages, both charts and the schemas. Started by hand, this
# is a dry run, which tests and builds the same and pushes nothing. docs/releasing.md has the steps.
# A private repository gets no attestations, because GitHub stores those only under an Enterprise plan.
name: Release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: false

env:
  REGISTRY: ghcr.io

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - name: Compare the versions of the sources, the changelog and the tag
        env:
          TAG: ${{ github.ref_type == 'tag' && github.ref_name || '' }}
        run: scripts/release.sh check "$TAG"

  gate:
    needs: version
    uses: ./.github/workflows/stages.yml # zizmor: ignore[self-repository] actionlint refuses $/
    with:
      stages: '["full-test", "full-lint", "full-e2e", "chart", "package"]'

  debian-13:
    needs: version
    uses: ./.github/workflows/stages.yml # zizmor: ignore[self-repository] actionlint refuses $/
    with:
      stages: '["syntax-13"]'
      options: --init --privileged # it makes namespaces and mounts of its own

  # Image, tarball and .deb, each built on a machine of its architecture, with SBOM and provenance.
  build:
    name: build ${{ matrix.architecture }}
    needs: [gate, debian-13]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    container:
      image: debian:bookworm
      options: --init --privileged # the image is built and started in namespaces of its own
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    steps:
      - name: Git, which debian:bookworm does not have
        run: |
          apt-get -q update
          apt-get -q install -y --no-install-recommends ca-certificates git
          git config --global --add safe.directory '*'
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - run: scripts/setup.sh build
      - run: make package
      - name: Write the bill of materials
        env:
          ARCHITECTURE: ${{ matrix.architecture }}
        run: |
          make sbom
          cp build/sbom.cdx.json "build/package/tempo-admission-$(scripts/release.sh version)-$ARCHITECTURE.cdx.json"
      - name: Write the schemas, which are the same on every architecture
        if: matrix.architecture == 'amd64'
        run: scripts/release.sh schemas build/release/tempo-admission build/package
      - run: scripts/image.sh
      - name: Push the image
        id: push
        if: github.event_name == 'push'
        env:
          ACTOR: ${{ github.actor }}
          TOKEN: ${{ github.token }}
          ARCHITECTURE: ${{ matrix.architecture }}
        run: scripts/release.sh push-image build/package "$ARCHITECTURE" >>"$GITHUB_OUTPUT"
      - uses: actions/attest-sbom@bd218ad0dbcb3e146bd073d1d9c6d78e08aa8a0b # v2.4.0
        if: github.event_name == 'push' && !github.event.repository.private
        with:
          subject-name: ${{ steps.push.outputs.name }}
          subject-digest: ${{ steps.push.outputs.digest }}
          sbom-path: build/sbom.cdx.json
          push-to-registry: true
      - uses: actions/attest-build-provenance@e8998f949152b193b063cb0ec769d69d929409be # v2.4.0
        if: github.event_name == 'push' && !github.event.repository.private
        with:
          subject-name: ${{ steps.push.outputs.name }}
          subject-digest: ${{ steps.push.outputs.digest }}
          push-to-registry: true
      - uses: actions/attest-build-provenance@e8998f949152b193b063cb0ec769d69d929409be # v2.4.0
        if: github.event_name == 'push' && !github.event.repository.private
        with:
          subject-path: build/package/tempo-admission*
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: package-${{ matrix.architecture }}
          path: build/package/*
          if-no-files-found: error

  # The arm64 packages cross-compiled on amd64, for those without an arm64 machine. The release ships the ones built above.
  cross:
    name: cross-compile arm64
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container: debian:bookworm
    steps:
      - name: Git and make, which debian:bookworm does not have
        run: |
          apt-get -q update
          apt-get -q install -y --no-install-recommends ca-certificates git make
          git config --global --add safe.directory '*'
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - run: make arm64
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: cross-compiled-arm64
          path: build/package/*
          if-no-files-found: error

  # One name for both architectures: an index that holds their digests.
  index:
    needs: build
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    container:
      image: debian:bookworm
      options: --init --privileged
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    outputs:
      digest: ${{ steps.push.outputs.digest }}
      name: ${{ steps.push.outputs.name }}
    steps:
      - name: buildah and Git
        run: |
          apt-get -q update
          apt-get -q install -y --no-install-recommends ca-certificates buildah git
          git config --global --add safe.directory '*'
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          pattern: package-*
          merge-multiple: true
          path: package
      - name: Push the index
        id: push
        env:
          ACTOR: ${{ github.actor }}
          TOKEN: ${{ github.token }}
        run: scripts/release.sh push-index package >>"$GITHUB_OUTPUT"
      - uses: actions/attest-build-provenance@e8998f949152b193b063cb0ec769d69d929409be # v2.4.0
        if: github.event_name == 'push' && !github.event.repository.private
        with:
          subject-name: ${{ steps.push.outputs.name }}
          subject-digest: ${{ steps.push.outputs.digest }}
          push-to-registry: true

  # Packs the charts, and collects every file of the release. A dry run ends here.
  files:
    needs: build
    runs-on: ubuntu-24.04 # has Helm
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          pattern: package-*
          merge-multiple: true
          path: package
      - run: scripts/release.sh charts package
      - run: scripts/release.sh sums package
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: release
          path: package/*
          if-no-files-found: error

  publish:
    needs: [index, files]
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          name: release
          path: package
      - name: Push the charts
        env:
          ACTOR: ${{ github.actor }}
          TOKEN: ${{ github.token }}
        run: scripts/release.sh push-charts package
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          IMAGE: ${{ needs.index.outputs.name }}@${{ needs.index.outputs.digest }}
        run: |
          scripts/release.sh notes >notes.md
          printf '\nImage: %s\n' "$IMAGE" >>notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md package/tempo-* package/SHA256SUMS

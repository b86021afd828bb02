# Checks Tempo's settings in a repository with `tempo-admission check`. How to use it: docs/ci.md
name: Check Grafana Tempo's manifests
description: Finds what Tempo or the tempo-admission webhook would refuse, before it reaches a cluster

inputs:
  paths:
    description: Files, directories and patterns such as clusters/**/*.yaml, separated by spaces or new lines; if empty, the whole repository
    default: ""
  policy:
    description: Policy file, or preset:NAME; if empty, that of .tempo-admission.yaml, or else the default policy
    default: ""
  tempo-version:
    description: Tempo version to check for, in quotes ("2.10"); if empty, that of .tempo-admission.yaml, or else what the files say
    default: ""
  fail-on:
    description: What fails the job (error, outage, warning, not-judged, loss or never), or a list such as warning,loss. If empty, that of .tempo-admission.yaml in the base, or else outage, which covers errors, outages and a certain loss of traces; loss adds a possible one
    default: ""
  only-new:
    description: Whether a pull request fails only for findings that its base does not have
    default: "false"
  render:
    description: Whether to run the runner's Helm, kustomize or Compose for installations that the files alone do not settle
    default: "false"
  args:
    description: More arguments of `tempo-admission check`, separated by spaces
    default: ""
  upload:
    description: Whether to upload the findings to code scanning, which needs the permission security-events (write)
    default: "true"
  category:
    description: Name of the findings in code scanning; must differ if a workflow uses this action more than once
    default: tempo-admission
  program:
    description: Path of an installed tempo-admission; if empty, the release of this action's own version is downloaded, which needs glibc 2.36 (ubuntu-24.04)
    default: ""

runs:
  using: composite
  steps:
    # YAML reads an unquoted 2.10 as the number 2.1, and 3.0 as 3; by now the quotes are gone either way.
    - name: Refuse a version that lost its zero
      shell: bash
      env:
        VERSION: ${{ inputs.tempo-version }}
      run: |
        if [[ $VERSION =~ ^([0-9]+|2\.1)$ ]]; then
          echo "::error::tempo-version is $VERSION: quote it, as in \"2.10\" or \"3.0\"; for Tempo 2.1 write \"2.1.0\""
          exit 2
        fi

    - name: Download tempo-admission
      if: inputs.program == ''
      shell: bash
      env:
        GH_TOKEN: ${{ github.token }}
        # Empty for `uses: ./...`, and in `run` (github.com/actions/runner/issues/2473).
        REPOSITORY: ${{ github.action_repository || github.repository }}
      run: |
        # The ref may be a commit; a release has the version of its sources.
        version=$(sed -n 's/^project(tempo_admission VERSION \([^ ]*\) .*/\1/p' "$GITHUB_ACTION_PATH/../../../CMakeLists.txt")
        mkdir -p "$RUNNER_TEMP/tempo-admission"
        cd "$RUNNER_TEMP/tempo-admission"
        gh release download "v$version" --repo "$REPOSITORY" --clobber --pattern SHA256SUMS \
          --pattern "tempo-admission-*-linux-$(dpkg --print-architecture)-*.tar.gz"
        sha256sum --check --strict --ignore-missing SHA256SUMS
        needed=$(printf '%s\n' tempo-admission-*.tar.gz | sed 's/.*-glibc\(.*\)\.tar\.gz/\1/')
        found=$(getconf GNU_LIBC_VERSION)
        if dpkg --compare-versions "${found#glibc }" lt "$needed"; then
          echo "::error::tempo-admission needs glibc $needed, and this runner has $found: use ubuntu-24.04 or later"
          exit 2
        fi
        tar --extract --gzip --strip-components=1 --file tempo-admission-*.tar.gz
        ./tempo-admission version

    # Into a repository of its own, so that the job's checkout stays as it is.
    - name: Get the base of the change
      id: base
      shell: bash
      env:
        COMMIT: >-
          ${{ github.event.pull_request.base.sha || github.event.merge_group.base_sha ||
          github.event.ref == format('refs/heads/{0}', github.event.repository.default_branch) && github.event.before || '' }}
        PULL_HEAD: ${{ github.event.pull_request.head.sha }}
        TOKEN: ${{ github.token }}
      run: |
        # In a job with `container:`, the checkout belongs to another user. A fetch from it obeys this setting only in a file.
        config=$(mktemp "$RUNNER_TEMP/tempo-admission-gitconfig.XXXXXX")
        printf '[include]\npath = "%s"\n[safe]\ndirectory = *\n' "${GIT_CONFIG_GLOBAL:-$HOME/.gitconfig}" >"$config"
        export GIT_CONFIG_GLOBAL=$config GIT_LFS_SKIP_SMUDGE=1 GIT_TERMINAL_PROMPT=0
        # Git sends the token only to the server that issued it.
        export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=http.$GITHUB_SERVER_URL/.extraheader
        GIT_CONFIG_VALUE_0="Authorization: basic $(printf 'x-access-token:%s' "$TOKEN" | base64 -w0)"
        export GIT_CONFIG_VALUE_0
        server=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
        # Git fetches only into a repository that uses the same hash function.
        if ((${#COMMIT} == 64)); then export GIT_DEFAULT_HASH=sha256; else export GIT_DEFAULT_HASH=sha1; fi

        # Even a shallow clone names the parents of its commit.
        parents_of() { git -C "$1" cat-file -p HEAD | sed -n '/^$/q; s/^parent //p'; }
        has_change() { grep -qxF "${PULL_HEAD:-${GITHUB_SHA:-}}" <<<"$(git -C "$1" rev-parse HEAD && parents_of "$1")"; }

        merge_base() {
          if [[ $(git -C "$1" rev-parse --is-shallow-repository) == false ]] && git -C "$1" merge-base "$COMMIT" "$PULL_HEAD"; then return; fi
          local history
          history=$(mktemp -d "$RUNNER_TEMP/tempo-admission-history.XXXXXX") && git init --quiet --bare "$history" &&
            timeout 300 git -C "$history" fetch --quiet --filter=tree:0 -- "$server" "$COMMIT" "$PULL_HEAD" &&
            git -C "$history" merge-base "$COMMIT" "$PULL_HEAD"
        }

        # Prints the commit that differs from the checkout only by the change. The event's base may be older or newer than that.
        base_commit() {
          if [[ -z $PULL_HEAD ]] || ! has_change "$1"; then
            echo "$COMMIT"
          elif [[ $(git -C "$1" rev-parse HEAD) != "$PULL_HEAD" && $(parents_of "$1" | wc -l) == 2 ]]; then
            parents_of "$1" | grep -vxF "$PULL_HEAD"
          else
            merge_base "$1"
          fi
        }

        # The base gets the same relative path as the checkout, because files without an older copy count as new.
        check_out_base() {
          local copy=$base/$1 commit yaml='--include=*.yaml,*.yml'
          fetch() { [[ -n $1 ]] && timeout 300 git -C "$copy" fetch --quiet --depth=1 -- "$1" "$commit"; }
          commit=$(base_commit "$1") && git init --quiet "$copy" || return
          # What a sparse checkout leaves out would otherwise seem to be deleted.
          if [[ $(git -C "$1" config core.sparseCheckout) == true ]]; then
            install -D {"$1","$copy"}/.git/info/sparse-checkout && git -C "$copy" config core.sparseCheckout true || return
          fi
          { fetch "$PWD/$1" || fetch "$(git -C "$1" remote get-url origin)" || fetch "$server"; } &&
            git -C "$copy" checkout --quiet --detach FETCH_HEAD || return
          # Of the files in Git LFS, only YAML is worth downloading, and only if the workflow has done so for its checkout.
          if [[ $(git -C "$1" lfs ls-files "$yaml") != *' * '* ]]; then return; fi
          git -C "$copy" lfs install --local && git -C "$copy" remote add origin "$server" &&
            GIT_LFS_SKIP_SMUDGE=0 timeout 300 git -C "$copy" lfs pull "$yaml"
        }

        # A workflow can check out several repositories, each below a `path:`.
        mapfile -d '' all < <(find . -name .git -prune -printf '%h\0' 2>/dev/null | sort -z)
        checkouts=()
        for checkout in "${all[@]}"; do
          if has_change "$checkout" 2>/dev/null; then checkouts+=("$checkout"); fi
        done
        if ((${#checkouts[@]} == 0)) && [[ -e .git || ${#all[@]} == 1 ]]; then checkouts=("${all[0]}"); fi
        if [[ ! -e .git && ${#checkouts[@]} == 1 ]]; then echo "checkout=${checkouts[0]#./}" >>"$GITHUB_OUTPUT"; fi

        # The first push of a branch follows a commit of zeros.
        if [[ -z ${COMMIT//0/} ]]; then exit 0; fi
        base=$(mktemp -d "$RUNNER_TEMP/tempo-admission-base.XXXXXX")
        remedy=
        if ((${#checkouts[@]} == 0)); then remedy="run actions/checkout first; in a container, install Git before that"; fi
        for checkout in "${checkouts[@]}"; do
          check_out_base "$checkout" >"$base.log" 2>&1 && continue
          sed 's/^/git: /' "$base.log"
          remedy="give the job the permission contents: read, or check out with fetch-depth: 0"
        done
        if [[ -z $remedy ]]; then echo "directory=$base"; else echo "missing=$remedy"; fi >>"$GITHUB_OUTPUT"

    - name: Check
      id: check
      shell: bash
      env:
        PROGRAM: ${{ inputs.program }}
        PATHS: ${{ inputs.paths }}
        CHECKOUT_PATH: ${{ steps.base.outputs.checkout }}
        ARGUMENTS: ${{ inputs.args }}
        BASE: ${{ steps.base.outputs.directory }}
        MISSING_BASE_REMEDY: ${{ steps.base.outputs.missing }}
        PULL_BASE: ${{ github.event.pull_request.base.sha || github.event.merge_group.base_sha }}
        ONLY_NEW: ${{ inputs.only-new }}
        FAIL_ON: ${{ inputs.fail-on }}
        TEMPO_ADMISSION_POLICY: ${{ inputs.policy }}
        TEMPO_ADMISSION_TEMPO_VERSION: ${{ inputs.tempo-version }}
        TEMPO_ADMISSION_RENDER: ${{ inputs.render }}
      run: |
        program=${PROGRAM:-$RUNNER_TEMP/tempo-admission/tempo-admission}
        sarif=$RUNNER_TEMP/tempo-admission.sarif
        read -r -d '' -a paths <<<"$PATHS" || true
        if ((${#paths[@]} == 0)); then paths=("${CHECKOUT_PATH:-.}"); fi
        read -ra arguments <<<"$ARGUMENTS"
        check() { "$program" check "${arguments[@]}" "$@" -- "${paths[@]}"; }
        tenants() { "$program" tenants "$@" --base "$BASE" --format markdown -- "${paths[@]}" || (($? == 1)); }
        # A change cannot let itself pass: in every run, `fail-on` and the excludes of the settings file are those of the base.
        export TEMPO_ADMISSION_SETTINGS_BASE=$BASE
        only_new=false
        if [[ -n $BASE ]]; then
          # A directory that the pull request adds is empty in the base.
          for path in "${paths[@]}"; do
            if [[ -d $path && /$path/ != */../* ]]; then mkdir -p -- "$BASE/$path" || true; fi
          done
          if [[ $ONLY_NEW == true && -n $PULL_BASE ]]; then only_new=true; fi
        fi
        fail_on=${FAIL_ON// /}
        if [[ -n $fail_on ]]; then
          # The flag refuses `loss` without a base, so the other runs get the default in its place.
          causes=,$fail_on,
          others=${causes//,loss,/,outage,}
          export TEMPO_ADMISSION_FAIL_ON=${others:1:-1}
        else
          unset TEMPO_ADMISSION_FAIL_ON
          causes=,$(check --show-settings 2>/dev/null | sed -n 's/^fail-on: //p' || true),
        fi
        status=0
        decide() { check "$@" || status=$(($? > status ? $? : status)); }
        if [[ -n $BASE ]]; then
          echo "New findings:"
          decide --base "$BASE" ${fail_on:+"--fail-on=$fail_on"}
          # Some paths and flags rule out a comparison, which the workflow's author has then chosen to do without.
          if [[ $status == 2 && $only_new == false && $causes != *,loss,* ]]; then
            echo "::warning::the change could not be compared with its base, so a loss cannot be ruled out"
            status=0
          fi
          if [[ $only_new == false ]]; then printf '\nAll findings:\n'; fi
        elif [[ -n $MISSING_BASE_REMEDY ]]; then
          # Nobody can fetch the base of some pushes, such as a forced one, so those fail only on request.
          level=warning
          if [[ $causes == *,loss,* || -n $PULL_BASE && $causes != ,error, && $causes != ,never, ]]; then level=error status=1; fi
          echo "::$level::the base of the change could not be fetched, so a loss cannot be ruled out; $MISSING_BASE_REMEDY"
        elif [[ $causes == *,loss,* ]]; then
          echo "::notice::this event has no base, so losses were not looked for"
        fi
        if [[ $only_new == false ]]; then decide; fi
        printf '%s\n' "status=$status" "sarif=$sarif" >>"$GITHUB_OUTPUT"
        # The first run has reported what went wrong.
        {
          if [[ -n $BASE ]]; then
            printf '### New findings\n\n'
            check --base "$BASE" --format markdown || true
            printf '\n### What changes for tenants\n\n'
            # Some flags of `check` mean nothing to `tenants`.
            changes=$(tenants "${arguments[@]}") || changes=$(tenants) || changes="The tenants could not be compared."
            printf '%s\n\n' "$changes"
            if [[ $only_new == false ]]; then printf '### All findings\n\n'; fi
          fi
          if [[ $only_new == false ]]; then check --format markdown || true; fi
        } >>"$GITHUB_STEP_SUMMARY" 2>/dev/null
        # Always all findings: code scanning closes the alerts that are left out.
        check --format sarif >"$sarif" 2>/dev/null || true

    # Not after exit code 2: it would close the alerts of files that could not be read. The ref of a merge queue may be gone.
    - name: Upload the findings
      if: inputs.upload == 'true' && steps.check.outputs.status < 2 && github.event_name != 'merge_group'
      continue-on-error: true # A private repository has code scanning only under a paid plan.
      uses: github/codeql-action/upload-sarif@9e907b5e64f6b83e7804b09294d44122997950d6 # v4.32.3
      with:
        sarif_file: ${{ steps.check.outputs.sarif }}
        category: ${{ inputs.category }}

    - name: Result
      shell: bash
      env:
        STATUS: ${{ steps.check.outputs.status }}
      run: exit "$STATUS"

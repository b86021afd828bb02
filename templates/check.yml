# GitLab CI/CD component: `tempo-admission check`, its findings in merge requests. How to use it: docs/ci.md
spec:
  inputs:
    job:
      description: Name of the job
      default: tempo-admission
    stage:
      default: test
    image:
      description: Needs bash and glibc 2.36 or newer, and Git to get the base; also curl and dpkg unless `program` is set
      default: buildpack-deps:bookworm-scm
    release:
      description: URL of a release's files, among them SHA256SUMS; required unless `program` is set
      default: ""
    program:
      description: Path of tempo-admission in the image, to use instead of a download
      default: ""
    paths:
      description: Files, directories and patterns such as clusters/**/*.yaml, separated by spaces or new lines
      default: .
    policy:
      description: Policy file, or preset:NAME; if empty, that of .tempo-admission.yaml, or else the default policy
      default: ""
    tempo-version:
      description: Tempo version to check for, in quotes ("2.10"); if empty, that of .tempo-admission.yaml, or else what the manifests say
      default: ""
    fail-on:
      description: What fails the job (error, outage, warning, not-judged, loss or never), or a list such as warning,loss. If empty, that of .tempo-admission.yaml in the base, or else outage, which covers errors, outages and a certain loss of traces; loss adds a possible one
      default: ""
    only-new:
      description: Whether the job fails only for findings that the base does not have
      type: boolean
      default: false
    render:
      description: Whether to run the image's Helm, kustomize or Compose for installations that the files alone do not settle
      type: boolean
      default: false
    args:
      description: More arguments of `tempo-admission check`, separated by spaces
      default: ""
---
"$[[ inputs.job ]]":
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  variables:
    TEMPO_ADMISSION_RELEASE: "$[[ inputs.release ]]"
    TEMPO_ADMISSION_PROGRAM: "$[[ inputs.program ]]"
    TEMPO_ADMISSION_PATHS: "$[[ inputs.paths ]]"
    TEMPO_ADMISSION_ARGUMENTS: "$[[ inputs.args ]]"
    TEMPO_ADMISSION_POLICY: "$[[ inputs.policy ]]"
    TEMPO_ADMISSION_TEMPO_VERSION: "$[[ inputs.tempo-version ]]"
    TEMPO_ADMISSION_FAIL_ON: "$[[ inputs.fail-on ]]"
    TEMPO_ADMISSION_ONLY_NEW: "$[[ inputs.only-new ]]"
    TEMPO_ADMISSION_RENDER: "$[[ inputs.render ]]"
  script:
    - |
      program=$TEMPO_ADMISSION_PROGRAM
      if [[ -z $program ]]; then
        : "${TEMPO_ADMISSION_RELEASE:?set the input release or program}"
        folder=$(mktemp -d)
        program=$folder/tempo-admission
        fetch() { curl --fail --silent --show-error --location --output "$folder/$1" "$TEMPO_ADMISSION_RELEASE/$1"; }
        fetch SHA256SUMS
        archive=$(grep -o "tempo-admission-[^ ]*-linux-$(dpkg --print-architecture)-[^ ]*\.tar\.gz$" "$folder/SHA256SUMS")
        fetch "$archive"
        (cd "$folder" && sha256sum --check --strict --ignore-missing SHA256SUMS)
        tar --extract --gzip --strip-components=1 --directory "$folder" --file "$folder/$archive"
      fi
      read -r -d '' -a paths <<<"$TEMPO_ADMISSION_PATHS" || true
      read -ra arguments <<<"$TEMPO_ADMISSION_ARGUMENTS"
      check() { "$program" check "${arguments[@]}" "$@" -- "${paths[@]}"; }
      tenants() { "$program" tenants "$@" --base "$base" -- "${paths[@]}" || (($? == 1)); }

      # The base gets a repository of its own, so that the job's checkout stays as it is.
      base=
      in_base() { GIT_TERMINAL_PROMPT=0 timeout 300 git -C "$base" "$@" 2>/dev/null; }
      get_base() {
        # Git fetches only into a repository that uses the same hash function.
        local hash=sha1
        if [[ ${commit/fork-point/${CI_COMMIT_SHA:-}} =~ ^.{64}$ ]]; then hash=sha256; fi
        GIT_DEFAULT_HASH=$hash in_base init --quiet && in_base remote add origin "${CI_REPOSITORY_URL:-}" || return
        if [[ $commit == fork-point ]]; then
          # A shallow clone may end before it, so this fetches the history of both branches without their files.
          in_base fetch --quiet --filter=blob:none origin "+refs/heads/$CI_DEFAULT_BRANCH:refs/default" "$CI_COMMIT_SHA" &&
            commit=$(in_base merge-base refs/default "$CI_COMMIT_SHA") || return
        else
          in_base fetch --quiet --depth=1 -- "$PWD" "$commit" || in_base fetch --quiet --depth=1 origin "$commit" || return
        fi
        in_base checkout --quiet --detach "$commit"
      }
      # Only a merged results pipeline has the first variable; it runs on a merge with that commit.
      target=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-${CI_MERGE_REQUEST_DIFF_BASE_SHA:-}}
      commit=$target
      if [[ -z $commit && -n ${CI_COMMIT_BRANCH:-} ]]; then
        if [[ $CI_COMMIT_BRANCH == "$CI_DEFAULT_BRANCH" ]]; then commit=${CI_COMMIT_BEFORE_SHA:-}; else commit=fork-point; fi
      fi

      status=0
      base_is_missing=false
      fail_on=${TEMPO_ADMISSION_FAIL_ON// /}
      causes=,$fail_on,
      if [[ " ${arguments[*]}" != *" --base"* && -z ${TEMPO_ADMISSION_BASE:-} ]]; then
        # The flag refuses `loss` without a base, so the other runs get the default in its place.
        others=${causes//,loss,/,outage,}
        export TEMPO_ADMISSION_FAIL_ON=${others:1:-1}
        if [[ -z ${commit//0/} ]]; then
          echo "This pipeline has no base, so losses were not looked for."
        elif ! { base=$(mktemp -d) && get_base; }; then
          rm -rf -- "$base"
          base=
          base_is_missing=true
        fi
      fi
      if [[ -n $base ]]; then
        # A directory that the change adds is empty in the base.
        for path in "${paths[@]}"; do
          if [[ -d $path && /$path/ != */../* ]]; then mkdir -p -- "$base/$path" || true; fi
        done
        # A change cannot let itself pass: in every run, `fail-on` and the excludes of the settings file are those of the base.
        export TEMPO_ADMISSION_SETTINGS_BASE=$base
      fi
      if [[ -z $fail_on ]]; then causes=,$(check --show-settings 2>/dev/null | sed -n 's/^fail-on: //p' || true),; fi
      if [[ $base_is_missing == true ]]; then
        # Nobody can fetch the base of some pushes, such as a forced one, so those fail only on request.
        level=warning
        if [[ $causes == *,loss,* || -n $target && $causes != ,error, && $causes != ,never, ]]; then level=error status=1; fi
        echo "$level: the base could not be fetched, so a loss cannot be ruled out; the image needs Git"
      fi

      decide() { check "$@" || status=$(($? > status ? $? : status)); }
      reported=()
      if [[ -n $base ]]; then
        if [[ $TEMPO_ADMISSION_ONLY_NEW == true ]]; then reported=(--base "$base"); fi
        echo "What changes for tenants:"
        # Some flags of `check` mean nothing to `tenants`.
        tenants "${arguments[@]}" 2>/dev/null || tenants 2>/dev/null || echo "The tenants could not be compared."
        printf '\nNew findings:\n'
        decide --base "$base" ${fail_on:+"--fail-on=$fail_on"}
        # Some paths and flags rule out a comparison, which the pipeline's author has then chosen to do without.
        if [[ $status == 2 && ${#reported[@]} == 0 && $causes != *,loss,* ]]; then
          echo "warning: the change could not be compared with its base, so a loss cannot be ruled out"
          status=0
        fi
        if ((${#reported[@]} == 0)); then printf '\nAll findings:\n'; fi
      fi
      if ((${#reported[@]} == 0)); then decide; fi

      # The runs above have reported what went wrong.
      report() { check "$@" 2>/dev/null || true; }
      report "${reported[@]}" --format junit >tempo-admission.xml
      if [[ -n $base && ${#reported[@]} == 0 ]]; then
        # A job has one Code Quality report: the losses, then all findings. This prints the entries of some codes, each with a comma.
        entries() { sed -nE '/^  \{/h; /^    /H; /^  \}/{x; /\n    "check_name": "'"$1"'/s/$/\n  },/p}'; }
        {
          echo '['
          report --base "$base" --format code-quality | entries 'change.(loses-traces|not-known)"'
          report --format code-quality | entries ''
        } | sed '$s/,$//; $a]' >tempo-admission.json
      else
        report "${reported[@]}" --format code-quality >tempo-admission.json
      fi
      if [[ -n $base ]]; then rm -rf -- "$base"; fi # its remote has the job's token
      exit "$status"
  artifacts:
    when: always
    reports:
      junit: tempo-admission.xml
      codequality: tempo-admission.json

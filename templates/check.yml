# GitLab CI/CD component: `tempo-admission check`, its findings in merge requests. How to use it: docs/ci.md
spec:
  inputs:
    job:
      description: Name of the job
      default: tempo-admission
    stage:
      default: test
    image:
      description: Needs bash and glibc 2.36 or newer; also curl and dpkg unless `program` is set
      default: buildpack-deps:bookworm-curl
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
      description: Policy file, or preset:NAME; the default policy if empty
      default: ""
    tempo-version:
      description: Tempo version to check for, in quotes ("2.10"); if empty, what the manifests say
      default: ""
    fail-on:
      description: What fails the job (error, warning, not-judged or never), or a list such as warning,not-judged
      default: error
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
      status=0
      check || status=$?
      # The first run has reported what went wrong.
      check --format junit >tempo-admission.xml 2>/dev/null || true
      check --format code-quality >tempo-admission.json 2>/dev/null || true
      exit "$status"
  artifacts:
    when: always
    reports:
      junit: tempo-admission.xml
      codequality: tempo-admission.json

#!/usr/bin/env bash
# Runs the linters; every finding is an error. BUILD_DIR has compile_commands.json.
# Usage: scripts/lint.sh BUILD_DIR [--full | --changed | --shipped | --all]
#   without an option  clang-format, shellcheck and actionlint on all files; clang-tidy, vague_names.py, ruff and mypy on those
#                      that scripts/lint-spared.txt does not list. clang-tidy and vague_names.py skip a file that has already passed,
#                      either on this machine or in the last release
#   --full             the same, but it skips nothing, because a header can break a file that has not changed
#   --changed          the same, but clang-tidy on what differs from HEAD and on the sources that include such a header
#   --shipped          only clang-tidy, on all of src/
#   --all              only clang-tidy, on the tests and benchmarks too
set -euo pipefail
cd "$(dirname "$0")/.."

readonly build_dir=${1:?a build directory with compile_commands.json}
readonly scope=${2:---new}
readonly stamp_folder=${XDG_CACHE_HOME:-$HOME/.cache}/tempo-admission/clang-tidy
status=0

main() {
    if [[ $scope == --full ]]; then rm -rf "$stamp_folder"; fi
    if [[ $scope == --new || $scope == --full || $scope == --changed ]]; then
        new=$(scripts/new-files.sh scripts/lint-spared.txt)
        new_cpp=$(grep -E '\.[ch]pp$' <<<"$new" | unreleased || true)
        step clang-format "$(files '*.cpp' '*.hpp')" clang-format-19 --dry-run -Werror
        step shellcheck "$(files '*.sh' .ci/run)" shellcheck --severity=warning --shell=bash
        step actionlint "$(files '.github/workflows/*.yml')" scripts/go-tool.sh actionlint
        step ruff "$(grep '\.py$' <<<"$new")" .venv/bin/ruff check --quiet --no-cache
        step mypy "$(grep '\.py$' <<<"$new" | grep -v '^tests/')" \
            .venv/bin/mypy --strict --follow-imports=silent --no-error-summary --cache-dir="$build_dir/mypy"
        step "vague names" "$(grep -E '^(src|include)/' <<<"$new_cpp")" \
            .venv/bin/python scripts/vague_names.py --stamps="$stamp_folder" "$build_dir"
    fi
    case $scope in
        # A new header is checked as a file of its own, so that the old headers it includes need not be.
        --new | --full) tidy "$new_cpp" --more-checks=misc-include-cleaner --stamps="$stamp_folder" ;;
        # These report findings in included headers, which no stamp covers.
        --changed) tidy "$(changed_sources | compiled)" --header-filter='/(src|include)/' ;;
        --shipped) tidy "$(files 'src/*.cpp')" --header-filter='/(src|include)/' ;;
        --all) tidy "$(files '*.cpp' | compiled)" --header-filter='/(src|include|tests|bench)/' ;;
        *) sed -n '3,10s/^# //p' "$0" >&2; exit 2 ;;
    esac
    return "$status"
}

# step NAME FILES COMMAND...: runs the command with the files, one on each line of FILES, as its last arguments.
step() {
    local name=$1 started=$SECONDS result=clean given=()
    [[ -z $2 ]] || mapfile -t given <<<"$2"
    if ((${#given[@]} > 0)) && ! "${@:3}" "${given[@]}"; then result="NOT clean" status=1; fi
    echo "lint: $name: $result (${#given[@]} files, $((SECONDS - started)) s)"
}

# files PATTERN...: of the repository; generated files are in build/ and not among them.
files() {
    git ls-files --cached --others --exclude-standard -- "$@" | while read -r file; do [[ ! -f $file ]] || echo "$file"; done
}

# Filters a list of files down to those that have changed since the last release, because that release has passed `--full`. The release
# is the last commit that changed a version's heading in the changelog. A commit without a parent does not count, because in a shallow
# clone it seems to add every heading. All files are kept if there is no release, or if the checks have changed since.
unreleased() {
    local release
    release=$(git log -1 --min-parents=1 --format=%H -G'^## \[[0-9]' -- CHANGELOG.md 2>/dev/null) || true
    if [[ $scope == --full || -z $release ]] || ! git diff --quiet "$release" -- .clang-tidy scripts/vague_names.py; then
        cat
    else
        grep -Fxf <(git -c core.quotePath=false diff --name-only "$release"; git -c core.quotePath=false ls-files -o --exclude-standard)
    fi
}

changed_sources() {
    local changed
    mapfile -t changed < <(git diff --name-only --diff-filter=d HEAD -- '*.[ch]pp'; git ls-files -o --exclude-standard -- '*.[ch]pp')
    ((${#changed[@]} == 0)) || includers "${changed[@]}"
}

# includers FILE...: these, and what ships and includes one of them, directly or not. The build compiles sources in
# batches, so only clang-tidy notices that one of them needed an #include that a header has lost.
includers() {
    local found
    mapfile -t found < <({
        printf '%s\n' "$@"
        printf '#include "%s"\n' "${@#*/}" | git grep --untracked -lF -f - -- src include
    } | sort -u)
    if ((${#found[@]} > $#)); then includers "${found[@]}"; else printf '%s\n' "$@"; fi
}

# Passes on the files that the build compiles.
compiled() {
    grep -Fxf <(sed -n "s|^ *\"file\": \"$PWD/\(.*\)\",\{0,1\}\$|\1|p" "$build_dir/compile_commands.json") || true
}

# tidy FILES OPTION...
tidy() {
    step clang-tidy "$1" .venv/bin/python scripts/tidy.py "${@:2}" "$build_dir"
}

main

#!/usr/bin/env bash
# Runs one installation for scripts/setup.sh, and leaves the machine's services as they were even if it is interrupted.
# The whole script runs as root, because sudo could not ask for a password again after the terminal has closed.
# Usage: scripts/setup-install.sh allow|block RELATIONS
#   Debian starts and enables the services that it installs. `block` prevents that, because the tests start their own servers.
set -euo pipefail

readonly services=${1:?allow or block} relations=${2:?the packages to install}
readonly policy_file=/usr/sbin/policy-rc.d
readonly install=(apt-get satisfy --yes --no-remove --no-install-recommends -o Dpkg::Options::=--force-confold "$relations")
wrote_policy=false
disabled_services=()
stopped_services=()

main() {
    if [[ $services == block ]]; then record_services; fi
    "${install[@]}" --download-only

    # From here on, an interruption would leave packages half installed. The user's next apt command would then configure
    # them, and start their services. apt-get handles SIGINT itself, so it also needs a session of its own.
    trap '' HUP INT QUIT TERM PIPE
    trap restore_services EXIT
    echo "setup: Ctrl-C now takes effect only when the packages are completely installed"
    if [[ $services == block ]]; then write_policy; fi
    setsid --wait env --default-signal TEMPO_ADMISSION_SETUP=1 "${install[@]}"
}

record_services() {
    local service
    command -v systemctl >/dev/null || return 0
    for service in prometheus nginx docker-registry; do
        systemctl is-enabled "$service" &>/dev/null || disabled_services+=("$service")
        systemctl is-active "$service" &>/dev/null || stopped_services+=("$service")
    done
}

# Debian's packages ask this script whether they may start a service, and exit code 101 means no. It blocks only the packages
# that our own apt-get installs, so it does no harm if a power cut leaves it behind.
# Its last line keeps Debian's default for everybody else: a disabled service is not started. For such a service, invoke-rc.d
# passes the action in parentheses, as in `(start)`.
policy_text() {
    cat <<'END'
#!/bin/sh
# Written by the set-up of tempo-admission, which removes it again. It is safe to delete.
[ -z "$TEMPO_ADMISSION_SETUP" ] || exit 101
case "$*" in *"("*) exit 101 ;; esac
END
}

# An existing policy belongs to the user or to the container image, and stays in force.
write_policy() {
    if [[ -e $policy_file || -L $policy_file ]]; then return; fi
    wrote_policy=true
    policy_text >"$policy_file"
    chmod 755 "$policy_file"
}

restore_services() {
    local service
    set +e
    # A package or an administrator may have replaced the policy in the meantime.
    if "$wrote_policy" && policy_text | cmp --quiet - "$policy_file"; then rm "$policy_file"; fi
    for service in "${disabled_services[@]}"; do
        if systemctl is-enabled "$service" &>/dev/null; then systemctl disable "$service"; fi
    done
    # A service can only have started if the user's own policy allowed it.
    for service in "${stopped_services[@]}"; do
        if systemctl is-active "$service" &>/dev/null; then systemctl stop "$service"; fi
    done
}

main

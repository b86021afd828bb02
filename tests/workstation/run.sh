#!/usr/bin/env bash
# Runs the README's commands on a temporary Debian 12 that resembles a workstation in use. scenario.py has the steps.
# The exit code is 77 if this user cannot enter such a system. Usage: tests/workstation/run.sh
# shellcheck disable=SC2154 # create_system sets $root.
set -euo pipefail
cd "$(dirname "$0")/../.."
source scripts/temporary-debian.sh

# libboost-dev is Boost 1.74. systemd is never booted, but its systemctl can still enable and disable services.
create_system bookworm git,make,sudo,unzip,systemd,libboost-dev,python3-scipy,libcurl4-gnutls-dev
clone_work_tree
touch "$root/.temporary-system"
run_in_system python3 -u tests/workstation/scenario.py

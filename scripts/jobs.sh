#!/usr/bin/env bash
# Prints how many compilers this machine can run at once: one for each thread, but at most one for each 2 GiB.
# Usage: scripts/jobs.sh [ROOT]      (ROOT has the folders proc and sys; only tests give it)
set -euo pipefail

readonly root=${1:-} bytes_per_job=$((2 << 30))

# limits_of_group MOUNT CONTROLLER FILE: the limit of each control group above this process holds too.
limits_of_group() {
    local group
    group=$(sed -n "s/^[0-9]*:$2://p" "$root/proc/self/cgroup")/
    while [[ $group == */* ]]; do
        group=${group%/*}
        grep -sx '[0-9]\+' "$root$1$group/$3" || true
    done
}

# In a container, /proc/meminfo describes the host.
memory_bounds() {
    [[ -r $root/proc/meminfo ]] || return 0
    echo $(($(sed -n 's/^MemAvailable: *\([0-9]*\).*/\1/p' "$root/proc/meminfo") * 1024))
    limits_of_group /sys/fs/cgroup '' memory.max
    limits_of_group /sys/fs/cgroup/memory memory memory.limit_in_bytes
}

jobs=$(nproc)
for bytes in $(memory_bounds); do
    if ((bytes / bytes_per_job < jobs)); then jobs=$((bytes / bytes_per_job)); fi
done
echo $((jobs > 0 ? jobs : 1))

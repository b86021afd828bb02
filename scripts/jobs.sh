#!/usr/bin/env bash
# Prints how many compilers this machine can run at once: one for each thread that a CPU quota leaves, but at most one for each 2 GiB.
# It warns on standard error if even one compiler may not fit.
# Usage: scripts/jobs.sh [ROOT]      (ROOT has the folders proc and sys; only tests give it)
set -euo pipefail

readonly root=${1:-} bytes_per_job=$((2 << 30))
# The largest batch of sources needs slightly more than 2 GiB when it is compiled for arm64.
readonly largest_job_bytes=$((2200 << 20))

# groups_above MOUNT CONTROLLER: prints the folder of each control group above this process, whose limits all hold.
groups_above() {
    local group
    group=$(sed -En "s/^[0-9]*:([^:]*,)?$2(,[^:]*)?://p" "$root/proc/self/cgroup")/
    while [[ $group == */* ]]; do
        group=${group%/*}
        echo "$root$1$group"
    done
}

# limits_of_group MOUNT CONTROLLER FILE...: for each of those groups, prints its files on one line if they hold only numbers.
limits_of_group() {
    local folder
    groups_above "$1" "$2" | while read -r folder; do
        (cd "$folder" && cat "${@:3}") 2>/dev/null | paste -sd ' ' | grep -x '[0-9][0-9 ]*' || true
    done
}

# Each line has a quota and its period. nproc knows neither.
cpu_quotas() {
    [[ -r $root/proc/self/cgroup ]] || return 0
    limits_of_group /sys/fs/cgroup '' cpu.max
    limits_of_group /sys/fs/cgroup/cpu cpu cpu.cfs_quota_us cpu.cfs_period_us
}

# In a container, /proc/meminfo describes the host.
memory_bounds() {
    [[ -r $root/proc/meminfo ]] || return 0
    echo $(($(sed -n 's/^MemAvailable: *\([0-9]*\).*/\1/p' "$root/proc/meminfo") * 1024))
    limits_of_group /sys/fs/cgroup '' memory.max
    limits_of_group /sys/fs/cgroup/memory memory memory.limit_in_bytes
}

jobs=$(nproc)
bytes=$(memory_bounds | sort -n | sed -n 1p)
if [[ -n $bytes ]]; then
    if ((bytes / bytes_per_job < jobs)); then jobs=$((bytes / bytes_per_job)); fi
    if ((bytes < largest_job_bytes)); then
        echo "warning: only $((bytes >> 20)) MiB of memory is available, so the compiler may be killed." \
            "Give this machine, or the virtual machine of Docker or Podman, at least 4 GiB." >&2
    fi
fi
while read -r quota period; do
    cpus=$(((quota + period - 1) / period))
    if ((cpus < jobs)); then jobs=$cpus; fi
done < <(cpu_quotas)
echo $((jobs > 0 ? jobs : 1))

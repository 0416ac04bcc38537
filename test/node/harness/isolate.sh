#!/usr/bin/env bash
# Runs init.sh in its own namespaces and cgroups, and relays the API server to loopback port $PORT.
# When standard input closes, even because the tests were killed, it removes the cgroups and the state folder $STATE.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "$STATE"
export CONTROLLERS='cpu cpuacct cpuset memory devices freezer blkio pids name=systemd'
cgroups=()

socat "TCP-LISTEN:$PORT,bind=127.0.0.1,fork,reuseaddr,nodelay,backlog=128" UNIX:api.sock >relay.log 2>&1 &
relay=$!
clean_up() {
	set +e
	kill "$relay"
	for cgroup in "${cgroups[@]}"; do find "$cgroup" -depth -type d -delete; done
	rm -rf "$STATE"
}
trap clean_up EXIT

# The cgroups are children of the caller's, so its limits still apply and two nodes do not interfere.
while IFS=: read -r _ controller path; do
	[[ " $CONTROLLERS " == *" $controller "* ]] || continue
	cgroup=/sys/fs/cgroup/${controller#name=}$path/${STATE##*/}
	mkdir "$cgroup"
	cgroups+=("$cgroup")
	if [[ $controller == cpuset ]]; then
		for setting in cpuset.cpus cpuset.mems; do cat "$cgroup/../$setting" >"$cgroup/$setting"; done
	fi
done </proc/self/cgroup

if [[ ${#cgroups[@]} -ne $(wc -w <<<"$CONTROLLERS") ]]; then
	echo "The node needs a separate cgroup v1 hierarchy for each of: $CONTROLLERS." >&2
	exit 1
fi

(
	for cgroup in "${cgroups[@]}"; do echo "$BASHPID" >"$cgroup/cgroup.procs"; done
	exec unshare --net --mount --pid --cgroup --uts --ipc --fork --mount-proc --kill-child bash "$here/init.sh"
)

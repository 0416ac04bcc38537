#!/usr/bin/env bash
# Installs the node's programs and builds its image layers in the folder $1. Completed steps are skipped.
set -euo pipefail
mkdir -p "$1"
cd "$1"

utilities=(mmdebstrap socat iproute2 iptables conntrack openssl libseccomp2)
if ! dpkg -s "${utilities[@]}" >/dev/null 2>&1; then
	apt-get update -qq
	apt-get install -y -qq --no-install-recommends "${utilities[@]}"
fi

# These packages are only unpacked, because installing them would start services on the host.
if [[ ! -d debian ]]; then
	apt-get update -qq
	apt-get download -qq containerd runc containernetworking-plugins docker-registry busybox-static
	for package in ./*.deb; do dpkg -x "$package" debian.partial; done
	rm ./*.deb
	tar -czf pause.tar.gz -C debian.partial bin/busybox
	mv debian.partial debian
fi

# Later kubelets need cgroup v2 and a newer containerd than Debian 12 has.
if [[ ! -x env/bin/kubelet ]]; then
	command -v micromamba >/dev/null || { echo 'Install micromamba: the kubelet comes from conda-forge.' >&2; exit 1; }
	micromamba create -q -y -p "$PWD/env" -c conda-forge kubernetes-server=1.34 kubernetes-client=1.34 etcd coredns crane
fi

if [[ ! -f apps.tar.gz ]]; then
	echo 'Building the application image …' >&2
	base=dash,bash,coreutils,grep,sed,base-files,base-passwd,libc-bin,busybox-static,curl,openssl
	programs=nginx,redis-server,postgresql,mariadb-server,haproxy,prometheus,python3,python3-psycopg2,python3-redis,nodejs
	sources=/etc/apt/sources.list.d/debian.sources
	[[ -f $sources ]] || sources=/etc/apt/sources.list
	rm -rf apps
	mmdebstrap --quiet --variant=extract --include="$base,$programs" \
		--setup-hook='cp /etc/apt/apt.conf.d/99* "$1/etc/apt/apt.conf.d/" || true' bookworm apps "$sources"
	rm -rf apps/etc/apt apps/var/{cache,lib}/apt apps/usr/share/{doc,man,locale}
	{ cat apps/usr/share/base-passwd/passwd.master; echo 'postgres:x:999:999::/tmp:/bin/sh'; } >apps/etc/passwd
	{ cat apps/usr/share/base-passwd/group.master; echo 'postgres:x:999:'; } >apps/etc/group
	mkdir apps/busybox
	chroot apps /bin/busybox --install -s /busybox
	# Otherwise every Python container spends a second compiling the standard library.
	chroot apps /usr/bin/python3 -m compileall -q /usr/lib/python3.11
	tar -C apps -c . | gzip -1 >apps.partial
	mv apps.partial apps.tar.gz
	rm -rf apps
fi

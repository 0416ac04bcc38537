#!/usr/bin/env bash
# Writes the layers that turn the node's application image into those of the public charts to the folder $1.
set -euo pipefail
mkdir -p "$1"
images=$(realpath "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# Arguments: the image, its entry point, and further files of the current folder.
write_layer() {
	printf '#!/bin/sh\nexec %s "$@"\n' "$2" >entrypoint
	chmod 755 entrypoint
	tar -cf "$images/$1.partial" entrypoint "${@:3}"
	mv "$images/$1.partial" "$images/$1.tar"
}

[[ -f $images/haproxy.tar ]] || write_layer haproxy 'haproxy -W -db'

if [[ ! -f $images/nats.tar ]]; then
	apt-get download -qq nats-server
	dpkg -x nats-server_*.deb .
	write_layer nats nats-server usr/sbin/nats-server
fi

#!/usr/bin/env bash
# Process 1 of the namespaces that isolate.sh creates. Prints "ready" once a pod has run. Its exit ends the whole node.
set -euo pipefail
[[ $$ -eq 1 ]] || { echo 'Start the node with: npm run cluster -- --node' >&2; exit 1; }
export PATH=$CACHE/env/bin:$CACHE/debian/usr/bin:$CACHE/debian/usr/sbin:/usr/sbin:/usr/bin:/sbin:/bin
export KUBECONFIG=$STATE/kubeconfig HOME=$STATE
address=10.244.0.1
trap 'tail -n 5 ./*.log >&2' ERR

start() { "$@" >>"$1.log" 2>&1 & }

retry() {
	for _ in $(seq 180); do
		"$@" >retry.log 2>&1 && return
		sleep 1
	done
	return 1
}

# The only interfaces are loopback and the pod bridge, so there is no route out.
hostname node-1
ip link set lo up
ip link add cni0 address 02:00:00:00:00:01 type bridge
ip addr add $address/24 dev cni0
ip link set cni0 up
ip route add 10.96.0.0/16 dev cni0
echo 1 >/proc/sys/net/ipv4/ip_forward

mount -t tmpfs none /sys/fs/cgroup
for controller in $CONTROLLERS; do
	mount --mkdir -t cgroup -o "${controller/name=/none,name=}" none "/sys/fs/cgroup/${controller#name=}"
done

# The kubelet would change these settings for the whole host, so it gets copies.
for setting in vm/{overcommit_memory,panic_on_oom} kernel/{panic,panic_on_oops,keys/root_maxkeys,keys/root_maxbytes}; do
	cat "/proc/sys/$setting" >"${setting##*/}"
	mount --bind "${setting##*/}" "/proc/sys/$setting"
done

mkdir lib log cni volumes
echo '127.0.0.1 localhost registry.test' >hosts
echo "nameserver $address" >resolv.conf
for target in /var/lib /var/log /etc/hosts /etc/resolv.conf; do mount --bind "${target##*/}" $target; done
mount -t tmpfs none /run
mount --make-rshared /

token=$(openssl rand -hex 24)
echo "$token,admin,1,system:masters" >tokens.csv
openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=kubernetes -keyout server.key -out server.crt \
	-addext "subjectAltName=IP:127.0.0.1,IP:$address,IP:10.96.0.1,DNS:kubernetes.default.svc" 2>openssl.log

cat >kubeconfig <<EOF
apiVersion: v1
kind: Config
current-context: node
users: [{name: admin, user: {token: "$token"}}]
clusters: [{name: node, cluster: {server: "https://127.0.0.1:$PORT", certificate-authority: $STATE/server.crt}}]
contexts: [{name: node, context: {cluster: node, user: admin}}]
EOF
chmod 600 kubeconfig

cat >registry.yaml <<EOF
version: 0.1
http: {addr: "127.0.0.1:80"}
storage: {filesystem: {rootdirectory: $STATE/registry}}
EOF

cat >containerd.toml <<EOF
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "registry.test/pause:1"
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "$CACHE/debian/usr/lib/cni", conf_dir = "$STATE/cni"}
[plugins."io.containerd.grpc.v1.cri".registry.mirrors."registry.test"]
endpoint = ["http://registry.test"]
EOF

cat >cni/10.conflist <<EOF
{"cniVersion": "0.4.0", "name": "pods", "plugins": [
	{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true, "hairpinMode": true,
	 "ipam": {"type": "host-local", "subnet": "10.244.0.0/24"}},
	{"type": "portmap", "capabilities": {"portMappings": true}}]}
EOF

cat >kubelet.yaml <<EOF
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupDriver: cgroupfs
failSwapOn: false
oomScoreAdj: 0
volumePluginDir: $STATE/plugins
clusterDNS: [$address]
clusterDomain: cluster.local
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi}
EOF

cat >Corefile <<EOF
cluster.local {
	kubernetes {
		kubeconfig $KUBECONFIG node
	}
}
. {
	template ANY ANY {
		rcode NXDOMAIN
	}
}
EOF

start socat UNIX-LISTEN:api.sock,fork,backlog=128 "TCP:127.0.0.1:$PORT,nodelay"
start docker-registry serve registry.yaml
start containerd --config containerd.toml
start etcd --data-dir etcd --unsafe-no-fsync --log-level error
start kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=$address --secure-port="$PORT" \
	--tls-cert-file=server.crt --tls-private-key-file=server.key --kubelet-preferred-address-types=InternalIP \
	--service-account-issuer=https://kubernetes.default.svc --service-account-key-file=server.key \
	--service-account-signing-key-file=server.key --authorization-mode=RBAC --token-auth-file=tokens.csv \
	--service-cluster-ip-range=10.96.0.0/16

registry=127.0.0.1:80
retry crane append -f "$CACHE/pause.tar.gz" -t $registry/pause:1
{
	platform=linux/$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
	crane mutate $registry/pause:1 --set-platform "$platform" --entrypoint /bin/busybox,sleep,inf
	crane append -f "$CACHE/apps.tar.gz" -t $registry/apps:1
	crane mutate $registry/apps:1 --set-platform "$platform" \
		--env PATH=/usr/lib/postgresql/15/bin:/usr/sbin:/usr/bin:/sbin:/bin:/busybox
	crane tag $registry/apps:1 2
	# Each layer in this folder becomes an image with its name.
	for layer in "$CACHE"/images/*.tar; do
		[[ -f $layer ]] || continue
		image=$registry/$(basename "$layer" .tar):1
		crane mutate $registry/apps:1 --append "$layer" --entrypoint /entrypoint -t "$image"
		crane tag "$image" 2
	done
} >crane.log 2>&1

retry kubectl get --raw /readyz
start kube-controller-manager --kubeconfig=kubeconfig --service-account-private-key-file=server.key \
	--root-ca-file=server.crt --leader-elect=false --secure-port=0 --flex-volume-plugin-dir="$STATE/plugins"
start kube-scheduler --kubeconfig=kubeconfig --leader-elect=false --secure-port=0
start kubelet --config=kubelet.yaml --kubeconfig=kubeconfig --node-ip=$address
start kube-proxy --kubeconfig=kubeconfig --cluster-cidr=10.244.0.0/24 --conntrack-max-per-core=0 --oom-score-adj=0
start coredns -conf Corefile

# A pool of single-use volumes replaces a provisioner.
{
	cat <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
EOF
	for number in $(seq 100); do
		mkdir "volumes/$number"
		cat <<EOF
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$number}
spec:
  storageClassName: standard
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /var/lib/volumes/$number}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
EOF
	done
} | kubectl create -f - >kubectl.log
mv volumes lib/

# The first pod unpacks the image, which would otherwise count against a test's timeouts.
retry kubectl run warm-up --image=registry.test/apps:1 --restart=Never --command -- true
kubectl wait pod/warm-up --for=jsonpath='{.status.phase}'=Succeeded --timeout=300s >kubectl.log
echo ready
cat >/dev/null

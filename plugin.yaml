# The legacy plugin format is the only one that both Helm 3 and Helm 4 accept.
name: triage
version: 0.1.0
usage: diagnose and recover failed or stuck releases
description: Find out why a release is failed or stuck, then roll it back, unlock it or repair it.
command: node $HELM_PLUGIN_DIR/distribution/cli.js
hooks:
  install: cd "$HELM_PLUGIN_DIR" && { test -f distribution/cli.js || npm ci --include=dev; }
  update: cd "$HELM_PLUGIN_DIR" && npm ci --include=dev

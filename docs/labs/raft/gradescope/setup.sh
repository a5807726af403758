#!/usr/bin/env bash
# Gradescope runs this once, as root, when it builds the image.
# For submissions in Go, also install Go 1.23 or newer.
set -euo pipefail
source=$(dirname "$0")
apt-get update
apt-get install -y --no-install-recommends openjdk-17-jdk-headless python3 unzip
unzip -qo "$source"/anachron-*.zip -d "$source/installed"

#!/usr/bin/env bash
# Installs Quorate for the later steps of a GitHub job, from the archive at QUORATE_URL, whose digest is QUORATE_SHA256.
set -euo pipefail
cd "$RUNNER_TEMP"
curl --fail --silent --show-error --location --output quorate.tar.gz "$QUORATE_URL"
echo "$QUORATE_SHA256  quorate.tar.gz" | sha256sum --check --quiet
mkdir quorate
tar -xzf quorate.tar.gz --strip-components=1 -C quorate
echo "$RUNNER_TEMP/quorate/bin" >>"$GITHUB_PATH"

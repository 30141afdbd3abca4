#!/usr/bin/env bash
# Usage: archive.sh REPOSITORY REVISION > app.tar
# Writes the files of a commit as a tar archive whose bytes depend only on that commit. It is not compressed, because
# versions of gzip and of Git compress differently.
set -euo pipefail
cd "$1"
commit=$(git --no-replace-objects rev-parse --verify "$2^{commit}")
format=$(git rev-parse --show-object-format)
objects=$(cd "$(git rev-parse --git-path objects)" >/dev/null && pwd)

# An empty repository borrows the objects. So Git reads no settings, attributes or references of the clone, the user or the machine.
empty=$(mktemp -d)
trap 'rm -rf "$empty"' EXIT
isolated() { env -i PATH="$PATH" HOME="$empty" GIT_CONFIG_NOSYSTEM=1 GIT_ATTR_NOSYSTEM=1 GIT_DIR="$empty/git" "$@"; }
isolated git init --quiet --bare --template= --object-format="$format"

# The commit's own attributes could convert files in ways that depend on the platform, the clone or the version of Git.
mkdir "$empty/git/info"
echo '* -text -ident -filter !working-tree-encoding -export-subst -export-ignore' >"$empty/git/info/attributes"
isolated GIT_OBJECT_DIRECTORY="$objects" git -c tar.umask=022 archive --format=tar "$commit"

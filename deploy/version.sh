#!/bin/sh
# Prints the version of this checkout: the release number and the commit, such as 0.5+1a2b3c4d.
# It reads no tag, so every clone of a commit builds the same program.
set -eu
number=$(sed -n 's/^const Number = "\(.*\)"$/\1/p' "$(dirname "$0")/../cmd/serasi/internal/cli/buildinfo/buildinfo.go")
commit=$(git describe --always --dirty --abbrev=8 --exclude '*' 2>/dev/null || echo dev)
echo "${number:?}+$commit"

#!/bin/sh
# Writes the branch and the tag that "go get" and "go install" use:
#   deploy/release.sh HOST/PATH [TAG]
# HOST/PATH is the address of the repository, with .git at its end if the host needs
# that. Go takes a module only by the path that its go.mod declares, while main keeps
# "module serasi" for the programs that import it by that name. So the branch has the
# last commit with its own imports renamed, and the commit's name for serasi version.
# TAG is by default the release's number with the next patch, such as v0.9.0.
# Nothing else in the repository is touched, and nothing is fetched or pushed.
set -eu
export LC_ALL=C
module=${1:-}
tag=${2:-}
branch=${RELEASE_BRANCH:-release}
case $module in
*[!A-Za-z0-9./_~-]* | /* | */ | *//*) module= ;;
*.*/*) ;;
*) module= ;;
esac
if [ -z "$module" ]; then
    echo "release: say where the repository is: make release MODULE=host/path" >&2
    exit 2
fi
top=$(git rev-parse --show-toplevel)
cd "$top"
if [ "$(git branch --show-current)" = "$branch" ]; then
    echo "release: $branch is checked out; go to main first" >&2
    exit 1
fi
if [ -z "$tag" ]; then
    version=$(sh deploy/version.sh)
    number=${version%%+*}
    last_patch=$(git tag --list "v$number.*" | sed -n "s/^v$number\.\([0-9][0-9]*\)\$/\1/p" | sort -n | tail -1)
    tag=v$number.$((${last_patch:--1} + 1))
fi
if git rev-parse -q --verify "refs/tags/$tag" >/dev/null; then
    echo "release: the tag $tag is there already" >&2
    exit 1
fi
from=$(git rev-parse HEAD)
made=$(sh deploy/made.sh)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
trap 'exit 1' HUP INT TERM
mkdir "$scratch/tree"
# A client runs none of our tests. They and the earlier releases' data folders would be most of its download.
git archive "$from" -- . ':!testdata/golden/releases' ':!*_test.go' | tar -x -C "$scratch/tree"
(
    cd "$scratch/tree"
    # Only imports: the same letters within other strings are signed, or on the wire.
    find . -name '*.go' -exec sed -E -i.old "s#^([[:space:]]*|import )([A-Za-z0-9_.]+ )?\"serasi/([^\"]*)\"\$#\\1\\2\"$module/\\3\"#" {} +
    sed -i.old "s#^module serasi\$#module $module#" go.mod
    sed -i.old "s#^var released = \"\"#var released = \"$from\"#" cmd/serasi/version.go
    sed -i.old "s#^var committed = \"\"#var committed = \"$made\"#" cmd/serasi/version.go
    find . -name '*.old' -delete
    gofmt -w cmd deploy federation node replication # imports are in order again
)
export GIT_INDEX_FILE="$scratch/index" GIT_WORK_TREE="$scratch/tree"
GIT_DIR=$(git rev-parse --absolute-git-dir)
export GIT_DIR
git add -A -f .
tree=$(git write-tree)
unset GIT_INDEX_FILE GIT_WORK_TREE
# The earlier release is a parent too, so that the push needs no force. A new clone has it only as a remote branch.
earlier=$(git for-each-ref --format='%(objectname)' "refs/heads/$branch" "refs/remotes/*/$branch")
set -- -p "$from"
for parent in ${earlier:+$(git merge-base --independent $earlier)}; do
    set -- "$@" -p "$parent"
done
commit=$(git commit-tree "$tree" "$@" -m "release: $module $tag")
git tag "$tag" "$commit"
git update-ref "refs/heads/$branch" "$commit"
cat <<END
$branch is $commit, tagged $tag. Publish both:
  git push --atomic origin $branch $tag
Then anybody with Go gets the client, or the program:
  go get $module/node/client@$tag
  go install $module/cmd/serasi@$tag
END

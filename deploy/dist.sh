#!/bin/sh
# Builds what operators install into bin/dist: programs, Debian packages, an SBOM, checksums, and the text RELEASE
# that the federation officers sign. Two builds of one commit by one version of Go are the same to the byte.
# `make dist` calls it, and sets GO, GO_LDFLAGS, VERSION and MADE.
set -eu
nfpm=$1 arches=$2 laptops=$3

# Go's patch releases fix weaknesses in TLS and HTTP, which become part of the program. go.mod does not ask for one,
# so that the demo and the tests work with any.
oldest_go=go1.27.5
installed_go=$("$GO" env GOVERSION)
if ! printf '%s\n' "$oldest_go" "$installed_go" | LC_ALL=C sort -V -C; then
    echo "dist: a release needs $oldest_go or later, and this is $installed_go. Run: GOTOOLCHAIN=$oldest_go make dist" >&2
    exit 1
fi

export GOAMD64=v1 GOARM64=v8.0
epoch=$(git log -1 --format=%ct 2>/dev/null || echo 0)
deb_version=${DEB_VERSION:-$(sh deploy/debian/version)}

rm -rf bin/dist
mkdir -p bin/dist
printf 'SERASI release 1\nversion %s\ncommit %s\nmade %s\ngo %s\n' \
    "$VERSION" "$(git rev-parse HEAD)" "$MADE" "$installed_go" >bin/dist/RELEASE

for arch in $arches; do
    program=bin/dist/serasi-linux-$arch
    package=bin/dist/serasi_${VERSION}_$arch.deb
    GOOS=linux GOARCH=$arch "$GO" build -buildvcs=false -ldflags "$GO_LDFLAGS -X main.installed=yes -buildid=" -o "$program" ./cmd/serasi
    ARCH=$arch DEB_VERSION=$deb_version SOURCE_DATE_EPOCH=$epoch sh deploy/debian/pack "$nfpm" "$package"
    echo build "linux/$arch" $(wc -c <"$package") $(sha256sum "$package" "$program" | cut -c-64) >>bin/dist/RELEASE
done

# A node installs a release unattended only if it is of the node's own series.
series=$(sed -n 's/^const Series = //p' node/cluster/upgrade/night.go)
echo "also series ${series:?}" >>bin/dist/RELEASE

for laptop in $laptops; do
    system=${laptop%-*}
    program=bin/dist/serasi-officer-$laptop$(GOOS=$system "$GO" env GOEXE)
    GOOS=$system GOARCH=${laptop#*-} "$GO" build -buildvcs=false -ldflags "-s -w -X main.version=$VERSION -buildid=" \
        -o "$program" ./cmd/serasi-officer
done

"$GO" run -buildvcs=false ./cmd/serasi version --sbom >bin/dist/serasi.cdx.json
cd bin/dist
sha256sum -- * >SHA256SUMS
cat SHA256SUMS

// Package upgradetest builds a release manifest and package around any program, for tests.
package upgradetest

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/upgrade"
)

// Release returns the manifest and the package of a program. The package has only what a node reads of one.
func Release(t testing.TB, version string, made time.Time, program []byte) (text string, deb []byte) {
	t.Helper()
	var data bytes.Buffer
	packed, err := gzip.NewWriterLevel(&data, gzip.NoCompression)
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	must(err)
	files := tar.NewWriter(packed)
	must(files.WriteHeader(&tar.Header{Name: "./usr/bin/serasi", Mode: 0o755, Size: int64(len(program))}))
	_, err = files.Write(program)
	must(err)
	must(files.Close())
	must(packed.Close())
	const header = "%-48s%-10d`\n"
	deb = fmt.Appendf(nil, "!<arch>\n"+header+"2.0\n"+header+"%s", "debian-binary", 4, "data.tar.gz", data.Len(), data.Bytes())
	return fmt.Sprintf("SERASI release 1\nversion %s\ncommit %s\nmade %s\ngo go1.26.0\nbuild %s %d %s %s\n", version, strings.Repeat("c", 40),
		made.UTC().Format(time.RFC3339), upgrade.Platform, len(deb), upgrade.Checksum(deb), upgrade.Checksum(program)), deb
}

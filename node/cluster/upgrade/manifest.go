package upgrade

import (
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/domain"
)

// ForWithdrawal is what an officer signs a manifest for to hold it back. It counts while that officer sits.
const ForWithdrawal = multisig.ForWithdrawal

// ForRelease is what the officers of c sign a manifest for to set it off. It ends when the officers change,
// or the ledger is recovered. So it never outlives a withdrawal, whoever has kept it, and a withdrawn release does not return.
func ForRelease(c multisig.Council) string { return multisig.ForReleaseIn + c.Sitting }

// Platform is that of the running program, as a manifest names it.
const Platform = runtime.GOOS + "/" + runtime.GOARCH

// Bounds of a manifest. Every later program must keep them, or this one drops its releases.
const (
	manifestBytes = 2 << 10
	packageBytes  = 128 << 20
	programBytes  = 512 << 20
)

// A Manifest names one version of the program for all platforms. make dist writes its text.
type Manifest struct {
	Version string
	Commit  string
	Made    time.Time // of the newest commit in its history; of two programs the later one is the newer
	Go      string    // the compiler, without which nobody gets the same checksums
	Builds  []Build
	Series  int // see the constant; 0 if the manifest names none
}

// A Build is the program for one platform, and the Debian package in which it travels.
type Build struct {
	Platform string `json:"platform" doc:"Such as linux/amd64"`
	Bytes    int64  `json:"bytes" doc:"Of the package"`
	Package  string `json:"package" doc:"SHA-256 of the Debian package"`
	Program  string `json:"program" doc:"SHA-256 of the program in it"`
}

// manifestForm allows only what can be shown on a terminal as it is, because officers sign what
// they see. A later program may add lines at the end, which this one shows and passes over.
var manifestForm = regexp.MustCompile(`^SERASI release 1
version ([0-9A-Za-z][0-9A-Za-z.+-]{0,63})
commit ([0-9a-f]{40,64})
made (\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)
go (go[0-9a-z.]{1,20})
((?:build [a-z0-9]+/[a-z0-9]+ [1-9]\d{0,8} [0-9a-f]{64} [0-9a-f]{64}
)+)(?:also [ -~]+
)*$`)

var seriesLine = regexp.MustCompile(`(?m)^also series (\d{1,6})$`)

// ParseManifest reads the text of a manifest. The error is Invalid.
func ParseManifest(text string) (Manifest, error) {
	wrong := domain.JoinFieldErrors(domain.FieldError{Field: "text", Words: "is not the file RELEASE that make dist writes"})
	if len(text) > manifestBytes {
		return Manifest{}, wrong
	}
	part := manifestForm.FindStringSubmatch(text)
	if part == nil {
		return Manifest{}, wrong
	}
	made, err := time.Parse(time.RFC3339, part[3])
	if err != nil {
		return Manifest{}, wrong
	}
	m := Manifest{Version: part[1], Commit: part[2], Made: made, Go: part[4]}
	if series := seriesLine.FindStringSubmatch(text); series != nil {
		m.Series, _ = strconv.Atoi(series[1]) // the form allows only digits
	}
	for line := range strings.Lines(part[5]) {
		word := strings.Fields(line)
		size, err := strconv.ParseInt(word[2], 10, 64)
		if _, twice := m.For(word[1]); err != nil || twice || size > packageBytes {
			return Manifest{}, wrong
		}
		m.Builds = append(m.Builds, Build{Platform: word[1], Bytes: size, Package: word[3], Program: word[4]})
	}
	return m, nil
}

// For returns the build for a platform.
func (m Manifest) For(platform string) (Build, bool) {
	if i := slices.IndexFunc(m.Builds, func(b Build) bool { return b.Platform == platform }); i >= 0 {
		return m.Builds[i], true
	}
	return Build{}, false
}

// Checksum is the SHA-256 of b, as sha256sum writes it.
func Checksum(b []byte) string { return broadcast.Checksum(b) }

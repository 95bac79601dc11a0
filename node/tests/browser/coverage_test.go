package browser_test

import (
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/testdata/sourcefiles"
)

// unseen are routes of GET that show no page of their own.
var unseen = map[string]string{
	"/perubahan":              "a stream",
	"/layar/berikut":          "a stream",
	"/layar/suara/{kata}":     "a sound",
	"/sertifikat/balai.crt":   "a download",
	"/lapangan/peramban":      "words for a script",
	"/lapangan/pekerja.js":    "a script",
	"/lapangan/bawa/berubah":  "data for a script",
	"/lapangan/bawa/keadaan":  "data for a script",
	"/lapangan/bawa/manifest": "data for the browser",
	"/lapangan/bawa/ikon.svg": "a picture",
	"/masuk/ulang":            "asked for five minutes after signing in; node/web waits with a clock of its own",
	"/surat/agenda.csv":       "a download",
	"/arus/berjalan.csv":      "a download",
	"/surat/{surat}/teks":     "a download",
	"/surat/{surat}/braille":  "a download",
	"/surat/{surat}/berkas":   "a download",
	"/laporan/{bulan}/unduh":  "a download",
	"/nasional/{bulan}/unduh": "a download",
	"/anggota/{balai}/berkas": "a download",
	"/konsensus/waktu/berkas": "a download",

	"/tanggung-jawab/{id}/berkas":        "a download",
	"/lapangan/bawa/ikon-192.png":        "a picture",
	"/lapangan/bawa/ikon-512.png":        "a picture",
	"/formulir/{code}/{version}":         "a download",
	"/mitra/{mitra}/berkas/{scan}":       "a download",
	"/lapangan/isian/{entry}/gambar":     "a picture",
	"/impor/templat":                     "a download",
	"/impor/{impor}/perbaikan":           "a download",
	"/privasi/insiden/{incident}/daftar": "a download",
}

// TestEveryPageIsInTheTable finds pages that nobody looks at.
func TestEveryPageIsInTheTable(t *testing.T) {
	t.Parallel()
	flows, routes := sources(t), 0
	for _, r := range nodetest.Start(t, nil, "SRK").Of("SRK").Routes() {
		if r.Method != http.MethodGet {
			continue
		}
		routes++
		if route := strings.TrimSuffix(r.Path, "{$}"); unseen[route] == "" && !seen(route) && !walked(route, flows) {
			t.Errorf("neither a row of pages nor a flow shows %s", route)
		}
	}
	if routes < 200 {
		t.Errorf("found only %d routes", routes)
	}
}

// sources are the flows of this package, as text.
func sources(t *testing.T) string {
	t.Helper()
	files := sourcefiles.Matching(t, "*_test.go")
	var all strings.Builder
	for _, file := range files {
		if file == "coverage_test.go" {
			continue
		}
		src, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all.Write(src)
	}
	return all.String()
}

// walked reports whether a flow names the fixed parts of a route. Pages that
// need something which only a flow makes are looked at there.
func walked(route, flows string) bool {
	for _, part := range strings.FieldsFunc(holes.ReplaceAllString(route, "|"), func(r rune) bool { return r == '|' }) {
		if !strings.Contains(flows, strings.TrimSuffix(part, "/")) {
			return false
		}
	}
	return true
}

var holes = regexp.MustCompile(`\{[^}]*\}`)

// seen reports whether a row of the table leads to a route.
func seen(route string) bool {
	want := strings.Split(route, "/")
	for _, row := range everyRow() {
		path, _, _ := strings.Cut(row.path, "?")
		if fits(strings.Split(path, "/"), want) {
			return true
		}
	}
	return false
}

func fits(have, want []string) bool {
	if len(have) != len(want) {
		return false
	}
	for i := range want {
		if want[i] != have[i] && !strings.HasPrefix(want[i], "{") {
			return false
		}
	}
	return true
}

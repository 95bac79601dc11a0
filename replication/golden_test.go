package replication_test

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
	"serasi/replication/ledger"
)

// Folders that older programs wrote must open for ever, so each is written once.
var keepFormat = flag.Int("keep-format", 0, "keep the folders of three voters as the golden ones of this format of ledger.db")

const (
	newestFormat = 2
	goldenCases  = 50 // more than a page
)

var goldenVoters = []ledger.NodeID{"SRK", "MGL", "KDI"}

func goldenFile(format int) string { return fmt.Sprintf("../testdata/golden/book-%d.zip", format) }

func goldenCase(i int) ledger.ID {
	sum := sha256.Sum256(fmt.Append(nil, "case ", i))
	return ledger.ID(sum[:16])
}

// offerOf is the first offer of a case, by SRK to MGL.
func offerOf(g *group, id ledger.ID) ledger.Proposal {
	p := g.fed.offer(g.t, "SRK", "MGL", 1)
	c, err := ledger.DecodeCommand(p.Bytes)
	if err != nil {
		g.t.Fatal(err)
	}
	c.Body.(*ledger.OfferBody).Case = id
	p.Signed = g.fed.sign(g.t, "SRK", c)
	return p
}

func goldenGroup(t *testing.T, dir string) *group {
	g := newGroup(t, goldenVoters...)
	g.tune = func(c *replication.Config) {
		c.Dir, c.WALSegment = filepath.Join(dir, string(c.Self)), 256<<10
		c.Clock = func() time.Time { return time.Date(2026, 1, 5, 8, 0, 0, 0, time.UTC) }
	}
	return g
}

func keepGolden(t *testing.T, path string) {
	dir := t.TempDir()
	g := goldenGroup(t, dir)
	for _, code := range goldenVoters {
		if err := replication.Found(g.config(code), g.fed.genesis); err != nil {
			t.Fatal(err)
		}
		g.open(code)
	}
	g.settled(1)
	for i := range goldenCases {
		g.must(g.leader(), offerOf(g, goldenCase(i)))
	}
	g.settled(1 + goldenCases)
	for _, code := range goldenVoters {
		g.close(code)
	}
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	if err := errors.Join(w.AddFS(os.DirFS(dir)), w.Close(), os.WriteFile(path, b.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
}

func unpackGolden(t *testing.T, format int) (dir string) {
	t.Helper()
	files, err := zip.OpenReader(goldenFile(format))
	if err != nil {
		t.Fatal(err)
	}
	dir = t.TempDir()
	if err := errors.Join(os.CopyFS(dir, files), files.Close()); err != nil {
		t.Fatal(err)
	}
	return dir
}

func changeBook(t testing.TB, dir string, change func(*bbolt.Tx) error) {
	t.Helper()
	db, err := bbolt.Open(filepath.Join(dir, "ledger.db"), 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(db.Update(change), db.Close()); err != nil {
		t.Fatal(err)
	}
}

func formatOf(t *testing.T, dir string) (format int) {
	t.Helper()
	changeBook(t, dir, func(tx *bbolt.Tx) error {
		format = int(tx.Bucket([]byte("meta")).Get([]byte("format"))[0])
		return nil
	})
	return format
}

// holdsCases checks that a ledger knows the custody of just the first n golden cases, listed and one by one.
func holdsCases(n int) func(ledger.View) error {
	return func(v ledger.View) error {
		var want, listed []ledger.ID
		for i := range n {
			if c, _ := v.Custody(goldenCase(i)); c.Owner != "SRK" || c.Case != goldenCase(i) || c.Open.IsZero() {
				return fmt.Errorf("case %d: %+v", i, c)
			}
			want = append(want, goldenCase(i))
		}
		slices.SortFunc(want, func(a, b ledger.ID) int { return bytes.Compare(a[:], b[:]) })
		v.Custodies(func(c ledger.Custody) bool {
			listed = append(listed, c.Case)
			return true
		})
		if !slices.Equal(listed, want) {
			return fmt.Errorf("%d cases are listed, want these %d in order", len(listed), n)
		}
		return nil
	}
}

func TestLedgerFilesOfEachFormat(t *testing.T) {
	t.Parallel()
	if *keepFormat != 0 {
		keepGolden(t, goldenFile(*keepFormat))
	}
	for format := 1; format <= newestFormat; format++ {
		virtual.Run(t, fmt.Sprint(format), func(t *testing.T) {
			dir := unpackGolden(t, format)
			srk := filepath.Join(dir, "SRK")
			stoppedHolds := func(format, cases int) {
				t.Helper()
				h, err := replication.Verify(srk)
				if err = errors.Join(err, replication.Peek(srk, holdsCases(cases))); err != nil || h.Events <= uint64(cases) {
					t.Fatalf("%d events: %v", h.Events, err)
				}
				if is := formatOf(t, srk); is != format {
					t.Fatalf("format %d, want %d", is, format)
				}
			}
			stoppedHolds(format, goldenCases)

			g := goldenGroup(t, dir)
			if err := g.open("SRK").View(holdsCases(goldenCases)); err != nil {
				t.Fatal(err)
			}
			g.open("MGL")
			g.open("KDI")
			g.settled(g.must(g.leader(), offerOf(g, goldenCase(goldenCases))).Event)
			g.refused(g.leader(), offerOf(g, goldenCase(7)), ledger.CaseMoved)
			for _, n := range g.running() {
				if err := n.View(holdsCases(goldenCases + 1)); err != nil {
					t.Errorf("%s: %v", n.conf.Self, err)
				}
				g.close(n.conf.Self)
			}
			stoppedHolds(newestFormat, goldenCases+1)
		})
	}
}

func TestALedgerFileOfALaterFormatIsRefused(t *testing.T) {
	virtual.Test(t, testALedgerFileOfALaterFormatIsRefused)
}

func testALedgerFileOfALaterFormatIsRefused(t *testing.T) {
	dir := unpackGolden(t, newestFormat)
	srk := filepath.Join(dir, "SRK")
	changeBook(t, srk, func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("meta")).Put([]byte("format"), []byte{newestFormat + 1})
	})
	_, verified := replication.Verify(srk)
	for entryPoint, err := range map[string]error{
		"Open":   goldenGroup(t, dir).tryOpen("SRK"),
		"Peek":   replication.Peek(srk, holdsCases(goldenCases)),
		"Verify": verified,
	} {
		if err == nil || entryPoint != "Verify" && !strings.Contains(err.Error(), "a later release") {
			t.Errorf("%s: %v", entryPoint, err)
		}
	}
	if is := formatOf(t, srk); is != newestFormat+1 {
		t.Errorf("the file was replaced by one of format %d", is)
	}
}

// bbolt notices no changed byte, and custody that is missing or of another case would fork the ledger.
func TestDamagedCustodyIsMadeAnew(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		format int
		damage func(*bbolt.Tx) error
	}{
		"a short key":       {1, func(tx *bbolt.Tx) error { return tx.Bucket([]byte("rows")).Put([]byte("cut"), []byte{1}) }},
		"a lower count":     {2, func(tx *bbolt.Tx) error { return tx.Bucket([]byte("custody")).SetSequence(7) }},
		"a slot is missing": {2, func(tx *bbolt.Tx) error { return tx.Bucket([]byte("custody")).Delete([]byte{7: 9}) }},
		"a slot far beyond": {2, func(tx *bbolt.Tx) error { return tx.Bucket([]byte("custody")).Put([]byte{1, 7: 0}, make([]byte, 99)) }},
		"a short row":       {2, func(tx *bbolt.Tx) error { return tx.Bucket([]byte("custody")).Put([]byte{7: 9}, []byte("cut")) }},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			dir := unpackGolden(t, tt.format)
			changeBook(t, filepath.Join(dir, "SRK"), tt.damage)
			g := goldenGroup(t, dir)
			for _, code := range goldenVoters {
				g.open(code)
			}
			g.settled(1 + goldenCases)
			_, err := os.Stat(filepath.Join(dir, "SRK", "ledger.db.damaged"))
			if err = errors.Join(err, g.nodes["SRK"].View(holdsCases(goldenCases))); err != nil {
				t.Error(err)
			}
		})
	}
}

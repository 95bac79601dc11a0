package main

import (
	"archive/tar"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"go.etcd.io/bbolt"

	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

// keepFolder plays the demo with a program and keeps all that it left, but what only
// takes up room.
func keepFolder(t *testing.T, to, program string) {
	t.Helper()
	dir := t.TempDir()
	options := demo.Options{Dir: dir, Once: true, Keep: true, Program: func(string) string { return program }}
	_, stop := playDemo(t, options)
	writeSlips(t, readDemo(t, dir))
	writeReturnDuringTransfer(t, readDemo(t, dir))
	writeReturn(t, readDemo(t, dir)) // while it waits for a deadline, the last entries of the other transfers arrive
	charts := writeChart(t, readDemo(t, dir))
	said := inquire(t, readDemo(t, dir))
	said.addCharts(t, readDemo(t, dir), charts)
	stop()
	archive := packFolder(t, dir, said)
	if len(archive) > largestArchive {
		t.Fatalf("the archive has %d bytes, and would stay in the repository for ever", len(archive))
	}
	if err := os.WriteFile(to, archive, 0o600); err != nil {
		t.Fatal(err)
	}
}

// writeSlips adds formats that the demo lacks: the kept version of a change, and a departure that is taken back.
func writeSlips(t *testing.T, d demoFile) {
	from, to, ctx := neighbourIn(t, d, "GWA"), neighbourIn(t, d, "BTR"), t.Context()
	id := from.opens("Sarmini Kartodikromo")
	file, err := from.worker.GetCase(ctx, id)
	from.ok(file, err)
	from.ok(from.worker.EditCase(ctx, id, file.Case.Version, client.Patch{Need: new("Tongkat")}))
	terms := client.Terms{To: to.code, Reason: "uji", Wanted: "asrama", Basis: "vital interest", BasisWhy: "darurat"}
	offer, err := from.head.OfferTransfer(ctx, id, terms)
	from.ok(offer, err)
	bothReach := func(stage string) {
		wait.For(t, stage, func() bool {
			sent, _ := from.head.GetHandoff(ctx, offer.ID)
			received, _ := to.head.GetHandoff(ctx, offer.ID)
			return sent.Stage == stage && received.Stage == stage
		})
	}
	bothReach("offered")
	to.ok(to.head.ActOnHandoff(ctx, offer.ID, "accept", client.Said{}))
	bothReach("accepted")
	from.ok(from.head.ActOnHandoff(ctx, offer.ID, "depart", client.Said{}))
	bothReach("departed")
	from.ok(from.head.AddHandoffNote(ctx, offer.ID, client.NewHandoffNote{Kind: "not-departed"}))
	bothReach("accepted")
	to.ok(to.head.ActOnHandoff(ctx, offer.ID, "receive", client.Said{}))
	bothReach("received")
}

// writeReturn adds the note that somebody is back, whose handover nobody signed before the deadline.
func writeReturn(t *testing.T, d demoFile) {
	from, to := neighbourIn(t, d, "GWA"), neighbourIn(t, d, "BTR")
	x := arrive(from, to, "Wartini Prawiro", 45*time.Second)
	x.awaitLapse()
	to.ok(to.head.AddHandoffNote(t.Context(), x.handoff, client.NewHandoffNote{Kind: "returned"}))
	for _, n := range []neighbour{from, to} {
		n.awaitHandoff(x.handoff, "the return", func(h referral.Handoff) bool { return h.AfterLapse == referral.LapseReturned })
	}
}

// writeReturnDuringTransfer adds a transfer whose person left the destination again, and was back before its end.
func writeReturnDuringTransfer(t *testing.T, d demoFile) {
	from, to, ctx := neighbourIn(t, d, "GWA"), neighbourIn(t, d, "BTR"), t.Context()
	x := arrive(from, to, "Sutinah Wiryo", 24*time.Hour)
	returned := client.NewHandoffNote{Kind: "returned"}
	to.ok(to.head.AddHandoffNote(ctx, x.handoff, returned))
	from.awaitHandoff(x.handoff, "that she has left", func(h referral.Handoff) bool { return !h.Left.IsZero() })
	from.ok(from.head.AddHandoffNote(ctx, x.handoff, returned))
	to.awaitHandoff(x.handoff, "that she is back", func(h referral.Handoff) bool { return !h.Back.IsZero() })
	from.awaitHandoff(x.handoff, "that all entries have arrived", func(h referral.Handoff) bool { return len(h.Delivery.Missing) == 0 })
}

const largestArchive = 7 << 20

// packFolder compresses with a long window, because journals, backup peers and ledgers repeat bytes of other files.
func packFolder(t *testing.T, dir string, said testimony) []byte {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	var archive bytes.Buffer
	packed, err := zstd.NewWriter(&archive, zstd.WithEncoderLevel(zstd.SpeedBestCompression), zstd.WithWindowSize(128<<20))
	must(err)
	all := tar.NewWriter(packed)
	add := func(name string, content []byte) {
		must(all.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: int64(len(content))}))
		_, err := all.Write(content)
		must(err)
	}
	names, err := filesToKeep(dir)
	must(err)
	for _, name := range names {
		content, err := readWithoutDeadBytes(dir, name)
		must(err)
		add(name, content)
	}
	answers, err := json.Marshal(said)
	must(err)
	add("answers.json", answers)
	must(all.Close())
	must(packed.Close())
	return archive.Bytes()
}

// filesToKeep puts files of the same name side by side, so that they lie in one window.
func filesToKeep(dir string) (names []string, err error) {
	err = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && !notKept.MatchString(d.Name()) {
			names = append(names, name)
		}
		return err
	})
	slices.SortStableFunc(names, func(a, b string) int { return strings.Compare(filepath.Base(a), filepath.Base(b)) })
	return names, err
}

var notKept = regexp.MustCompile(`^(ballast|demo\.json|.*\.log|.*\.backup)$`)

// untouchedBalai keeps every byte that the release wrote.
const untouchedBalai = "GWA"

// readWithoutDeadBytes gives zeros for what a stopped node no longer needs: its journals, and free pages. They are
// encrypted, and so would not compress.
func readWithoutDeadBytes(dir, name string) ([]byte, error) {
	path := filepath.Join(dir, name)
	content, err := os.ReadFile(path)
	if err != nil || filepath.Dir(name) == untouchedBalai {
		return content, err
	}
	switch filepath.Base(name) {
	case "journal-a", "journal-b":
		clear(content)
	case "node.db":
		err = clearFreePages(path, content)
	}
	return content, err
}

func clearFreePages(path string, content []byte) error {
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true, PreLoadFreelist: true})
	if err != nil {
		return err
	}
	defer db.Close()
	size := db.Info().PageSize
	return db.View(func(tx *bbolt.Tx) error {
		for id := range int(tx.Size()) / size {
			page, err := tx.Page(id)
			if err != nil {
				return err
			}
			if page.Type == "free" {
				clear(content[id*size:][:size])
			}
		}
		return nil
	})
}

// decompress reads the archive of any release. Those up to 0.6 have gzip.
func decompress(f *os.File) (io.ReadCloser, error) {
	if filepath.Ext(f.Name()) == ".gz" {
		return gzip.NewReader(f)
	}
	decoder, err := zstd.NewReader(f)
	if err != nil {
		return nil, err
	}
	return decoder.IOReadCloser(), nil
}

// folderLocks has a *sync.Mutex for each kept folder.
var folderLocks sync.Map

// useAlone keeps other tests from a kept folder until t ends. Its copies have the same ports and keys,
// so one could take the port of the other's stopped node, and be taken for that node.
func useAlone(t *testing.T, folder string) {
	entry, _ := folderLocks.LoadOrStore(folder, new(sync.Mutex))
	lock := entry.(*sync.Mutex)
	lock.Lock()
	t.Cleanup(lock.Unlock)
}

// unpack leaves holes where a file holds nothing: logs are as long as they may grow.
func unpack(t *testing.T, from, dir string) {
	t.Helper()
	useAlone(t, from)
	f, err := os.Open(from)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	packed, err := decompress(f)
	if err != nil {
		t.Fatal(err)
	}
	defer packed.Close()
	all := tar.NewReader(packed)
	for {
		h, err := all.Next()
		if errors.Is(err, io.EOF) {
			reserveStoredPorts(t, dir)
			return
		}
		if err == nil {
			err = unpackFile(all, filepath.Join(dir, filepath.FromSlash(h.Name)), h.Size)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

func unpackFile(from io.Reader, path string, size int64) (err error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	block, empty := make([]byte, 64<<10), make([]byte, 64<<10)
	for at := int64(0); at < size; at += int64(len(block)) {
		n, err := io.ReadFull(from, block[:min(size-at, int64(len(block)))])
		if err != nil {
			return err
		}
		if string(block[:n]) == string(empty[:n]) {
			continue
		}
		if _, err := f.WriteAt(block[:n], at); err != nil {
			return err
		}
	}
	return f.Truncate(size)
}

// A lapsingTransfer is a resident who has arrived and has a bed, and whose handover nobody signs.
type lapsingTransfer struct {
	from, to             neighbour
	handoff, here, there string
}

func arrive(from, to neighbour, name string, term time.Duration) lapsingTransfer {
	ctx := from.t.Context()
	house, err := to.head.AddHouse(ctx, client.HousePlan{Name: "Wisma " + name, Beds: []client.Bed{{Name: "1"}}})
	to.ok(nil, err)
	x := lapsingTransfer{from: from, to: to, here: from.opens(name)}
	from.prescribes(x.here, "Insulin")
	terms := client.Terms{To: to.code, Reason: "uji", Wanted: "asrama", Basis: "vital interest", BasisWhy: "darurat", Residential: true}
	terms.ArriveIn = int(term.Seconds())
	offer, err := from.head.OfferTransfer(ctx, x.here, terms)
	from.ok(nil, err)
	x.handoff = offer.ID
	worker, err := to.worker.Me(ctx)
	to.ok(nil, err)
	to.awaitStage(x.handoff, "offered")
	to.ok(to.head.ActOnHandoff(ctx, x.handoff, "accept", client.Said{Worker: worker.User}))
	x.there = string(to.awaitHandoff(x.handoff, "the file", func(h referral.Handoff) bool { return h.Packet == "here" }).Case)
	to.ok(to.worker.AddHandoffNote(ctx, x.handoff, client.NewHandoffNote{Kind: "arrived", Text: "lelah"}))
	to.ok(to.worker.Admit(ctx, x.there, client.Admission{Bed: house.Beds[0].ID, From: to.chartOf(x.there).Day}))
	return x
}

func (x lapsingTransfer) awaitLapse() {
	x.from.awaitStage(x.handoff, "lapsed")
	x.to.awaitStage(x.handoff, "lapsed")
}

package integration_test

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/server/backup"
	serverbench "serasi/node/server/bench"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

var (
	diskCells = flag.Int("disk-cells", 20, "how many random cells TestTheDamageMatrix tries")
	diskSeed  = flag.Uint64("disk-seed", 1, "the first seed of TestTheDamageMatrix")
)

// cellsASeed follow each other at one balai, so that each begins with what the last one left.
const cellsASeed = 10

// Each cell damages one file at SRK, and then does only what doctor says. The rules are in node/platform/store/DESIGN.md.
func TestTheDamageMatrix(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	for done := 0; done < *diskCells; done += cellsASeed {
		seed := *diskSeed + uint64(done/cellsASeed)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			virtual.Test(t, func(t *testing.T) {
				d := newDyingDisk(t, seed)
				for range min(cellsASeed, *diskCells-done) {
					d.tryCell()
				}
				d.restoreTheNeighbour()
			})
		})
	}
}

// A dyingDisk is SRK, with a record of what its staff have saved.
type dyingDisk struct {
	t      *testing.T
	c      *nodetest.Cluster
	srk    nodetest.Admin
	random *rand.Rand

	notes     map[domain.CaseID][]string
	documents map[domain.CaseID]domain.Document // each holds its case's id, repeated
	cases     []domain.CaseID
	written   []time.Time // of each note
	neighbour nodetest.Saved
	offer     domain.HandoffID // of a case that is not in the record
	days      int
}

func contentOf(id domain.CaseID) string { return strings.Repeat(string(id), 3000) }

// newDyingDisk makes every fifth balai a lone one, and gives every tenth enough cases for an index checkpoint.
func newDyingDisk(t *testing.T, seed uint64) *dyingDisk {
	codes := []string{"MGL", "SRK", "GWA"}
	if seed%5 == 0 {
		codes = []string{"SRK"}
	}
	d := &dyingDisk{t: t, random: rand.New(rand.NewPCG(seed, 90)), notes: map[domain.CaseID][]string{}}
	d.documents = map[domain.CaseID]domain.Document{}
	d.c = nodetest.StartOnDisk(t, func(cfg *datadir.Config) {
		nodetest.WithBackupPeers(cfg)
		nodetest.WithSlowTimers(cfg)
		cfg.Tuning.SnapshotAfter = 8
		if filepath.Base(cfg.Dir) == "SRK" {
			cfg.BackupCopy = filepath.Join(filepath.Dir(cfg.Dir), "second")
			must(t, os.MkdirAll(filepath.Join(cfg.BackupCopy, "serasi-SRK"), 0o700))
		}
	}, codes...)
	d.srk.Balai = d.c.Of("SRK")
	if seed%10 == 3 {
		d.srk.Stop()
		must(t, serverbench.FillInvented(t.Context(), d.srk.Config(), 1000))
		d.srk.Start()
	}
	for range 12 {
		d.openCase()
	}
	for range 30 {
		d.writeNote(d.cases[0])
	}
	d.srk.Sheet = d.srk.Backup()
	if len(codes) > 1 {
		mgl := d.c.Of("MGL")
		mgl.Document(mgl.Open("Tetangga", nil).ID, "other", "Surat", "dari MGL")
		d.neighbour = mgl.Backup()
	}
	d.srk.Stop()
	d.pass(0)
	return d
}

func (d *dyingDisk) openCase() {
	id := d.srk.Open(fmt.Sprint("Orang ", len(d.cases)), nil).ID
	d.cases = append(d.cases, id)
	d.writeNote(id)
	if len(d.cases)%3 == 1 {
		d.documents[id] = d.srk.Document(id, "other", "Surat", contentOf(id))
	}
}

func (d *dyingDisk) writeNote(id domain.CaseID) {
	text := fmt.Sprint("catatan ", d.random.Uint64())
	d.srk.Note(id, "visit", text)
	d.notes[id], d.written = append(d.notes[id], text), append(d.written, d.srk.Now())
}

func (d *dyingDisk) isAlone() bool { return len(d.c.Balai) == 1 }

// pass moves all clocks by days, and gives the nodes time for what is due then.
func (d *dyingDisk) pass(days int) {
	d.days += days
	for _, b := range d.c.Balai {
		b.SetClock(time.Duration(d.days) * 24 * time.Hour)
	}
	minutes := 2
	if d.srk.Alive() { // a job looks at the start, and then every ten minutes
		minutes = 11
	}
	for ; minutes > 0; minutes-- {
		if d.srk.Supervise() != nil {
			return
		}
		virtual.Sleep(time.Minute)
	}
	if d.srk.Supervise() != nil {
		return
	}
	for _, b := range d.c.Balai {
		if days > 0 && (b.Code != "SRK" || !d.srk.Doctor().Has("store.damaged")) {
			b.RenewTokens()
		}
	}
	if d.isAlone() && days > 0 {
		_ = d.srk.Do("admin", http.MethodPost, "/ledger/time/confirm", map[string]any{"now": d.srk.Now()}, nil) // it may be damaged
	}
}

func (d *dyingDisk) tryCell() {
	d.writeNote(d.cases[d.random.IntN(len(d.cases))])
	if d.isAlone() { // without peers, only what a backup has can come back
		_, err := d.srk.As("admin").BackUp(d.t.Context())
		must(d.t, err)
	} else {
		d.waitKept(d.srk.Balai)
	}
	kind := d.drawKind()
	state := []nodeState{whileRunning, whileStopped, whileStopped, whileRunning, afterPowerCut}[d.random.IntN(5)]
	if kind.pattern == "journal-*" && state == whileStopped {
		state = afterPowerCut
	}
	switch state {
	case whileStopped:
		d.srk.Stop()
	case afterPowerCut:
		d.c.Kill("SRK")
	case whileRunning:
	}
	paths := d.filesOf(kind)
	if len(paths) == 0 {
		paths = []string{filepath.Join(d.srk.Dir, "node.db")}
		kind = fileKinds[0]
	}
	path, fault := paths[d.random.IntN(len(paths))], drawFault(d.random, kind)
	where, err := inflict(d.random, path, fault, state)
	must(d.t, err)
	damaged := fingerprintOf(path)
	cell := fmt.Sprintf("%s, %s, %s", kind.pattern, fault, state)
	d.t.Log("day", d.days, "begins:", cell, filepath.Base(path), where)
	outcome := d.follow(state, d.random.IntN(20) == 0)
	if kind.isReplaced && fault != lostFile && fingerprintOf(path) == damaged {
		d.t.Fatal("the damaged file is still there")
	}
	d.t.Logf("cell: %s: %s", cell, outcome)
}

func fingerprintOf(path string) string {
	if target, err := os.Readlink(path); err == nil {
		return target
	}
	content, err := os.ReadFile(path)
	return fmt.Sprint(err) + string(content)
}

func (d *dyingDisk) filesOf(kind fileKind) []string {
	return filesOf(kind, d.srk.Dir, strings.TrimPrefix(d.srk.Config().Key, "file:"))
}

func (d *dyingDisk) drawKind() fileKind {
	var kinds []fileKind
	for _, kind := range fileKinds {
		// A lone balai has nobody from whom its ledger could come back.
		isOfLedger := kind.pattern == "ledger.db" || strings.HasPrefix(kind.pattern, "raft/")
		canExist := len(d.filesOf(kind)) > 0 || kind.pattern == "packets/*" && !d.isAlone()
		if canExist && (!isOfLedger || !d.isAlone()) {
			kinds = append(kinds, slices.Repeat([]fileKind{kind}, kind.weight)...)
		}
	}
	kind := kinds[d.random.IntN(len(kinds))]
	if kind.pattern == "packets/*" {
		d.beginOffer()
	}
	return kind
}

// waitFor allows for the slow timers.
func (d *dyingDisk) waitFor(what string, yes func() bool) {
	for waited := time.Duration(0); !yes(); waited += 10 * time.Second {
		if waited > 2*time.Hour {
			d.t.Fatalf("gave up waiting for %s: %+v", what, d.srk.Doctor().Findings)
		}
		virtual.Sleep(10 * time.Second)
	}
}

func (d *dyingDisk) waitKept(b *nodetest.Balai) {
	now := b.Now()
	isBehind := func(k health.BackupPeer) bool { return !k.Until.After(now) || k.Documents > 0 || k.Trouble != "" }
	d.waitFor("the backup peers of "+b.Code, func() bool {
		peers := b.BackupPeers().BackupPeers
		return len(peers) == 2 && !slices.ContainsFunc(peers, isBehind)
	})
}

// beginOffer leaves SRK with a sealed packet that MGL has yet to fetch.
func (d *dyingDisk) beginOffer() {
	mgl := d.c.Of("MGL")
	trap := d.c.CrashAt("fetch.unpacked", []int{1}, nil, mgl)
	d.offer = d.srk.Offer(d.srk.Open("Dirujuk", nil).ID, "MGL", nil).ID
	d.waitFor("the offer at MGL", func() bool { return mgl.Handoff(d.offer).Stage == "offered" })
	_ = mgl.TryAct(d.offer, "accept", nil) // it may die before it answers
	d.waitFor("MGL to fetch", trap.Sprung)
	d.c.Kill("MGL")
	must(d.t, os.RemoveAll(filepath.Join(mgl.Dir, "packets")))
	virtual.Sleep(time.Minute)
}

func (d *dyingDisk) finishOffer() {
	mgl := d.c.Of("MGL")
	mgl.Start()
	d.waitFor("the packet at MGL", func() bool { return mgl.Handoff(d.offer).Packet == "here" })
	d.offer = ""
}

// follow lets a week pass unless the damage shows at once, with long 40 days more, and returns what it took to be whole again.
func (d *dyingDisk) follow(state nodeState, long bool) (outcome string) {
	var steps []string
	if d.srk.Supervise() == nil {
		d.readAll()
	}
	if d.offer != "" {
		d.finishOffer()
	}
	if d.srk.Supervise() == nil && !d.srk.Doctor().Has("store.damaged") {
		if state != whileRunning {
			d.srk.Stop()
		}
		d.pass(8)
	}
	for weeks := 0; long && weeks < 5 && d.srk.Supervise() == nil; weeks++ {
		d.pass(8)
	}
	if d.srk.Supervise() == nil {
		d.readAll()
		d.checkBackups()
		d.srk.Stop() // what only memory had must be on the disk by now
	}
	for d.srk.Supervise() != nil || d.srk.Doctor().Has("store.damaged") {
		steps = append(steps, d.takeAdvice())
		if len(steps) > 1 {
			d.t.Fatalf("one command is not enough: %v", steps)
		}
	}
	if len(steps) > 0 {
		d.srk.RenewTokens()
		d.checkRepairedCases()
	}
	d.awaitWhole()
	if len(steps) == 0 {
		return "by itself"
	}
	return steps[0]
}

// checkRepairedCases is the lead's task after a repair from an older source.
func (d *dyingDisk) checkRepairedCases() {
	lead := d.srk.As("worker")
	missing, err := lead.GetMissingWork(d.t.Context())
	must(d.t, err)
	for _, c := range missing.Unchecked {
		must(d.t, lead.ConfirmRepairCheck(d.t.Context(), c.Case))
	}
}

func (d *dyingDisk) takeAdvice() string {
	found := d.srk.Doctor()
	if len(found.Findings) == 0 {
		d.t.Fatalf("doctor finds no cause for: %v", d.srk.Supervise())
	}
	switch first := found.Findings[0]; {
	case first.Command == "serasi restore" && first.Code == "node.key":
		d.srk.Unlock()
		return "unlock"
	case first.Command == "serasi restore":
		got := d.srk.Repair()
		if !d.isAlone() && (got.MissingCases > 0 || len(got.Review) > 0) {
			d.t.Fatalf("the repair: %+v", got)
		}
		return fmt.Sprintf("restore (nothing lost: %t, replaced: %t, review: %t)", got.Whole, got.Replaced, len(got.Review) > 0)
	default:
		d.t.Fatalf("doctor advises %+v for: %v", first, d.srk.Supervise())
		return ""
	}
}

// read fails for a wrong answer, and returns the errors.
func (d *dyingDisk) read() (failed []error) {
	head, ctx := d.srk.As("head"), d.t.Context()
	for _, id := range d.cases {
		var page struct{ Items []domain.Note }
		err := d.srk.Do("head", http.MethodGet, "/cases/"+string(id)+"/notes?limit=100", nil, &page)
		var texts []string
		for _, n := range page.Items {
			texts = append(texts, n.Text)
		}
		if err == nil && !slices.Equal(slices.Sorted(slices.Values(texts)), slices.Sorted(slices.Values(d.notes[id]))) {
			d.t.Fatalf("a case has %d of %d notes, and no error", len(texts), len(d.notes[id]))
		}
		_, also := d.srk.Case(id)
		failed = append(failed, err, also)
	}
	for id, document := range d.documents {
		content, err := client.ReadAll(head.GetDocument(ctx, string(id), string(document.ID)))
		if err == nil && string(content) != contentOf(id) {
			d.t.Fatal("a document is wrong, without an error")
		}
		failed = append(failed, err)
	}
	_, err := head.GetReport(ctx, d.srk.Now().Format("2006-01"), client.GetReportQuery{})
	return slices.DeleteFunc(append(failed, err, d.readList()), func(err error) bool { return err == nil })
}

func (d *dyingDisk) readList() error {
	missing, query := maps.Clone(d.notes), client.ListCasesQuery{Limit: new(100)}
	for more := true; more; more = query.Cursor != "" {
		page, err := d.srk.As("head").ListCases(d.t.Context(), query)
		if err != nil {
			return err
		}
		for _, card := range page.Items {
			delete(missing, domain.CaseID(card.ID))
		}
		query.Cursor = page.Next
	}
	if len(missing) > 0 {
		return fmt.Errorf("the list lacks %d cases", len(missing))
	}
	return nil
}

// readAll requires that a read that keeps failing has a critical finding.
func (d *dyingDisk) readAll() {
	if len(d.read()) == 0 {
		return
	}
	virtual.Sleep(5 * time.Second)
	if d.srk.Supervise() != nil {
		return
	}
	failed, found := d.read(), d.srk.Doctor()
	isTold := found.Has("store.damaged") || found.Has("documents.damaged")
	if len(failed) > 0 && !isTold {
		d.t.Fatalf("reads fail without a finding: %v\n%+v", failed, found.Findings)
	}
}

// checkBackups requires a backup that passes its test, and that the newest such one has all notes.
func (d *dyingDisk) checkBackups() {
	for _, file := range dailyBackups(d.t, d.srk.Balai) {
		tried, err := backup.Try(d.t.Context(), d.srk.Config(), file.File, d.srk.Sheet.RecoveryKey(), nil)
		if err != nil || tried.Incomplete {
			continue
		}
		if tried.MissingDocuments > 0 {
			d.t.Fatalf("the newest good backup lacks documents: %+v", tried)
		}
		if got, want := d.notesIn(file.File), d.notesBefore(file.Made); got < want {
			d.t.Fatalf("a backup passes its test with %d of %d notes", got, want)
		}
		return
	}
	d.t.Fatal("no good backup is left")
}

func (d *dyingDisk) notesBefore(t time.Time) int {
	n, _ := slices.BinarySearchFunc(d.written, t, time.Time.Compare)
	return n
}

func (d *dyingDisk) notesIn(path string) (n int) {
	cfg := d.srk.Config()
	cfg.Dir = filepath.Join(filepath.Dir(cfg.Dir), "restored")
	cfg.Key = "file:" + cfg.Dir + ".root"
	must(d.t, os.WriteFile(cfg.Dir+".root", bytes.Repeat([]byte("5a"), 32), 0o600))
	file, err := os.Open(path)
	must(d.t, err)
	f, err := datadir.LoadBackup(d.t.Context(), cfg, file, d.srk.Sheet.RecoveryKey())
	must(d.t, errors.Join(err, file.Close()))
	err = f.DB.View(func(tx domain.Tx) error {
		return tx.All(table.Notes, func(owner, _ string, _ func(any) error) (bool, error) {
			n += min(1, len(d.notes[domain.CaseID(owner)]))
			return true, nil
		})
	})
	must(d.t, errors.Join(err, f.Close(), os.RemoveAll(cfg.Dir)))
	return n
}

// awaitWhole waits until all reads and writes work, the copies are current, and no finding is about damage.
func (d *dyingDisk) awaitWhole() {
	var left []health.Finding
	isAboutDamage := func(a health.Finding) bool {
		group, _, _ := strings.Cut(a.Code, ".")
		return slices.Contains([]string{"store", "documents", "keeper", "job", "ledger", "node", "access"}, group) &&
			!slices.Contains([]string{"ledger.repaired", "keeper.none"}, a.Code)
	}
	for minutes := 0; ; minutes++ {
		must(d.t, d.srk.Supervise())
		status, err := d.srk.Status()
		left = slices.DeleteFunc(d.srk.Doctor().Findings, func(a health.Finding) bool { return !isAboutDamage(a) })
		if err == nil && status.Ready && len(left) == 0 {
			break
		}
		if minutes == 90 {
			d.t.Fatalf("the node is not whole: %+v, %v", left, err)
		}
		virtual.Sleep(time.Minute)
	}
	if failed := d.read(); len(failed) > 0 {
		d.t.Fatalf("at the end: %v", failed)
	}
	d.openCase()
}

// restoreTheNeighbour shows that what SRK keeps for MGL has come through.
func (d *dyingDisk) restoreTheNeighbour() {
	if d.isAlone() {
		return
	}
	d.pass(8)
	mgl := d.c.Of("MGL")
	mgl.Open("Terakhir", nil)
	d.waitKept(mgl)
	mgl.Stop()
	got, err := mgl.ComeBack(nodetest.Comeback{Key: d.neighbour, Inviter: d.c.Of("GWA")})
	must(d.t, err)
	for _, source := range got.Sources {
		if source.False || source.Short || source.Until.IsZero() {
			d.t.Errorf("the copy of MGL: %+v", source)
		}
	}
}

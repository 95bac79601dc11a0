package peerbackup

import (
	"context"
	"crypto/ed25519"
	"errors"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/cluster/health"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/loop"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

func TestMain(m *testing.M) { wait.Main(m) }

// A world is three balai or more, with real folders. Their federation is a map, and their lines are calls. MGL is kept.
type world struct {
	t                   testing.TB
	recipient, recovery string
	ahead               atomic.Int64                     // all clocks
	rotated             atomic.Pointer[ledger.KeyPeriod] // the second key of MGL
	takesAnyKey         atomic.Bool                      // the former key of MGL passes for its current one
	earlier             atomic.Bool                      // callers state no incarnation
	tick                time.Duration
	codes               []domain.BalaiCode

	mu       sync.Mutex // guards what follows
	balai    map[domain.BalaiCode]*balai
	said     map[domain.BalaiCode][]byte
	standing map[domain.BalaiCode]ledger.MemberStatus
	partTime domain.BalaiCode
	islands  map[domain.BalaiCode]string
	silent   map[domain.BalaiCode]bool
	repeated []revocation.Effect
	admitted uint64                   // of MGL
	bytes    map[domain.BalaiCode]int // between MGL and each backup peer, both ways
	tamper   func(peer domain.BalaiCode, r request, answer []byte) ([]byte, error)
}

type balai struct {
	*world
	*Service
	code domain.BalaiCode
	cfg  datadir.Config
	key  ed25519.PublicKey
	stop func()
}

func newWorld(t testing.TB, every time.Duration, more ...domain.BalaiCode) *world {
	w := &world{t: t, tick: every, balai: map[domain.BalaiCode]*balai{}, said: map[domain.BalaiCode][]byte{}, bytes: map[domain.BalaiCode]int{}}
	w.standing, w.silent = map[domain.BalaiCode]ledger.MemberStatus{}, map[domain.BalaiCode]bool{}
	w.codes = slices.Concat([]domain.BalaiCode{"SRK", "GWA"}, more, []domain.BalaiCode{"MGL"})
	var err error
	w.recipient, w.recovery, err = recoverykey.New()
	w.must(err)
	for _, code := range w.codes {
		w.change(func() { w.standing[code] = ledger.Active })
		b := &balai{world: w, code: code, cfg: w.config()}
		f, err := datadir.Create(b.cfg)
		w.must(err)
		id, err := member.NewIdentity(ledger.NodeID(code), "WIB", "127.0.0.1:1", time.Now())
		w.must(errors.Join(err, f.SaveIdentity(t.Context(), id), f.Close()))
		b.key = id.PublicKey()
		b.start()
	}
	return w
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) config() datadir.Config {
	root := filepath.Join(w.t.TempDir(), "root")
	w.must(vault.NewFile(root))
	return datadir.Config{Dir: w.t.TempDir(), Key: "file:" + root, Tuning: datadir.Tuning{
		MinFree: 1, KeepEvery: w.tick, ClockOffset: func() time.Duration { return time.Duration(w.ahead.Load()) },
	}}
}

func (w *world) of(code domain.BalaiCode) *balai {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.balai[code]
}

func (w *world) change(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f()
}

func (old *balai) start() *balai {
	b := &balai{world: old.world, code: old.code, cfg: old.cfg, key: old.key}
	f, err := datadir.Open(b.cfg, nil)
	b.must(err)
	recipient := func() (string, error) { return map[domain.BalaiCode]string{"MGL": b.recipient}[b.code], nil }
	b.Service = New(f, b, recipient, privacy.RevocationRules(b.repeatInStore))
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	b.stop = sync.OnceFunc(func() { cancel(); running.Wait(); b.must(f.Close()) })
	b.t.Cleanup(b.stop)
	b.change(func() { b.balai[b.code] = b })
	b.RepeatRevocations(ctx)
	running.Go(func() { b.Run(ctx) })
	return b
}

func (b *balai) AskBackupPeer(ctx context.Context, backupPeer domain.BalaiCode, message []byte) ([]byte, error) {
	var r request
	_, _ = decodeMessage(message, &r)
	var silent bool
	if b.change(func() { silent = b.silent[backupPeer] || b.standing[backupPeer] != ledger.Active }); silent {
		return nil, domain.Unavailable.Because("the line is cut")
	}
	from := peer.Caller{Balai: b.code, Incarnation: "1", MayAct: true}
	if b.earlier.Load() {
		from.Incarnation = ""
	}
	answer, err := b.of(backupPeer).Answer(ctx, from, message)
	b.mu.Lock()
	b.bytes[backupPeer] += len(message) + len(answer)
	tamper := b.tamper
	b.mu.Unlock()
	if tamper != nil && err == nil {
		return tamper(backupPeer, r, answer)
	}
	return answer, err
}

func (w *world) Keys(code domain.BalaiCode) ledger.Keys {
	keys := ledger.Keys{Standing: ledger.Active, Periods: []ledger.KeyPeriod{{Key: w.of(code).key, From: 1}}}
	if next := w.rotated.Load(); next != nil && code == "MGL" {
		if w.takesAnyKey.Load() {
			keys.Periods = slices.Insert(keys.Periods, 0, *next)
			return keys
		}
		keys.Periods[0].Until, keys.Periods[0].Ended = next.From, next.Began
		keys.Periods = append(keys.Periods, *next)
	}
	return keys
}

func (w *world) Admission(domain.BalaiCode) uint64 {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.admitted
}

func (w *world) stands(code domain.BalaiCode, as ledger.MemberStatus) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.standing[code] == as
}

func (w *world) HasLeft(code domain.BalaiCode) bool     { return w.stands(code, ledger.Left) }
func (w *world) IsSuspended(code domain.BalaiCode) bool { return w.stands(code, ledger.Suspended) }
func (b *balai) IsExcluded() bool                       { return b.stands(b.code, ledger.Revoked) }
func (*world) LedgerBearsClockOut() bool                { return true }

func (w *world) Presence(code domain.BalaiCode) (p health.Presence) {
	w.change(func() {
		p = health.Presence{PartTime: w.partTime == code, Alive: !w.silent[code], Island: w.islands[code]}
	})
	return p
}

func (w *world) Incarnations() map[domain.BalaiCode]string {
	all := map[domain.BalaiCode]string{}
	for _, code := range w.codes {
		if !w.HasLeft(code) {
			all[code] = "1"
		}
	}
	return all
}

// repeatInStore knows one no: a restriction.
func (b *balai) repeatInStore(ctx context.Context, revoked revocation.Effect) error {
	b.change(func() { b.repeated = append(b.repeated, revoked) })
	if revoked.Table != table.Limits {
		return nil
	}
	return b.folder.DB.Update(ctx, func(tx domain.Tx) error {
		return tx.Put(table.Limits, revoked.Owner, revoked.ID, privacy.Restriction{})
	})
}

func (b *balai) StateKeeping(body []byte) error {
	b.change(func() { b.said[b.code] = body })
	return nil
}

func (w *world) KeepingStatements() map[domain.BalaiCode][]byte {
	w.mu.Lock()
	defer w.mu.Unlock()
	said := maps.Clone(w.said)
	maps.DeleteFunc(said, func(code domain.BalaiCode, _ []byte) bool { return w.standing[code] != ledger.Active })
	return said
}

// until asks only while all nodes rest. In virtual time it wakes at the same instant as their timers,
// and would see a round that is half done.
func (w *world) until(what string, yes func() bool) {
	w.t.Helper()
	for patience := wait.Patience(time.Minute); ; {
		if wait.Virtual() {
			synctest.Wait()
		}
		if yes() {
			return
		}
		if !patience.Rest(0, 5*time.Millisecond) {
			w.t.Fatalf("gave up waiting for %s: %+v", what, w.of("MGL").view())
		}
	}
}

// waitKept waits until both backup peers have what was written so far, with the documents that the budget allows.
func (b *balai) waitKept() {
	b.t.Helper()
	b.write("mark", "tanda") // so that a batch comes
	now := b.folder.Clock().Truncate(time.Millisecond)
	b.until("the keepers", func() bool {
		all := b.view().BackupPeers
		if len(all) == 2 && !slices.ContainsFunc(all, func(k health.BackupPeer) bool { return !k.Until.After(now) || k.Documents > 0 }) {
			return true
		}
		if o := b.offer.Load(); o == nil || !o.madeAfter(now) {
			b.write("mark", "tanda")
			loop.Wake(b.bell)
		}
		return false
	})
}

func (o *offer) madeAfter(t time.Time) bool {
	return o.base.made().After(t) || len(o.batches) > 0 && o.batches[len(o.batches)-1].made().After(t)
}

func (b *balai) write(owner, text string) {
	b.t.Helper()
	b.must(b.folder.DB.Update(context.Background(), func(tx domain.Tx) error { return tx.Put(table.Notes, owner, "note", text) }))
}

func (b *balai) attach(owner, content string) string {
	b.t.Helper()
	blob, _, _, err := b.folder.DB.PutBlob(context.Background(), owner, strings.NewReader(content))
	b.must(err)
	b.write(owner, "dengan dokumen")
	return blob
}

// burn stops MGL, has the officers admit it anew, and restores it from its backup peers into a folder that it returns.
func (w *world) burn() (*datadir.Folder, Replayed, error) {
	mgl := w.of("MGL")
	mgl.stop()
	w.change(func() { w.admitted++ })
	return w.fetch()
}

func (w *world) fetch() (*datadir.Folder, Replayed, error) { return w.fetchFrom("") }

func (w *world) fetchFrom(chosen domain.BalaiCode) (*datadir.Folder, Replayed, error) {
	cfg := w.config()
	back, out, err := w.replay(w.findCopies(cfg, w.of("MGL"), chosen), cfg)
	if err == nil {
		w.t.Cleanup(func() { back.Close() })
	}
	return back, out, err
}

func (w *world) findCopies(cfg datadir.Config, line Line, chosen domain.BalaiCode) *Fetch {
	dir := filepath.Join(cfg.Dir, datadir.RestoreFolder)
	f, err := NewFetch(FetchConfig{Line: line, Balai: "MGL", FromPeer: chosen, Dir: dir, Pause: time.Millisecond})
	w.must(err)
	_, err = f.Find(w.t.Context(), w.codes[:len(w.codes)-1], 0)
	w.must(err)
	return f
}

func (w *world) replay(f *Fetch, cfg datadir.Config) (*datadir.Folder, Replayed, error) {
	if _, err := f.Rows(w.t.Context(), nil); err != nil {
		return nil, Replayed{}, err
	}
	if err := f.Documents(w.t.Context(), w.recovery); err != nil {
		return nil, Replayed{}, err
	}
	return f.Replay(w.t.Context(), cfg, w.recovery)
}

func noteOf(f *datadir.Folder, owner string) (text string) {
	f.DB.View(func(tx domain.Tx) error { _, err := tx.Get(table.Notes, owner, "note", &text); return err })
	return text
}

func documentOf(f *datadir.Folder, owner, blob string) string {
	r, err := f.DB.OpenBlob(owner, blob)
	if err != nil {
		return ""
	}
	defer r.Close()
	content, _ := io.ReadAll(r)
	return string(content)
}

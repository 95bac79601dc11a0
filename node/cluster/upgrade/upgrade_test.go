package upgrade_test

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/upgrade"
	"serasi/node/cluster/upgrade/upgradetest"
	"serasi/node/domain"
)

var past = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

func officer(n byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{n}, ed25519.SeedSize))
}

// A federation joins services in memory. Two of its officers 1, 2 and 3 decide.
type federation struct {
	t *testing.T

	mu      sync.Mutex
	council multisig.Council
	nodes   map[domain.BalaiCode]*balai
	stated  map[domain.BalaiCode][]byte
	sat     multisig.Sittings
	moved   int                                              // bytes of packages
	line    func(from domain.BalaiCode, piece []byte) []byte // what arrives of a piece
}

type balai struct {
	*upgrade.Service
	f    *federation
	cfg  upgrade.Config
	stop func()
}

func newFederation(t *testing.T) *federation {
	t.Parallel()
	f := &federation{t: t, nodes: map[domain.BalaiCode]*balai{}, stated: map[domain.BalaiCode][]byte{}}
	f.elect(1, 2, 3)
	return f
}

func (f *federation) with(do func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	do()
}

func (f *federation) elect(officers ...byte) {
	c := multisig.Council{Federation: "f", K: 2}
	for _, n := range officers {
		c.Officers = append(c.Officers, multisig.Text{}.Sign(officer(n)).Officer)
	}
	f.begin(c, false)
}

func (f *federation) switchVersion() { f.begin(f.council, true) }

// begin starts the next sitting.
func (f *federation) begin(c multisig.Council, bySwitch bool) {
	f.with(func() {
		c.Sitting = f.council.Sitting + "I"
		f.council = c
		f.sat = append(f.sat, multisig.Sitting{ID: c.Sitting, K: c.K, BySwitch: bySwitch})
	})
}

func (f *federation) sittings() (all multisig.Sittings, _ error) {
	f.with(func() { all = slices.Clone(f.sat) })
	return all, nil
}

func (f *federation) start(code domain.BalaiCode, change ...func(*upgrade.Config)) *balai {
	b := &balai{f: f}
	b.cfg = upgrade.Config{
		Dir: f.t.TempDir(), Self: code, Version: "v0", Made: past, Members: b, Node: b, Sittings: f.sittings,
		SpareBytes: func() uint64 { return 1 << 30 }, Every: 5 * time.Millisecond, Log: slog.New(slog.DiscardHandler),
	}
	for _, do := range change {
		do(&b.cfg)
	}
	b.Service = upgrade.New(b.cfg)
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	b.stop = func() {
		f.with(func() { delete(f.nodes, code) })
		cancel()
		running.Wait()
	}
	f.t.Cleanup(b.stop)
	f.with(func() { f.nodes[code] = b })
	running.Go(func() { b.Run(ctx) })
	return b
}

func (b *balai) restart() *balai {
	b.stop()
	return b.f.start(b.cfg.Self, func(c *upgrade.Config) { c.Dir = b.cfg.Dir })
}

func (b *balai) Allow(context.Context, domain.Actor, domain.Action) error { return nil }
func (b *balai) Record(context.Context, domain.AuditEntry) error          { return nil }

func (b *balai) Council() (c multisig.Council, _ error) {
	b.f.with(func() { c = b.f.council })
	return c, nil
}

func (b *balai) Announce(_ string, body []byte) error {
	b.f.with(func() { b.f.stated[b.cfg.Self] = body })
	return nil
}

func (b *balai) Announcements(string) (v broadcast.View) {
	b.f.with(func() { v.Notices, v.Heard = maps.Clone(b.f.stated), slices.Collect(maps.Keys(b.f.nodes)) })
	v.Heard = slices.DeleteFunc(v.Heard, func(code domain.BalaiCode) bool { return code == b.cfg.Self })
	return v
}

func (b *balai) Fetch(ctx context.Context, from domain.BalaiCode, _ peer.Call, name string, offset int64) ([]byte, error) {
	var other *balai
	b.f.with(func() { other = b.f.nodes[from] })
	if other == nil {
		return nil, domain.Unavailable
	}
	content, err := other.Give(ctx, peer.Caller{Balai: b.cfg.Self}, name)
	if err != nil {
		return nil, err
	}
	rest := slices.Clone(content[offset:])
	b.f.with(func() {
		if upgrade.Checksum(content) != name { // no list
			if !peer.IsBulk(ctx) {
				b.f.t.Error("a piece of a release does not give way")
			}
			if b.f.line != nil {
				rest = b.f.line(from, rest)
			}
			b.f.moved += len(rest)
		}
	})
	return rest, nil
}

// A built release has three pieces.
type built struct {
	version, text string
	deb           []byte
}

func (f *federation) build(n int) built {
	r := built{version: fmt.Sprint("v", n)}
	r.text, r.deb = upgradetest.Release(f.t, r.version, past.AddDate(0, 0, n), bytes.Repeat([]byte(r.version), 150_000))
	return r
}

const approves, withdraws = false, true

func (b *balai) say(n byte, withdraw bool, r built) error {
	c, _ := b.Council()
	a := c.Text(map[bool]string{approves: upgrade.ForRelease(c), withdraws: upgrade.ForWithdrawal}[withdraw], r.text).Sign(officer(n))
	_, err := b.Sign(b.f.t.Context(), domain.Actor{}, upgrade.ReleaseSignature{Text: r.text, Withdraw: withdraw, Approval: a})
	return err
}

func (b *balai) handIn(r built, data []byte) error {
	return b.HandIn(b.f.t.Context(), domain.Actor{}, upgrade.PackagePiece{Package: upgrade.Checksum(r.deb), Data: data})
}

// release has officers sign r at b, and hands the package in.
func (b *balai) release(r built, officers ...byte) {
	b.f.t.Helper()
	for _, n := range officers {
		b.f.must(b.say(n, approves, r))
	}
	b.f.must(b.handIn(r, r.deb))
}

func (b *balai) of(r built) upgrade.Release {
	all, err := b.Known()
	b.f.must(err)
	if i := slices.IndexFunc(all.Items, func(x upgrade.Release) bool { return x.Text == r.text }); i >= 0 {
		return all.Items[i]
	}
	return upgrade.Release{}
}

func (b *balai) packages() []string {
	all, _ := filepath.Glob(filepath.Join(b.cfg.Dir, "releases", "*.[dp]*"))
	return all
}

func (b *balai) gives(to domain.BalaiCode, r built) bool {
	piece, _ := b.Give(context.Background(), peer.Caller{Balai: to}, upgrade.Checksum(r.deb)[:56]+"00000000")
	return len(piece) > 0
}

func (f *federation) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *federation) until(what string, is func() bool) {
	f.t.Helper()
	for end := time.Now().Add(time.Minute); !is(); <-time.After(2 * time.Millisecond) {
		if time.Now().After(end) {
			f.t.Fatal("gave up waiting until " + what)
		}
	}
}

func (b *balai) fetches(r built) {
	b.f.t.Helper()
	b.f.until(fmt.Sprint(b.cfg.Self, " has ", r.version), func() bool { return b.Progress().Fetched == r.version })
}

func (b *balai) finds(r built, state string) {
	b.f.t.Helper()
	b.f.until(fmt.Sprint(b.cfg.Self, " finds ", r.version, " ", state), func() bool { return b.of(r).State == state })
}

func TestOnlyAFullySignedReleaseTravels(t *testing.T) {
	f := newFederation(t)
	srk, mgl, gwa, v1 := f.start("SRK"), f.start("MGL"), f.start("GWA"), f.build(1)
	srk.release(v1, 1, 1)
	mgl.finds(v1, upgrade.Gathering)
	if srk.gives("MGL", v1) || srk.Progress().Fetched != "" {
		t.Fatal("one officer has set a package off")
	}
	f.must(mgl.say(2, approves, v1))
	gwa.fetches(v1)
	f.until("SRK hears who has it", func() bool { return len(srk.of(v1).Fetched) == 3 })

	v2 := f.build(2)
	gwa.release(v2, 2, 3)
	if srk.fetches(v2); len(srk.packages()) != 1 {
		t.Errorf("the old package stays: %v", srk.packages())
	}
	runs := f.start("BTR", func(c *upgrade.Config) { c.Version, c.Made = "v2", past.AddDate(0, 0, 2) })
	f.until("SRK hears who runs it", func() bool { return slices.Equal(srk.of(v2).Running, []domain.BalaiCode{"BTR"}) })
	full := f.start("BKS", func(c *upgrade.Config) { c.SpareBytes = func() uint64 { return uint64(len(v2.deb)) } })
	full.finds(v2, upgrade.Signed)
	f.start("PLU").fetches(v2)
	if got := append(runs.packages(), full.packages()...); got != nil {
		t.Errorf("fetched without need or room: %v", got)
	}
}

func TestRelease10TravelsToRelease09AndNotBack(t *testing.T) {
	f := newFederation(t)
	nine, ten := built{version: "0.9+b30fa25f"}, built{version: "1.0+1a2b3c4d"}
	nineMade, tenMade := past.AddDate(0, 0, 1), past.AddDate(0, 0, 2)
	nine.text, nine.deb = upgradetest.Release(t, nine.version, nineMade, []byte(nine.version))
	ten.text, ten.deb = upgradetest.Release(t, ten.version, tenMade, []byte(ten.version))
	signer := f.start("SRK")
	older := f.start("MGL", func(c *upgrade.Config) { c.Version, c.Made = nine.version, nineMade })
	newer := f.start("GWA", func(c *upgrade.Config) { c.Version, c.Made = ten.version, tenMade })

	signer.release(nine, 1, 2)
	newer.finds(nine, upgrade.Signed)
	signer.release(ten, 1, 2)
	older.fetches(ten)
	newer.finds(ten, upgrade.Signed)
	if !older.Progress().Waits {
		t.Error("0.9 has fetched 1.0, and does not ask to install it")
	}
	if fetched := newer.packages(); fetched != nil || newer.Progress().Waits {
		t.Errorf("1.0 wants to install something: %v", fetched)
	}
}

func TestWhatANodeRefusesOfARelease(t *testing.T) {
	f := newFederation(t)
	srk, v1, v2, v3 := f.start("SRK"), f.build(1), f.build(2), f.build(3)
	srk.release(v2, 1, 2)
	f.must(srk.say(1, approves, v3))
	asRelease := upgrade.ReleaseSignature{Text: v2.text, Withdraw: true, Approval: srk.of(v2).Approvals[0]}
	_, turned := srk.Sign(t.Context(), domain.Actor{}, asRelease)
	for name, tt := range map[string]struct{ got, want error }{
		"a stranger":                 {srk.say(9, approves, v3), domain.Invalid},
		"a stranger who withdraws":   {srk.say(9, withdraws, v2), domain.Invalid},
		"an approval as withdrawal":  {turned, domain.Invalid},
		"no manifest":                {srk.say(1, approves, built{text: "hello"}), domain.Invalid},
		"words for the terminal":     {srk.say(1, approves, built{text: v3.text + "also \x1b[2J\n"}), domain.Invalid},
		"an older release":           {srk.say(1, approves, v1), domain.Conflict},
		"a package that none signed": {srk.handIn(v1, v1.deb), domain.NotFound},
		"other bytes":                {srk.handIn(v3, v2.deb), upgrade.ErrChecksum},
		"more bytes":                 {srk.handIn(v3, append(v3.deb, 0)), domain.Conflict},
		"a gap":                      {srk.HandIn(t.Context(), domain.Actor{}, upgrade.PackagePiece{Package: upgrade.Checksum(v3.deb), Offset: 5}), domain.Conflict},
	} {
		if !errors.Is(tt.got, tt.want) {
			t.Errorf("%s: %v, want %v", name, tt.got, tt.want)
		}
	}
	if len(srk.packages()) != 1 {
		t.Errorf("something of it was kept: %v", srk.packages())
	}
}

func TestANewCouncilSignsAnew(t *testing.T) {
	f := newFederation(t)
	srk, v1 := f.start("SRK"), f.build(1)
	srk.release(v1, 1, 2)
	f.elect(2, 3, 4)
	if r := srk.of(v1); len(r.Approvals) > 0 || srk.gives("MGL", v1) || !errors.Is(srk.say(1, approves, v1), domain.Invalid) {
		t.Fatalf("%+v", r)
	}
	mgl := f.start("MGL")
	srk.release(v1, 2)
	f.must(mgl.say(4, approves, v1))
	mgl.fetches(v1)
}

func TestASwitchCancelsNoSignatureOfARelease(t *testing.T) {
	f := newFederation(t)
	srk, v1 := f.start("SRK"), f.build(1)
	srk.release(v1, 1, 2)
	f.switchVersion()
	f.switchVersion()
	f.start("MGL").fetches(v1)

	old := f.start("GWA", func(c *upgrade.Config) { c.Sittings = nil }) // as releases up to 0.6 count
	for i, n := range []byte{1, 2} {
		if r := srk.of(v1); r.State != upgrade.Signed || r.BeforeSwitch != 2-i {
			t.Fatalf("after %d new signatures: %+v", i, r)
		}
		f.must(srk.say(n, approves, v1))
	}
	old.fetches(v1)

	f.elect(1, 2, 4)
	f.switchVersion()
	if r := srk.of(v1); len(r.Approvals) > 0 {
		t.Errorf("a switch brought back the signatures of an earlier council: %+v", r)
	}
}

func TestAWithdrawnReleaseDoesNotReturn(t *testing.T) {
	t.Parallel()
	for name, meanwhile := range map[string]func(*federation, *balai){
		"its officer has left":            func(f *federation, _ *balai) { f.elect(1, 2, 4) },
		"its officer left and is back":    func(f *federation, srk *balai) { f.elect(1, 2, 4); srk.Known(); f.elect(1, 2, 3) },
		"the ledger version was switched": func(f *federation, _ *balai) { f.switchVersion() },
		"its officer withdrew many more": func(f *federation, srk *balai) {
			for n := 2; n < 12; n++ {
				f.must(srk.say(3, withdraws, f.build(n)))
			}
		},
		"many later ones were signed and withdrawn": func(f *federation, srk *balai) {
			for n := 2; n < 12; n++ {
				later := f.build(n)
				f.must(errors.Join(srk.say(1, approves, later), srk.say(2, approves, later), srk.say(3, withdraws, later)))
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFederation(t)
			srk, off, v1, mark := f.start("SRK"), f.start("MGL"), f.build(1), f.build(20)
			srk.release(v1, 1, 2)
			off.fetches(v1)
			off.stop()
			f.must(srk.say(3, withdraws, v1))
			meanwhile(f, srk)
			off = off.restart()
			f.must(off.say(1, approves, mark))
			srk.finds(mark, upgrade.Gathering) // so it has read the list of the node that was off
			if state := srk.of(v1).State; state == upgrade.Signed {
				t.Fatalf("it is %s again", state)
			}
			f.until("the node that was off drops it", func() bool { return off.of(v1).State != upgrade.Signed && off.packages() == nil })
		})
	}
}

func TestOneOfficerWithdrawsARelease(t *testing.T) {
	f := newFederation(t)
	srk, mgl, v1 := f.start("SRK"), f.start("MGL"), f.build(1)
	srk.release(v1, 1, 2)
	mgl.fetches(v1)
	f.must(mgl.say(3, withdraws, v1))
	srk.finds(v1, upgrade.Withdrawn)
	f.with(func() { clear(f.stated) })
	mgl.stop()
	if srk = srk.restart(); srk.of(v1).State != upgrade.Withdrawn || srk.packages() != nil || !errors.Is(srk.say(1, approves, v1), domain.Conflict) {
		t.Fatalf("after a restart: %+v, %v", srk.of(v1), srk.packages())
	}
	f.elect(1, 2, 4)
	if r := srk.of(v1); r.State != "" {
		t.Errorf("it is %s when that officer has left", r.State)
	}
	srk.release(v1, 1, 2) // which mends what a stolen key has withdrawn
	srk.finds(v1, upgrade.Signed)
}

func TestNewOfficersOnlyHaveToSignARelease(t *testing.T) {
	f := newFederation(t)
	srk, v1 := f.start("SRK"), f.build(1)
	srk.release(v1, 1, 2)
	f.elect(3, 4)
	for range 2 {
		srk = srk.restart()
		r := srk.of(v1)
		if p := srk.Progress(); r.State != upgrade.Gathering || len(r.Approvals) > 0 || p.Lapsed != "v1" || p.Waits {
			t.Fatalf("after the change: %+v, %+v", r, p)
		}
	}
	f.must(srk.say(3, approves, v1))
	f.must(srk.say(4, approves, v1))
	f.start("MGL").fetches(v1)
	if p := srk.Progress(); p.Lapsed != "" || !p.Waits {
		t.Errorf("signed again: %+v", p)
	}
}

func TestOneKeyPushesNothingOut(t *testing.T) {
	f := newFederation(t)
	srk, signed, gathering := f.start("SRK"), f.build(1), f.build(2)
	srk.release(signed, 1, 2)
	srk.release(gathering, 1)
	for n := 3; n < 23; n++ {
		f.must(srk.say(3, n%2 == 1, f.build(n)))
	}
	if all, _ := srk.Known(); len(all.Items) != 2+2+4 || srk.Progress().Fetched != "v1" || srk.of(gathering).State != upgrade.Gathering {
		t.Errorf("%d releases, %q travels", len(all.Items), srk.Progress().Fetched)
	}
}

func TestAPackageGoesOnWhereItWasCut(t *testing.T) {
	f := newFederation(t)
	v1, left := f.build(1), 200_000
	f.line = func(_ domain.BalaiCode, piece []byte) []byte {
		piece = piece[:min(len(piece), 30_001, left)]
		left -= len(piece)
		return piece
	}
	f.start("SRK").release(v1, 1, 2)
	mgl := f.start("MGL")
	f.until("the line is down", func() bool { return mgl.of(v1).Here[upgrade.Platform] == 200_000 })
	if mgl = mgl.restart(); mgl.gives("GWA", v1) {
		t.Error("what is not checked is passed on")
	}
	f.with(func() { left = len(v1.deb) })
	mgl.fetches(v1)
	f.with(func() {
		if f.moved != len(v1.deb) {
			t.Errorf("%d bytes moved for %d", f.moved, len(v1.deb))
		}
	})
}

func TestAWrongPackageIsNeitherKeptNorPassedOn(t *testing.T) {
	f := newFederation(t)
	v1, lies := f.build(1), 0
	f.line = func(from domain.BalaiCode, piece []byte) []byte {
		if from == "SRK" {
			lies++
			piece[0]++
		}
		return piece
	}
	srk, mgl := f.start("SRK"), f.start("MGL")
	srk.release(v1, 1, 2)
	f.until("it has come wrong twice", func() (is bool) { f.with(func() { is = lies > 6 }); return is })
	if mgl.Progress().Fetched != "" || mgl.gives("GWA", v1) {
		t.Fatal("a wrong package was kept")
	}
	f.start("GWA", func(c *upgrade.Config) { c.Made = past.AddDate(1, 0, 0) }).release(v1, 1, 2)
	mgl.fetches(v1)

	mgl.stop()
	f.must(os.WriteFile(mgl.packages()[0], make([]byte, len(v1.deb)), 0o600))
	if mgl.gives("BTR", v1) || mgl.packages() != nil {
		t.Error("a package that the disk has spoilt is passed on")
	}
}

func TestAReleaseSparesTheLine(t *testing.T) {
	f := newFederation(t)
	srk, v1 := f.start("SRK"), f.build(1)
	srk.release(v1, 1, 2)
	if !srk.gives("MGL", v1) || !srk.gives("GWA", v1) || srk.gives("BTR", v1) || !srk.gives("GWA", v1) {
		t.Error("it is not given to two members at once")
	}
}

func FuzzParseManifest(f *testing.F) {
	text, _ := upgradetest.Release(f, "v1", past, nil)
	f.Add(text)
	f.Add(text + "also later words\n")
	f.Add(text + text[strings.Index(text, "build"):])
	f.Fuzz(func(t *testing.T, text string) {
		m, err := upgrade.ParseManifest(text)
		if err != nil {
			return
		}
		for _, b := range m.Builds {
			if first, _ := m.For(b.Platform); first != b || b.Bytes < 1 || b.Bytes > 128<<20 {
				t.Errorf("%+v", m)
			}
		}
		if strings.ContainsFunc(text, func(r rune) bool { return r != '\n' && (r < ' ' || r > '~') }) {
			t.Errorf("%q cannot be shown", text)
		}
	})
}

func FuzzUnpack(f *testing.F) {
	text, deb := upgradetest.Release(f, "v1", past, []byte("program"))
	m, err := upgrade.ParseManifest(text)
	if err != nil || upgrade.Unpack(io.Discard, bytes.NewReader(deb), m.Builds[0]) != nil {
		f.Fatal("the package does not open", err)
	}
	_, other := upgradetest.Release(f, "v1", past, []byte("another"))
	f.Add(deb)
	f.Add(other)
	f.Add(deb[:100])
	f.Fuzz(func(t *testing.T, deb []byte) {
		var program bytes.Buffer
		if upgrade.Unpack(&program, bytes.NewReader(deb), m.Builds[0]) == nil && program.String() != "program" {
			t.Errorf("%q passes", program.String())
		}
	})
}

func TestAFailedUpgradeIsToldUntilItSucceeds(t *testing.T) {
	f := newFederation(t)
	srk, mgl, v1 := f.start("SRK"), f.start("MGL"), f.build(1)
	srk.release(v1, 1, 2)
	mgl.fetches(v1)
	made := past.AddDate(0, 0, 1)
	f.must(upgrade.NoteFailure(srk.cfg.Dir, upgrade.Failure{Version: "v1", Made: made, At: made.Add(time.Hour)}))
	srk = srk.restart()
	f.until("MGL is warned", func() bool { return mgl.Progress().Failures == 1 })
	f.must(mgl.say(3, approves, v1)) // a changed list clears the folder of releases
	f.until("SRK has the signature", func() bool { return len(srk.of(v1).Approvals) == 3 })
	srk = srk.restart()
	srk.fetches(v1)
	if p := srk.Progress(); p.Failed != "v1" || p.Failures != 1 || !slices.Equal(mgl.of(v1).Failed, []domain.BalaiCode{"SRK"}) {
		t.Errorf("%+v; MGL lists %v", p, mgl.of(v1).Failed)
	}
	srk.stop()
	f.start("SRK", func(c *upgrade.Config) { c.Dir, c.Version, c.Made = srk.cfg.Dir, "v1", made })
	f.until("the warning ends", func() bool { return mgl.Progress().Failures == 0 })
}

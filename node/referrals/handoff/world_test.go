package handoff_test

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	mathrand "math/rand/v2"
	"slices"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// rows is the state of a ledger in memory.
type rows map[string][]byte

func (r rows) Get(k []byte) []byte { return r[string(k)] }
func (r rows) Put(k, v []byte)     { r[string(k)] = append([]byte{}, v...) }
func (r rows) Delete(k []byte)     { delete(r, string(k)) }
func (r rows) Scan(prefix, from []byte, f func(k, v []byte) bool) {
	var keys []string
	for k := range r {
		if strings.HasPrefix(k, string(prefix)) && k >= string(from) {
			keys = append(keys, k)
		}
	}
	sort.Strings(keys)
	for _, k := range keys {
		if !f([]byte(k), r[k]) {
			return
		}
	}
}

// world is a federation whose replicated log is one slice: a total order, with
// whatever can happen to those who write to it.
type world struct {
	noChanges atomic.Bool // calls for changes fail, so that a test can count the others
	releases  sync.Map    // the peer.Support of the members that do not have the default

	hasLiveCouriers bool // see newLiveWorld

	t     *testing.T
	fed   ledger.Hash
	balai map[domain.BalaiCode]*balai

	mu      sync.Mutex // guards all below
	entries [][]byte
	state   *ledger.State
	clock   time.Time
	dice    *mathrand.Rand
	faults  faults

	checked sync.Map // signatures that are good, so that each is checked once
}

// faults are how often in a hundred a proposal meets what.
type faults struct{ lost, unanswered, twice int }

// balai is one node: its disks, its place in the log, and its incarnation.
type balai struct {
	*world
	noScans []table.Name // that no update may list, from the next start on

	configure func(*handoff.Config) // changes the next start, if not nil
	paused    bool                  // the next start runs nothing in the background
	sending   func()                // is called while a message is on its way, if not nil

	resendAnswer atomic.Value // a domain.ErrorKind with which a live courier refuses the messages of package resend

	code     domain.BalaiCode
	sign     ed25519.PrivateKey
	disk     *memory
	drawer   *drawer
	restores byte       // how often it came back from a backup
	shredMu  sync.Mutex // guards shredded
	shred    []string

	logMu   sync.Mutex // guards the five below
	rows    rows
	applied int
	bells   map[int]chan struct{}
	rung    int
	cut     bool

	// The incarnation: written by the test between two lives, and by others
	// read through current only.
	incMu sync.Mutex // guards the three below against other nodes
	*life
	service *handoff.Service
	cases   *caseload.Cases

	post    *peerqueue.Courier                // delivers only when a test says so
	started atomic.Pointer[peerqueue.Courier] // post, for other goroutines
	point   func(string) bool                 // true: the node crashes there
	armed   atomic.Bool                       // point is asked
	stop    func()
	short   func(int64) int64 // how much of a packet gets through; nil: all
	waits   time.Duration     // between two tries, if not 0
}

var start = time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)

func seedKey(seed string) ed25519.PrivateKey {
	sum := sha256.Sum256([]byte(seed))
	return ed25519.NewKeyFromSeed(sum[:])
}

// newWorld makes a federation and starts its nodes.
func newWorld(t *testing.T, seed uint64, codes ...domain.BalaiCode) *world {
	t.Helper()
	w := &world{t: t, balai: map[domain.BalaiCode]*balai{}, clock: start, dice: mathrand.New(mathrand.NewPCG(seed, 7))}
	w.state = ledger.New(rows{}, w.verify)
	if len(codes)%2 == 0 {
		codes = append(codes, "BTR") // founders are odd in number
	}
	slices.Sort(codes)
	officer := seedKey("officer").Public().(ed25519.PublicKey)
	ch := ledger.Charter{Nonce: ledger.ID{1}, Minute: 1, K: 1, Seats: 5, Officers: [][]byte{officer}}
	for _, code := range codes {
		b := &balai{
			world: w, code: code, sign: seedKey("sign " + string(code)), disk: &memory{rows: map[rowKey][]byte{}},
			drawer: newDrawer(), rows: rows{}, bells: map[int]chan struct{}{},
		}
		seal, err := handoff.NewSealKey(t.Context(), store{b.disk, &life{}}, start)
		if err != nil {
			t.Fatal(err)
		}
		w.balai[code] = b
		ch.Founders = append(ch.Founders, ledger.MemberIdentity{
			Code: ledger.NodeID(code), Sign: b.sign.Public().(ed25519.PublicKey), TLS: []byte("cert " + code), Seal: seal,
			Raft: ledger.RaftID{code[0], code[1], code[2], 1}, Addr: "127.0.0.1:7000",
		})
	}
	w.fed = ch.Federation()
	body := &ledger.GenesisBody{Core: ch.Encode()}
	for _, code := range codes {
		body.Sigs = append(body.Sigs, [64]byte(ed25519.Sign(w.balai[code].sign, ledger.CharterBytes(body.Core))))
	}
	w.command(codes[0], ledger.Command{Act: ledger.Genesis, Subject: ledger.FederationSubject(), Body: body})
	for _, code := range codes {
		w.balai[code].start()
	}
	return w
}

// verify remembers what it has checked for all replicas.
func (w *world) verify(pub ed25519.PublicKey, msg, sig []byte) bool {
	key := sha256.Sum256(slices.Concat(pub, sig, msg))
	if _, known := w.checked.Load(key); known {
		return true
	}
	ok := ed25519.Verify(pub, msg, sig)
	if ok {
		w.checked.Store(key, true)
	}
	return ok
}

// command puts a command of a balai itself into the log.
func (w *world) command(code domain.BalaiCode, c ledger.Command) ledger.Result {
	w.t.Helper()
	w.mu.Lock()
	c.Prev = w.state.HeadFor(c.Act, c.Subject)
	w.mu.Unlock()
	if c.Act == ledger.Genesis {
		c.Prev = ledger.Hash{}
	}
	if _, err := rand.Read(c.ID[:]); err != nil {
		w.t.Fatal(err)
	}
	s, err := w.balai[code].signs(c)
	if err != nil {
		w.t.Fatal(err)
	}
	r := w.append(ledger.Proposal{Signed: s})
	if r.Refused != 0 {
		w.t.Fatalf("%v of %s refused: %v", c.Act, code, r.Refused)
	}
	return r
}

// append orders a proposal and tells all nodes.
func (w *world) append(p ledger.Proposal) ledger.Result {
	w.mu.Lock()
	entry := ledger.Entry{Stamp: ledger.At(w.clock), Proposal: p}.Encode()
	w.entries = append(w.entries, entry)
	r, err := w.state.Apply(entry)
	if err != nil {
		panic(err)
	}
	w.mu.Unlock()
	for _, b := range w.balai {
		b.catchUp()
	}
	return r
}

func (w *world) now() time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.clock = w.clock.Add(time.Millisecond) // no two rows are of the same moment
	return w.clock
}

// pass lets time go by, and the log notice.
func (w *world) pass(d time.Duration) {
	w.t.Helper()
	w.mu.Lock()
	w.clock = w.clock.Add(d)
	w.mu.Unlock()
	first := slices.Sorted(maps.Keys(w.balai))[0]
	w.command(first, ledger.Command{Act: ledger.Tick, Subject: ledger.FederationSubject(), Body: &ledger.TickBody{}})
}

func (w *world) view(f func(ledger.View)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f(w.state.View)
}

func (w *world) roll(percent int) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.dice.IntN(100) < percent
}

func (w *world) with(f faults) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.faults = f
}

func (w *world) weather() faults {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.faults
}

// signs completes a command as a node does.
func (b *balai) signs(c ledger.Command) (ledger.Signed, error) {
	c.Version, c.Federation, c.Actor = ledger.Version, b.fed, ledger.NodeID(b.code)
	return ledger.Sign(b.sign, c)
}

// catchUp applies what is in the log here, unless the cable is cut.
func (b *balai) catchUp() {
	b.world.mu.Lock()
	entries := b.entries
	b.world.mu.Unlock()
	b.logMu.Lock()
	defer b.logMu.Unlock()
	if b.cut {
		return
	}
	for ; b.applied < len(entries); b.applied++ {
		if _, err := ledger.New(b.rows, b.verify).Apply(entries[b.applied]); err != nil {
			panic(err)
		}
	}
	for _, bell := range b.bells {
		select {
		case bell <- struct{}{}:
		default:
		}
	}
}

func (b *balai) setOnline(in bool) {
	b.logMu.Lock()
	b.cut = !in
	b.logMu.Unlock()
	b.catchUp()
}

func (b *balai) isCut() bool {
	b.logMu.Lock()
	defer b.logMu.Unlock()
	return b.cut
}

// port is the replicated log as one incarnation sees it.
type port struct {
	*balai
	*life
}

func (p port) Propose(_ context.Context, prop ledger.Proposal) (ledger.Result, error) {
	f := p.weather()
	if err := p.err(); err != nil || p.isCut() || p.roll(f.lost) {
		return ledger.Result{}, errors.Join(errors.New("no leader"), err)
	}
	r := p.append(prop)
	if p.roll(f.twice) {
		if again := p.append(prop); r.Refused == 0 && again != r {
			p.t.Errorf("the same bytes again: %+v, first %+v", again, r)
		}
	}
	if p.roll(f.unanswered) || p.dead.Load() {
		return ledger.Result{}, errors.New("the answer was lost")
	}
	return r, nil
}

func (p port) Since(n uint64, limit int) (events []ledger.Event, err error) {
	err = p.View(func(v ledger.View) error {
		events = v.Since(n, limit)
		return nil
	})
	return events, err
}

func (port) IsCatchingUp() bool { return false }

func (p port) Subscribe() (<-chan struct{}, func()) {
	p.logMu.Lock()
	defer p.logMu.Unlock()
	p.rung++
	n, bell := p.rung, make(chan struct{}, 1)
	p.bells[n] = bell
	return bell, func() {
		p.logMu.Lock()
		defer p.logMu.Unlock()
		delete(p.bells, n)
	}
}

func (p port) View(f func(ledger.View) error) error {
	if err := p.err(); err != nil {
		return err
	}
	p.logMu.Lock()
	defer p.logMu.Unlock()
	return f(ledger.On(p.rows))
}

func (p port) Fresh(context.Context) (uint64, error) {
	if err := p.err(); err != nil || p.isCut() {
		return 0, errors.Join(errors.New("no leader"), err)
	}
	p.catchUp()
	var n uint64
	return n, p.View(func(v ledger.View) error {
		n, _, _ = v.Head()
		return nil
	})
}

// peers are the other nodes, straight from service to service.
type peers struct {
	*balai
	*life
}

func (p peers) FetchPacket(ctx context.Context, from domain.BalaiCode, name string, offset int64, w io.Writer, accept func(int64, [32]byte) error) (int64, error) {
	source := p.balai.world.balai[from]
	service, alive := source.current()
	if err := p.err(); err != nil || p.isCut() || source.isCut() || alive.err() != nil {
		return 0, errors.Join(errors.New("not reachable"), err)
	}
	if p.world.noChanges.Load() && strings.HasPrefix(name[32:], theChanges) {
		return 0, errors.New("not reachable")
	}
	content, size, digest, err := service.OpenPacket(ctx, p.code, name)
	if err != nil {
		return 0, err
	}
	if offset > size {
		return 0, domain.Invalid.Because("beyond the end")
	}
	if err := accept(size, digest); err != nil {
		return 0, err
	}
	if _, err := content.Seek(offset, io.SeekStart); err != nil {
		return 0, err
	}
	n := size - offset
	if p.short != nil {
		n = min(n, p.short(size))
	}
	done, err := io.Copy(w, io.LimitReader(content, n))
	if err == nil && n < size-offset {
		err = errors.New("the line broke")
	}
	return done, err
}

// onlyLate marks the context of deliverLate.
type onlyLate struct{}

// deliverLate lets notices of changes travel by themselves. All other messages wait until a test delivers them.
func deliverLate(ctx context.Context, post *peerqueue.Courier) {
	ctx = context.WithValue(ctx, onlyLate{}, true)
	for range loop.Every(ctx, 100*time.Millisecond, nil) {
		_ = post.Deliver(ctx) // fails while the node lies dead
	}
}

func (b *balai) carry(ctx context.Context, to domain.BalaiCode, text []byte) error {
	there := b.balai[to]
	late := bytes.Contains(text, []byte(`"kind":"changes"`))
	if !late && ctx.Value(onlyLate{}) == nil {
		if b.sending != nil {
			b.sending()
		}
		return there.post.Hear(ctx, b.code, text)
	}
	if !late || b.isCut() || there.isCut() {
		return errors.New("not reachable")
	}
	return there.started.Load().Hear(ctx, b.code, text)
}

// current is the incarnation of a node as others meet it.
func (b *balai) current() (*handoff.Service, *life) {
	b.incMu.Lock()
	defer b.incMu.Unlock()
	return b.service, b.life
}

func newID() string {
	var b [16]byte
	if _, err := rand.Read(b[:]); err != nil {
		panic(err)
	}
	return hex.EncodeToString(b[:])
}

// start opens the node on its disks and lets it run.
func (b *balai) start() {
	b.t.Helper()
	alive := &life{}
	s := domaintest.NoScans(store{b.disk, alive}, append(b.noScans, table.PreparedIndex)...)
	featuretest.FormOneUnit(b.t, s, b.now())
	f := files{b.drawer, alive}
	cases, err := caseload.New(caseload.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: s, Authorizer: access.Authorizer{Clock: b.now}, Trail: trail{}},
			Clock: b.now, NewID: newID, Balai: b.code, Zone: time.UTC,
		},
		Index: index{},
		Blobs: f,
		CheckEditable: func(c domain.Case) error {
			service, _ := b.current()
			return service.Editable(c)
		},
		LateEntriesReceiver: func(tx domain.Tx, c domain.Case) domain.BalaiCode {
			service, _ := b.current()
			return service.Went(tx, c)
		},
	})
	if err != nil {
		b.t.Fatal(err)
	}
	point := b.point
	b.post = b.newCourier(s)
	cfg := handoff.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: s, Authorizer: access.Authorizer{Clock: b.now}, Trail: trail{}},
			Balai: b.code, Zone: time.UTC, Clock: b.now, NewID: newID, Shred: b.shredded, Log: slog.New(slog.DiscardHandler),
		},
		Federation: b.fed, Ledger: port{b, alive}, Cases: cases, TrailHead: trail{}.Head, Files: f, Peers: peers{b, alive}, Sign: b.signs,
		NewTimedID: func() ledger.ID { id, _ := ledger.ParseID(newID()); return id },
		Notify:     tell, Courier: b.post,
		Releases: b.supportOf,
		TestHooks: handoff.TestHooks{FailPoint: func(name string) {
			if point != nil && b.armed.Load() && alive.err() == nil && point(name) {
				alive.dead.Store(true)
			}
		}},
		// With random faults, the shipped longest wait would now and then outlast a test's patience.
		Timing: handoff.Timing{
			Backoff: b.waits, MaxBackoff: cmp.Or(b.waits, time.Second), KeepHouse: time.Hour, AnchorEvery: 1000 * time.Hour,
		},
	}
	if b.configure != nil {
		b.configure(&cfg)
	}
	service, err := handoff.Open(cfg)
	if err != nil {
		b.t.Fatal(err)
	}
	b.incMu.Lock()
	b.life, b.service, b.cases = alive, service, cases
	b.incMu.Unlock()
	ctx, cancel := context.WithCancel(context.Background())
	post := b.post
	b.started.Store(post)
	var running sync.WaitGroup
	if !b.paused {
		running.Go(func() { service.Run(ctx) })
		if b.hasLiveCouriers {
			running.Go(func() { post.Run(ctx) })
		} else {
			running.Go(func() { deliverLate(ctx, post) })
		}
	}
	b.stop = sync.OnceFunc(func() { cancel(); running.Wait() })
	b.t.Cleanup(b.stop)
}

func (b *balai) shredded(_ context.Context, owners ...string) error {
	b.disk.writing.Lock()
	defer b.disk.writing.Unlock()
	left := maps.Clone(b.disk.now())
	maps.DeleteFunc(left, func(k rowKey, _ []byte) bool { return slices.Contains(owners, k.owner) })
	b.disk.set(left)
	b.shredMu.Lock()
	defer b.shredMu.Unlock()
	b.shred = append(b.shred, owners...)
	return nil
}

// arm lets the node crash where point says so; disarm ends that, and brings it
// back if it lies dead.
func (b *balai) arm() { b.armed.Store(true) }

func (b *balai) disarm() {
	b.t.Helper()
	b.armed.Store(false)
	if b.dead.Load() {
		b.restart()
	}
}

func (b *balai) restart() {
	b.t.Helper()
	b.stop()
	b.start()
}

var (
	// head also supervises, so that she may write cases.
	head = domain.Actor{
		User: domain.UserID(strings.Repeat("a", 32)), Roles: []domain.Role{domain.Head, domain.Supervisor, domain.Worker},
		Grants: domain.ConfidentialityGroups, Via: "test", StepUp: true,
	}
	nobody = domain.Actor{User: domain.UserID(strings.Repeat("b", 32)), Via: "test"}
)

// canary is in the case and nowhere else.
const canary = "Kanari Rahasia"

// until is wait.For, but first lets all nodes finish what they are doing. Otherwise the scheduler would
// decide whether the next step meets the other nodes before or after they have followed the ledger.
func (w *world) until(what string, yes func() bool) {
	w.t.Helper()
	wait.For(w.t, what, func() bool {
		<-time.After(time.Nanosecond) // unlike synctest.Wait, this also works in crash points and fuzz tests
		return yes()
	})
}

// settled waits until every row of every outbox has ended and all has been
// pulled, then checks that each case that travels has one custodian.
func (w *world) settled() {
	w.t.Helper()
	for _, code := range slices.Sorted(maps.Keys(w.balai)) {
		b := w.balai[code]
		w.until("the outbox of "+string(code)+" to empty", func() bool {
			s, err := b.service.Status()
			return err == nil && s.Pending == 0 && s.Fetching == 0 && s.Late == 0 && s.Cursor == s.Head && len(b.outbox(handoff.Pending)) == 0
		})
	}
	for _, fault := range w.custodyFaults() {
		w.t.Error(fault)
	}
}

// custodyFaults compares what the nodes believe with the ledger.
func (w *world) custodyFaults() (faults []string) {
	custody := map[string]ledger.Custody{}
	w.view(func(v ledger.View) {
		v.Custodies(func(c ledger.Custody) bool {
			custody[c.Case.String()] = c
			return true
		})
	})
	for handle, c := range custody {
		var mine []domain.BalaiCode
		for code, b := range w.balai {
			if k, ok := b.own()[handle]; ok && (k.State == domain.Open || k.State == domain.OnOffer || k.State == domain.Closed) {
				mine = append(mine, code)
				if frozen := k.State == domain.OnOffer; frozen != !c.Open.IsZero() {
					faults = append(faults, fmt.Sprintf("case %s is %s at %s, open transfer %s", handle, k.State, code, c.Open))
				}
			}
		}
		if len(mine) != 1 || mine[0] != domain.BalaiCode(c.Owner) {
			faults = append(faults, fmt.Sprintf("case %s: the ledger says %s, responsible are %v", handle, c.Owner, mine))
		}
	}
	return faults
}

// reassign gives a case to another balai by the officers' word.
func (w *world) reassign(handle string, to domain.BalaiCode) {
	w.t.Helper()
	m, a := w.motion(handle, to)
	body := &ledger.ReassignBody{To: ledger.NodeID(to), Approvals: []ledger.Approval{a}}
	w.command(to, ledger.Command{Act: ledger.Reassign, Subject: m.Subject, Body: body})
}

// approve brings an officer's word on it to the ledger and no more.
func (w *world) approve(handle string, to domain.BalaiCode) {
	w.t.Helper()
	m, a := w.motion(handle, to)
	w.command(to, ledger.Command{Act: ledger.Approve, Subject: m.Subject, Body: &ledger.ApproveBody{Motion: m, Approval: a}})
}

func (w *world) motion(handle string, to domain.BalaiCode) (m ledger.Motion, a ledger.Approval) {
	w.t.Helper()
	id, err := ledger.ParseID(handle)
	if err != nil {
		w.t.Fatal(err)
	}
	w.view(func(v ledger.View) {
		m = v.MotionFor(ledger.Reassign, ledger.CaseOf(id), ledger.ContentOf(&ledger.ReassignBody{To: ledger.NodeID(to)}))
	})
	return m, approvalOf(m)
}

// approvalOf is the signature of the only officer.
func approvalOf(m ledger.Motion) (a ledger.Approval) {
	officer := seedKey("officer")
	a.Officer = ledger.KeyIDOf(officer.Public().(ed25519.PublicKey))
	copy(a.Sig[:], ed25519.Sign(officer, m.Bytes()))
	return a
}

package custody

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/tests/featuretest"
	"serasi/replication/ledger"
)

var update = flag.Bool("update", false, "write the golden file anew")

type key ed25519.PrivateKey

func keyOf(seed string) key {
	sum := sha256.Sum256([]byte(seed))
	return key(ed25519.NewKeyFromSeed(sum[:]))
}

func (k key) PublicKey() ed25519.PublicKey { return ed25519.PrivateKey(k).Public().(ed25519.PublicKey) }
func (k key) SignBytes(m []byte) []byte    { return ed25519.Sign(ed25519.PrivateKey(k), m) }

type rows map[string][]byte

func (r rows) Get(k []byte) []byte { return r[string(k)] }
func (r rows) Put(k, v []byte)     { r[string(k)] = bytes.Clone(v) }
func (r rows) Delete(k []byte)     { delete(r, string(k)) }

func (r rows) Scan(prefix, from []byte, f func(k, v []byte) bool) {
	for _, k := range slices.Sorted(maps.Keys(r)) {
		if strings.HasPrefix(k, string(prefix)) && k >= string(from) && !f([]byte(k), r[k]) {
			return
		}
	}
}

// world is three balai on one ledger, of which SRK has the case in its store.
type world struct {
	t       testing.TB
	state   *ledger.State
	id      ledger.Hash
	keys    map[ledger.NodeID]key
	now     time.Time
	made    byte
	store   *domaintest.Store
	cutOff  bool
	earlier domain.BalaiCode // runs a release that knows no witness
}

var (
	handle  = ledger.ID{0xca, 0x5e}
	caseID  = domain.CaseID(strings.Repeat("a", 32))
	head    = domain.Actor{User: "head", Roles: []domain.Role{domain.Head}}
	officer = keyOf("officer")
)

func found(t testing.TB) *world {
	w := &world{t: t, state: ledger.New(rows{}, nil), keys: map[ledger.NodeID]key{}, now: time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC), store: &domaintest.Store{}}
	charter := ledger.Charter{K: 1, Seats: 3, Officers: [][]byte{officer.PublicKey()}}
	for _, code := range []ledger.NodeID{"GWA", "MGL", "SRK"} {
		w.keys[code] = keyOf(string(code))
		charter.Founders = append(charter.Founders, ledger.MemberIdentity{
			Code: code, Sign: w.keys[code].PublicKey(), TLS: []byte(code), Seal: bytes.Repeat([]byte{code[0]}, 1216), Raft: ledger.RaftID{code[0]}, Addr: "balai.example:7000",
		})
	}
	genesis := &ledger.GenesisBody{Core: charter.Encode()}
	for _, f := range charter.Founders {
		genesis.Sigs = append(genesis.Sigs, [64]byte(w.keys[f.Code].SignBytes(ledger.CharterBytes(genesis.Core))))
	}
	w.id = charter.Federation()
	w.say("GWA", ledger.Genesis, ledger.FederationSubject(), genesis)
	w.put(table.Cases, domain.Case{ID: caseID, Person: "p", Handle: handle.String(), Number: "SRK-2026-00007", State: domain.Open, Opened: w.now})
	return w
}

func (w *world) put(t table.Name, row any) {
	if err := w.store.Update(context.Background(), func(tx domain.Tx) error { return tx.Put(t, string(caseID), string(caseID), row) }); err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) say(who ledger.NodeID, act ledger.Act, about ledger.Subject, b ledger.Body) {
	w.t.Helper()
	w.made, w.now = w.made+1, w.now.Add(10*time.Minute)
	c := ledger.Command{Version: 1, Federation: w.id, ID: ledger.ID{w.made}, Actor: who, Act: act, Subject: about, Prev: w.state.HeadFor(act, about), Body: b}
	var payload []byte
	if act == ledger.Offer {
		payload = []byte("sealed")
		c.Payload = sha256.Sum256(payload)
	}
	signed, err := ledger.Sign(ed25519.PrivateKey(w.keys[who]), c)
	if err != nil {
		w.t.Fatal(err)
	}
	r, err := w.state.Apply(ledger.Entry{Stamp: ledger.At(w.now), Proposal: ledger.Proposal{Signed: signed, Payload: payload}}.Encode())
	if err != nil || r.Refused != 0 {
		w.t.Fatalf("%v: %v %v", act, r.Refused, err)
	}
}

func (w *world) decide(who ledger.NodeID, act ledger.Act, about ledger.Subject, b ledger.Body) {
	signature := officer.SignBytes(w.state.MotionFor(act, about, ledger.ContentOf(b)).Bytes())
	ledger.Approved(b, []ledger.Approval{{Officer: ledger.KeyIDOf(officer.PublicKey()), Sig: [64]byte(signature)}})
	w.say(who, act, about, b)
}

func (w *world) offer(from, to ledger.NodeID) ledger.Subject {
	m, _ := w.state.Member(to)
	c, _ := w.state.Custody(handle)
	h := ledger.HandoffOf(ledger.ID{1, w.made})
	w.say(from, ledger.Offer, h, &ledger.OfferBody{
		Kind: ledger.Transfer, To: to, Case: handle, CaseHead: c.Head, Content: ledger.Hash{1}, SealKey: m.SealKey(), AnswerIn: 3600, ArriveIn: 3600,
	})
	return h
}

func (w *world) handOver(from, to ledger.NodeID) {
	h := w.offer(from, to)
	w.say(to, ledger.Accept, h, &ledger.StepBody{})
	w.say(to, ledger.Receive, h, &ledger.StepBody{Content: ledger.Hash{1}})
}

func (w *world) rotate(who ledger.NodeID) {
	next := keyOf(fmt.Sprint(who, w.made))
	w.say(who, ledger.Rotate, ledger.MemberSubject(who),
		&ledger.RotateBody{Use: ledger.ForSigning, Key: next.PublicKey(), Proof: ledger.ProveKey(ed25519.PrivateKey(next), w.id, who)})
	w.keys[who] = next
}

// travelled is a case that went from SRK to MGL and on to GWA, and that officers gave back to MGL, with an offer
// that expired, two new keys and a recovery on the way.
func travelled(t testing.TB) *world {
	w := found(t)
	w.offer("SRK", "GWA")
	w.now = w.now.Add(2 * time.Hour)
	w.say("SRK", ledger.Tick, ledger.FederationSubject(), &ledger.TickBody{})
	w.handOver("SRK", "MGL")
	w.rotate("MGL")
	w.rotate("SRK")
	w.decide("SRK", ledger.Recover, ledger.FederationSubject(), &ledger.RecoverBody{Survivor: "SRK"})
	w.handOver("MGL", "GWA")
	w.now = w.now.Add(ledger.Lease)
	w.decide("SRK", ledger.Reassign, ledger.CaseOf(handle), &ledger.ReassignBody{To: "MGL"})
	w.now = w.now.Add(time.Hour)
	return w
}

func (w *world) View(f func(ledger.View) error) error { return f(w.state.View) }

func (w *world) Fresh(context.Context) (uint64, error) {
	if w.cutOff {
		return 0, errors.New("no leader")
	}
	return 0, nil
}

func (w *world) Heard() []domain.BalaiCode {
	if w.cutOff {
		return nil
	}
	return []domain.BalaiCode{"MGL", "GWA"}
}

func (w *world) Fetch(ctx context.Context, from domain.BalaiCode, _ peer.Call, name string, _ int64) ([]byte, error) {
	if from == w.earlier {
		return nil, domain.NotFound
	}
	return w.at(from).Give(ctx, peer.Caller{Balai: "SRK"}, name)
}

func (w *world) at(code domain.BalaiCode) *Service {
	return New(Config{Base: featuretest.Base(code, w.store, func() time.Time { return w.now }), Ledger: w, Key: w.keys[ledger.NodeID(code)], Peers: w})
}

func (w *world) file() (file []byte, s membership.CustodySheet) {
	w.t.Helper()
	_, file, err := w.at("SRK").File(context.Background(), head, caseID)
	if err == nil {
		s, err = Verify(file, w.id.String())
	}
	if err != nil {
		w.t.Fatal(err)
	}
	return file, s
}

func story(s membership.CustodySheet) (text string) {
	for _, p := range s.Periods {
		text += fmt.Sprintf("%s %s %s %d; ", p.Balai, p.How, p.From.Format("01-02 15:04"), len(p.Signatures))
	}
	for _, w := range s.Witnesses {
		text += string(w.Balai) + " "
	}
	return text + fmt.Sprintf("%d failed, until %s", s.Failed, s.Until.Format("01-02 15:04"))
}

const golden = "testdata/custody-1"

// A file of format 1 may lie at a court for many years: this one must always verify.
func TestAFileHoldsThroughNewKeysAndARecovery(t *testing.T) {
	w := travelled(t)
	made, s := w.file()
	if *update {
		os.WriteFile(golden, made, 0o644)
	}
	kept, err := Verify(goldenFile(t), w.id.String())
	const want = "SRK opened 03-02 01:10 0; MGL received 03-02 04:00 3; GWA received 03-02 05:00 3; MGL reassigned 03-17 05:10 1; GWA MGL 1 failed, until 03-17 06:10"
	if err != nil || story(s) != want || story(kept) != want || kept.Code != s.Code {
		t.Fatalf("made: %s\nkept: %s, %v", story(s), story(kept), err)
	}
	if sheet, err := w.at("SRK").Sheet(t.Context(), head, caseID); err != nil || sheet.Code != s.Code {
		t.Errorf("the sheet has the code %q, the file %q: %v", sheet.Code, s.Code, err)
	}
	for fingerprint, good := range map[string]bool{strings.ToUpper(s.Federation): true, strings.Repeat("0", 40): false, s.Federation[:9]: false, "": false} {
		if proven, err := Verify(made, fingerprint); (err == nil) != good || (proven.Code != "") != good {
			t.Errorf("against %q: %q, %v", fingerprint, proven.Code, err)
		}
	}
}

func goldenFile(t testing.TB) []byte {
	file, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestEveryChangedByteAndEveryCutIsRefused(t *testing.T) {
	t.Parallel()
	file, federation := goldenFile(t), found(t).id.String()
	for i := range file {
		flip := byte(1) << (i % 8)
		if i >= len(file)-sealBytes {
			flip = 'a' ^ 'A' // the same hex digit to a careless reader
		}
		file[i] ^= flip
		if _, err := Verify(file, federation); !errors.Is(err, domain.Invalid) {
			t.Fatalf("byte %d changed: %v", i, err)
		}
		file[i] ^= flip
		if _, err := Verify(file[:i], federation); !errors.Is(err, domain.Invalid) {
			t.Fatalf("cut at %d: %v", i, err)
		}
	}
}

// The issuer has its own key, so it can seal whatever it likes.
func TestAnIssuerThatLiesLosesItsWitnesses(t *testing.T) {
	w := travelled(t)
	honest, _, err := decode(goldenFile(t))
	if err != nil {
		t.Fatal(err)
	}
	verified := func(k key, witnesses []witness, events []event) (membership.CustodySheet, error) {
		b := honest
		b.Events, b.Witnesses = events, witnesses
		b.Issuer.Signature = k.SignBytes(b.Issuer.signed(digest(b.excerpt())))
		file, _ := b.encode(k)
		return Verify(file, w.id.String())
	}
	own, last := w.keys["SRK"], len(honest.Events)-1
	if _, err := verified(own, honest.Witnesses, honest.Events); err != nil {
		t.Fatal(err)
	}
	for i, e := range honest.Events {
		without, later := slices.Delete(slices.Clone(honest.Events), i, i+1), slices.Clone(honest.Events)
		later[i].Time++
		swapped, other := slices.Clone(honest.Events), (i+1)%len(honest.Events)
		swapped[i], swapped[other] = swapped[other], swapped[i]
		swapped[i].N, swapped[i].Time, swapped[other].N, swapped[other].Time = e.N, e.Time, swapped[i].N, swapped[i].Time
		for lie, events := range map[string][]event{"left out": without, "later": later, "after the next": swapped, "and all after it cut off": honest.Events[:i]} {
			if _, err := verified(own, honest.Witnesses, events); err == nil {
				t.Errorf("event %d %s, and the witnesses stay", e.N, lie)
			}
		}
		c, _ := ledger.DecodeCommand(e.Command)
		if _, err := verified(own, nil, without); err == nil && i != last && c.Act != ledger.Recover {
			t.Errorf("event %d is not missed", e.N)
		}
	}
	if s, err := verified(own, nil, honest.Events[:last]); err != nil || len(s.Witnesses) > 0 {
		t.Errorf("without its end and its witnesses: %s, %v", story(s), err)
	}
	if _, err := verified(own, []witness{honest.Witnesses[0], honest.Witnesses[0]}, honest.Events); err == nil {
		t.Error("a witness counts twice")
	}
	for who, k := range map[string]key{"its old key": keyOf("SRK"), "another balai": w.keys["MGL"], "a stranger": keyOf("x")} {
		if _, err := verified(k, nil, honest.Events); err == nil {
			t.Errorf("%s seals for SRK", who)
		}
	}
}

// reissue seals b anew, as of now.
func (w *world) reissue(b body, k key) (membership.CustodySheet, error) {
	b.Issuer.Until = ledger.At(w.now)
	b.Issuer.Signature = k.SignBytes(b.Issuer.signed(digest(b.excerpt())))
	file, _ := b.encode(k)
	return Verify(file, w.id.String())
}

func TestAnOldFileUnderANewDateHoldsOnlyUntilTheOld(t *testing.T) {
	w := found(t)
	w.handOver("SRK", "MGL")
	file, then := w.file()
	old, _, _ := decode(file)
	w.handOver("MGL", "GWA")
	if s, err := w.reissue(old, w.keys["SRK"]); err != nil || !s.Until.Equal(then.Until) {
		t.Errorf("with the handover to GWA cut off: %s, %v", story(s), err)
	}
	old.Number = "SRK-1. Whole: every signature fits"
	if _, err := w.reissue(old, w.keys["SRK"]); err == nil {
		t.Error("a sentence passes as the number of a case")
	}
}

func TestARevokedKeyFindsNoWitness(t *testing.T) {
	w := found(t)
	file, _ := w.file()
	before, _, _ := decode(file)
	w.decide("MGL", ledger.Revoke, ledger.MemberSubject("SRK"), &ledger.VerdictBody{})
	x, _, _ := w.at("SRK").vouch(t.Context(), handle)
	whole := before
	whole.Events, whole.Witnesses = eventsOf(x), nil
	if _, err := w.reissue(whole, w.keys["SRK"]); err == nil {
		t.Error("a revoked key seals a file that tells of it")
	}
	hushed := before
	sheet, _ := hushed.verify(w.keys["SRK"].PublicKey())
	hushed.Witnesses, _ = w.at("SRK").witnesses(t.Context(), hushed, sheet)
	if s, err := w.reissue(hushed, w.keys["SRK"]); err != nil || len(s.Witnesses) > 0 || len(before.Witnesses) != 2 {
		t.Errorf("with the revocation cut off: %s, %v", story(s), err)
	}
}

func TestAFileSaysUntilWhenItHoldsAndWhoSaysSo(t *testing.T) {
	w := found(t)
	if _, s := w.file(); story(s) != "SRK opened 03-02 01:10 0; GWA MGL 0 failed, until 03-02 01:10" {
		t.Errorf("a case that never left: %s", story(s))
	}
	w.handOver("SRK", "MGL")
	w.offer("MGL", "GWA")
	w.now, w.earlier = w.now.Add(30*time.Minute), "GWA"
	const periods = "SRK opened 03-02 01:10 0; MGL received 03-02 01:40 3; "
	if _, s := w.file(); story(s) != periods+"MGL 0 failed, until 03-02 02:20" || s.OfferedTo != "GWA" {
		t.Errorf("beside an earlier release: %s, offered to %q", story(s), s.OfferedTo)
	}
	w.cutOff = true
	if _, s := w.file(); story(s) != periods+"0 failed, until 03-02 01:50" {
		t.Errorf("with the line down: %s", story(s))
	}
}

func TestWhoGetsNoProof(t *testing.T) {
	w := found(t)
	sheet := func(by domain.Actor) error {
		_, err := w.at("SRK").Sheet(t.Context(), by, caseID)
		return err
	}
	if err := sheet(domain.Actor{User: "other", Roles: []domain.Role{domain.Worker}}); !errors.Is(err, domain.Forbidden) {
		t.Errorf("a worker outside the team: %v", err)
	}
	c := domain.Case{ID: caseID, Person: "p", Handle: handle.String(), State: domain.HandedOver, Epoch: 2}
	if w.put(table.Cases, c); !errors.Is(sheet(head), domain.Unavailable) {
		t.Errorf("a ledger that knows less than the case: %v", sheet(head))
	}
	if w.handOver("SRK", "MGL"); sheet(head) != nil {
		t.Errorf("after the handover: %v", sheet(head))
	}
	c.Hidden = true
	if w.put(table.Cases, c); !errors.Is(sheet(head), domain.NotFound) {
		t.Errorf("somebody in hiding: %v", sheet(head))
	}
	c.Hidden = false
	w.put(table.Cases, c)
	if w.put(table.Limits, struct{}{}); !errors.Is(sheet(head), domain.Forbidden) {
		t.Errorf("under a restriction: %v", sheet(head))
	}
}

// The fuzzer's text gets a good seal, or nothing behind the seal would be tried.
func FuzzVerify(f *testing.F) {
	file, w := goldenFile(f), travelled(f)
	k := w.keys["SRK"]
	f.Add(file[:len(file)-sealBytes])
	f.Add([]byte(firstLine + `{"events":[{"n":1,"time":-1}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		for _, file := range [][]byte{text, fmt.Appendf(bytes.Clone(text), sealLine, []byte(k.PublicKey()), k.SignBytes(sealed(text)))} {
			if s, err := Verify(file, w.id.String()); err == nil && len(s.Periods) == 0 || err != nil && !errors.Is(err, domain.Invalid) {
				t.Fatalf("%+v, %v", s, err)
			}
		}
	})
}

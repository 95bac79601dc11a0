package wishes_test

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/revocation"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/courier"
	"serasi/node/letter"
	"serasi/node/room"
	"serasi/node/room/roomtest"
	"serasi/node/waits"
	"serasi/node/wishes"
)

var (
	ctx = context.Background()

	head, dpo          = actor("a", casework.Head), actor("b", casework.DPO)
	worker, supervisor = actor("c", casework.Worker), actor("d", casework.Supervisor)
)

func actor(digit string, role casework.Role) casework.Actor {
	return casework.Actor{User: casework.UserID(strings.Repeat(digit, 32)), Name: string(role), Roles: []casework.Role{role}, Unit: "satu", StepUp: true}
}

func granted(by casework.Actor) casework.Actor {
	by.Grants = casework.Secrecies
	return by
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, casework.Faults(err)))
	}
	return v
}

func errorOf[T any](_ T, err error) error { return err }

const (
	handle   = "0123456789abcdef0123456789abcdef"
	hospital = "M00001"
)

// A world is balai with real cases, couriers and erasures over stores in memory. All have had one case, which the last has now.
type world struct {
	testing.TB
	now     time.Time
	balai   map[casework.BalaiCode]*balai
	chain   []casework.BalaiCode
	lives   map[casework.BalaiCode]string
	consent casework.Consent // to any processing, in each file
	wire    []string
}

type balai struct {
	*world
	code    casework.BalaiCode
	store   *caseworktest.Store
	cases   *caseload.Cases
	privacy *access.Privacy
	courier *courier.Courier
	room    *wishes.Service
	waits   *waits.Index
	facts   *room.Facts
	id      casework.CaseID

	off, old bool
	numbers  int            // that its letters have taken
	more     []room.Holding // beside the balai of the chain
}

type noIndex struct{ caseload.Index }

func (noIndex) Put(casework.Entry) error                      { return nil }
func (noIndex) Load(iter.Seq[casework.Entry]) error           { return nil }
func (noIndex) Doubles(casework.Person, int) []caseload.Match { return nil }

func newWorld(t testing.TB) (w *world, first, second, last *balai) {
	w = &world{
		TB: t, now: time.Date(2026, 3, 2, 2, 0, 0, 0, time.UTC), chain: []casework.BalaiCode{"MGL", "BTR", "SRK"},
		balai: map[casework.BalaiCode]*balai{}, lives: map[casework.BalaiCode]string{},
	}
	w.consent = casework.Consent{ID: casework.ConsentID(handle), Scope: casework.ForProcessing, Balai: "MGL", At: w.now}
	for _, code := range w.chain {
		b := w.add(code)
		if b.receive(); code != "SRK" {
			b.edit(func(c *casework.Case) { c.State = casework.HandedOver })
		}
	}
	w.settle()
	return w, w.balai["MGL"], w.balai["BTR"], w.balai["SRK"]
}

// receive gives the balai its copy of the file.
func (b *balai) receive() {
	c, _, _, err := b.cases.Open(ctx, worker, casework.Intake{Urgency: casework.NotUrgent, Basis: casework.ByPublicTask, Claims: []casework.Claim{
		{Kind: casework.ClaimName, Value: "Paimen"}, {Kind: casework.ClaimBorn, Value: "1970"},
	}})
	b.is(nil, err)
	b.id = c.ID
	b.put(table.Consents, string(b.consent.ID), b.consent)
	b.edit(func(c *casework.Case) { c.Handle, c.Epoch, c.Lead = handle, 1, worker.User })
}

func (w *world) add(code casework.BalaiCode) *balai {
	b := &balai{world: w, code: code, store: &caseworktest.Store{}}
	w.balai[code], w.lives[code] = b, "1"
	clock := func() time.Time { return w.now }
	base := roomtest.Base(code, b.store, clock)
	b.facts = new(room.Facts)
	base.Facts = b.facts
	accounts := must(access.New(access.Config{Store: b.store, Clock: clock, Facts: base.Facts}))
	b.privacy = must(access.NewPrivacy(access.PrivacyConfig{Accounts: accounts, Shred: base.Shred, Forget: func(casework.CaseID) {}, Zone: base.Zone}))
	b.cases = must(caseload.New(caseload.Config{Base: base, Index: noIndex{}, Blobs: struct{ caseload.Blobs }{}}))
	b.waits = waits.Over(b.cases)
	b.courier = must(courier.New(courier.Config{
		Self: code, Store: b.store, NewID: base.NewID, Clock: clock, Tell: b.tell,
		Members:      func() []casework.BalaiCode { return slices.Sorted(maps.Keys(w.lives)) },
		Incarnations: func() map[casework.BalaiCode]string { return maps.Clone(w.lives) },
	}))
	b.room = must(wishes.New(wishes.Config{
		Base: base, Cases: b.cases, Courier: b.courier, Sharers: []room.Sharer{b}, AskErasure: b.privacy.AskErasure,
		Keepers: func() room.Keepers { return nil },
		Office:  b, PartnerName: func(casework.Tx, casework.BalaiCode) string { return "RSUD" },
		Signer: signerOf(code),
		KeyWasValid: func(code casework.BalaiCode, key ed25519.PublicKey, _ time.Time) bool {
			return key.Equal(signerOf(code).Key.Public())
		},
	}))
	w.is(nil, base.Facts.Reach(b.cases, b.room))
	for _, a := range []casework.Actor{head, dpo, worker, supervisor} {
		w.is(nil, b.store.Update(ctx, func(tx casework.Tx) error {
			return tx.Put(table.Users, "", string(a.User), map[string]any{"id": a.User, "login": a.Name, "roles": a.Roles, "unit": a.Unit, "password": "set"})
		}))
	}
	return b
}

func (b *balai) tell(ctx context.Context, to casework.BalaiCode, text []byte) error {
	other := b.balai[to]
	if b.off || other.off {
		return casework.Unavailable
	} else if other.old {
		return casework.Invalid
	}
	b.wire = append(b.wire, fmt.Sprintf("%s>%s %s", b.code, to, text))
	return other.courier.Hear(ctx, b.code, text)
}

// Shares stand in for the handoffs and the partners, whose own the tests of whole nodes try.
func (b *balai) Shares() []room.Share {
	given := func(_ casework.Tx, c casework.Case) (list []room.Holding, _ error) {
		for _, code := range b.chain {
			if code != b.code {
				list = append(list, room.Holding{Thing: room.Thing{Way: room.TheFile, Ref: handle, Proof: handle}, Holder: code, Unaware: c.NeedsGrant()})
				list[len(list)-1].Custodian = code == b.chain[len(b.chain)-1]
			}
		}
		for _, h := range b.more {
			h.Unaware = c.NeedsGrant()
			list = append(list, h)
		}
		return list, nil
	}
	held := func(tx casework.Tx, from casework.BalaiCode, _ room.Thing) (*room.Held, error) {
		if !slices.Contains(b.chain, from) {
			return nil, casework.NotFound
		}
		c, err := casework.CaseOf(tx, b.id)
		if errors.Is(err, casework.NotFound) {
			return nil, nil
		}
		return &room.Held{Case: c, Proof: handle, Owner: string(c.ID), Number: c.Number, Secret: c.NeedsGrant()}, err
	}
	return []room.Share{{Way: room.TheFile, Hears: room.WishKinds, Given: given, Held: held}}
}

func (*balai) HeadToday(casework.Tx) (letter.Letterhead, error) { return letter.Letterhead{}, nil }
func (*balai) SignerToday(casework.Tx) (letter.Signer, error)   { return letter.Signer{}, nil }

func (b *balai) NumberPrivacyLetter(casework.Tx) (letter.Numbered, error) {
	b.numbers++
	return letter.Numbered{Number: fmt.Sprint(b.numbers, "/2026")}, nil
}

// writeToHospital has a letter lie there, with or without a consent to it.
func (b *balai) writeToHospital(agreed bool) casework.Consent {
	b.more = append(b.more, room.Holding{
		Thing: room.Thing{Way: "letter", Ref: "1"}, Holder: hospital, Partner: "RSUD", Paper: "7/2026", Since: b.now,
		Kinds: []casework.ClaimKind{casework.ClaimName, casework.ClaimBorn},
	})
	c := casework.Consent{ID: casework.ConsentID(strings.Repeat("e", 32)), Scope: casework.ForSharing, Recipient: hospital, Balai: b.code, At: b.now}
	if agreed {
		b.put(table.Consents, string(c.ID), c)
	}
	b.pass(time.Hour)
	return c
}

func (w *world) pass(d time.Duration) { w.now = w.now.Add(d) }

// settle runs all that the nodes do by themselves, until nothing more is said.
func (w *world) settle() {
	w.Helper()
	for said, rounds := -1, 0; said != len(w.wire); rounds++ {
		if said = len(w.wire); rounds > 20 {
			w.Fatal("the balai never stop talking")
		}
		for _, code := range slices.Sorted(maps.Keys(w.lives)) {
			b := w.balai[code]
			w.is(nil, errors.Join(b.courier.Watch(ctx), b.room.Follow(ctx), b.courier.Deliver(ctx)))
		}
	}
}

func (w *world) is(want, got error) {
	w.Helper()
	if !errors.Is(got, want) {
		w.Fatalf("got %v %v, want %v", got, casework.Faults(got), want)
	}
}

func (w *world) want(text string, got ...any) {
	w.Helper()
	if printed := strings.TrimSpace(fmt.Sprintln(got...)); printed != text {
		w.Errorf("got  %s\nwant %s", printed, text)
	}
}

func (b *balai) put(t table.Name, id string, row any) {
	b.is(nil, b.store.Update(ctx, func(tx casework.Tx) error { return tx.Put(t, string(b.id), id, row) }))
}

func rows[T any](b *balai, t table.Name) (list []T) {
	b.is(nil, b.store.View(func(tx casework.Tx) (err error) {
		list, err = stored.Rows[T](tx, t, b.id)
		return err
	}))
	return list
}

func (b *balai) get() casework.Case { return rows[casework.Case](b, table.Cases)[0] }

func (b *balai) edit(f func(*casework.Case)) {
	c := b.get()
	f(&c)
	b.put(table.Cases, string(b.id), c)
}

func (b *balai) name() string { return rows[casework.Person](b, table.Persons)[0].Name() }

// wish is the newest of a kind.
func (b *balai) wish(kind room.WishKind) (last wishes.Wish) {
	b.Helper()
	for _, w := range must(b.room.List(ctx, granted(dpo), wishes.Query{})).Items {
		if w.Kind == kind && !w.At.Before(last.At) {
			last = w
		}
	}
	if last.ID == "" {
		b.Fatalf("%s knows of no %s", b.code, kind)
	}
	return last
}

// states are this balai's own, and those of the lines.
func states(w wishes.Wish) string {
	said := []string{strings.TrimSpace(w.State + " " + w.Ground)}
	for _, l := range w.Lines {
		said = append(said, strings.TrimSpace(fmt.Sprint(l.Holder, ":", l.State, " ", l.Ground)))
	}
	return strings.Join(said, ", ")
}

func (b *balai) states(kind room.WishKind) string { b.Helper(); return states(b.wish(kind)) }

func (b *balai) decide(kind room.WishKind, refuse string) wishes.WishView {
	b.Helper()
	v := must(b.room.Decide(ctx, head, b.wish(kind).ID, wishes.WishDecision{Refuse: refuse}))
	b.settle()
	return v
}

func (b *balai) withdraw(id casework.ConsentID) {
	must(b.cases.WithdrawConsent(ctx, worker, b.id, id))
	b.settle()
}

func (b *balai) restrict() {
	must(b.privacy.Restrict(ctx, dpo, b.id, access.NewRestriction{Why: "atas permintaannya"}))
	b.settle()
}

func (b *balai) correct(name string) {
	_, _, err := b.cases.AddClaims(ctx, worker, b.id, []casework.Claim{{Kind: casework.ClaimName, Value: name, Standing: casework.Documented}})
	b.is(nil, err)
	b.settle()
}

func (b *balai) erase(reason string) {
	must(b.privacy.ConfirmErasure(ctx, dpo, must(b.privacy.AskErasure(ctx, head, b.id, access.NewErasure{Reason: reason, Letter: "1"})).ID))
	b.settle()
}

func (b *balai) agreeToErase() {
	must(b.privacy.ConfirmErasure(ctx, dpo, b.decide(room.Erasure, "").Erasure))
	b.settle()
}

// errands are the kinds of what waits for somebody because of wishes.
func (b *balai) errands(by casework.Actor) (kinds []string) {
	b.waits.Stale()
	for _, e := range must(b.waits.Errands(ctx, by, waits.ErrandQuery{})).Items {
		if strings.HasPrefix(e.Kind, "wish ") {
			kinds = append(kinds, strings.TrimSpace(e.Kind+" "+string(e.Balai)+e.Words))
		}
	}
	slices.Sort(kinds)
	return kinds
}

// backup returns what puts the store back as it is now, under a new incarnation, and repeats noes.
func (b *balai) backup() (restore func(noes ...revocation.Effect)) {
	type saved struct {
		caseworktest.Key
		text json.RawMessage
	}
	var all []saved
	b.is(nil, b.store.View(func(tx casework.Tx) (err error) {
		for _, t := range table.All() {
			err = errors.Join(err, tx.All(t.Name, func(owner, id string, decode func(any) error) (bool, error) {
				s := saved{Key: caseworktest.Key{Table: t.Name, Owner: owner, ID: id}}
				err := decode(&s.text)
				all = append(all, s)
				return true, err
			}))
		}
		return err
	}))
	return func(noes ...revocation.Effect) {
		b.store.Drop(func(caseworktest.Key) bool { return true })
		b.is(nil, b.store.Update(ctx, func(tx casework.Tx) (err error) {
			for _, s := range all {
				err = errors.Join(err, tx.Put(s.Table, s.Owner, s.ID, s.text))
			}
			return err
		}))
		b.repeat(noes)
		b.lives[b.code] += "+"
		b.settle()
	}
}

// noes are what the keepers have of this balai.
func (b *balai) noes() (all []revocation.Effect) {
	b.is(nil, b.store.View(func(tx casework.Tx) (err error) {
		all, err = b.rules().InForce(tx)
		return err
	}))
	return all
}

func (b *balai) rules() revocation.Rules {
	repeat := func(ctx context.Context, e revocation.Effect) error { return b.privacy.Repeat(ctx, e, b.cases) }
	return slices.Concat(access.RevocationRules(repeat), b.cases.RevocationRules(), b.room.RevocationRules())
}

func signerOf(code casework.BalaiCode) revocation.Signer {
	return revocation.Signer{Origin: code, Incarnation: handle, Key: ed25519.NewKeyFromSeed(fmt.Appendf(nil, "%32s", code))}
}

// repeat does so during the review that follows a restore.
func (b *balai) repeat(noes []revocation.Effect) {
	b.is(nil, b.store.Update(ctx, func(tx casework.Tx) error {
		return tx.Put(table.Settings, casework.NodeOwner, access.SuspensionRow, struct{}{})
	}))
	for _, n := range noes {
		b.is(nil, b.rules().Apply(ctx, n))
	}
	b.is(nil, b.store.Update(ctx, func(tx casework.Tx) error { return tx.Delete(table.Settings, casework.NodeOwner, access.SuspensionRow) }))
}

func (b *balai) mayLeave(to standing.Recipient) (may bool) {
	b.is(nil, b.store.View(func(tx casework.Tx) error {
		_, err := standing.MayLeave(tx, b.id, to, b.now)
		may = err == nil
		return nil
	}))
	return may
}

func (b *balai) count() int { return len(must(b.room.List(ctx, dpo, wishes.Query{})).Items) }

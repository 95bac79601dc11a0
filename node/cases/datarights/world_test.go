package datarights_test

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

	"serasi/node/cases/caseload"
	"serasi/node/cases/datarights"
	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/revocation"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

var (
	ctx = context.Background()

	head, dpo          = actor("a", domain.Head), actor("b", domain.DPO)
	worker, supervisor = actor("c", domain.Worker), actor("d", domain.Supervisor)
)

func actor(digit string, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(strings.Repeat(digit, 32)), Name: string(role), Roles: []domain.Role{role}, Unit: "satu", StepUp: true}
}

func granted(by domain.Actor) domain.Actor {
	by.Grants = domain.ConfidentialityGroups
	return by
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, domain.FieldErrors(err)))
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
	balai   map[domain.BalaiCode]*balai
	chain   []domain.BalaiCode
	lives   map[domain.BalaiCode]string
	consent domain.Consent // to any processing, in each file
	wire    []string
}

type balai struct {
	*world
	code      domain.BalaiCode
	store     *domaintest.Store
	cases     *caseload.Cases
	privacy   *privacy.Service
	courier   *peerqueue.Courier
	service   *datarights.Service
	taskIndex *tasklist.Index
	facts     *feature.Facts
	id        domain.CaseID

	off, old bool
	numbers  int               // that its letters have taken
	more     []feature.Holding // beside the balai of the chain
}

type noIndex struct{ caseload.Index }

func (noIndex) Put(domain.Entry) error                      { return nil }
func (noIndex) Load(iter.Seq[domain.Entry]) error           { return nil }
func (noIndex) Doubles(domain.Person, int) []caseload.Match { return nil }

func newWorld(t testing.TB) (w *world, first, second, last *balai) {
	w = &world{
		TB: t, now: time.Date(2026, 3, 2, 2, 0, 0, 0, time.UTC), chain: []domain.BalaiCode{"MGL", "BTR", "SRK"},
		balai: map[domain.BalaiCode]*balai{}, lives: map[domain.BalaiCode]string{},
	}
	w.consent = domain.Consent{ID: domain.ConsentID(handle), Scope: domain.ForProcessing, Balai: "MGL", At: w.now}
	for _, code := range w.chain {
		b := w.add(code)
		if b.receive(); code != "SRK" {
			b.edit(func(c *domain.Case) { c.State = domain.HandedOver })
		}
	}
	w.settle()
	return w, w.balai["MGL"], w.balai["BTR"], w.balai["SRK"]
}

// receive gives the balai its copy of the file.
func (b *balai) receive() {
	c, _, _, err := b.cases.Open(ctx, worker,
		domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Claims: []domain.IdentityDetail{
			{Kind: domain.DetailName, Value: "Paimen"}, {Kind: domain.DetailBorn, Value: "1970"},
		}})
	b.is(nil, err)
	b.id = c.ID
	b.put(table.Consents, string(b.consent.ID), b.consent)
	b.edit(func(c *domain.Case) { c.Handle, c.Epoch, c.Lead = handle, 1, worker.User })
}

func (w *world) add(code domain.BalaiCode) *balai {
	b := &balai{world: w, code: code, store: &domaintest.Store{}}
	w.balai[code], w.lives[code] = b, "1"
	clock := func() time.Time { return w.now }
	base := featuretest.Base(code, b.store, clock)
	b.facts = new(feature.Facts)
	base.Facts = b.facts
	accounts := must(access.New(access.Config{Store: b.store, Clock: clock, Facts: base.Facts}))
	b.privacy = must(privacy.New(privacy.Config{
		Accounts: accounts, Shred: base.Shred, RemoveFromIndex: func(domain.CaseID) {}, Zone: base.Zone,
	}))
	b.cases = must(caseload.New(caseload.Config{Base: base, Index: noIndex{}, Blobs: struct{ caseload.Blobs }{}}))
	b.taskIndex = tasktest.IndexOver(b.cases)
	b.courier = must(peerqueue.New(peerqueue.Config{
		Self: code, Store: b.store, NewID: base.NewID, Clock: clock, Send: b.tell,
		Members:      func() []domain.BalaiCode { return slices.Sorted(maps.Keys(w.lives)) },
		Incarnations: func() map[domain.BalaiCode]string { return maps.Clone(w.lives) },
	}))
	b.service = must(datarights.New(datarights.Config{
		Base: base, Cases: b.cases, Courier: b.courier, Shares: b.Shares(), AskErasure: b.privacy.AskErasure,
		EraseLinked: b.privacy.EraseLinked,
		Office:      b, PartnerName: func(domain.Tx, domain.BalaiCode) string { return "RSUD" },
		Signer: signerOf(code),
		KeyWasValid: func(code domain.BalaiCode, key ed25519.PublicKey, _ time.Time) bool {
			return key.Equal(signerOf(code).Key.Public())
		},
	}))
	w.is(nil, base.Facts.Reach(b.cases, b.service))
	for _, a := range []domain.Actor{head, dpo, worker, supervisor} {
		w.is(nil, b.store.Update(ctx, func(tx domain.Tx) error {
			return tx.Put(table.Users, "", string(a.User), map[string]any{"id": a.User, "login": a.Name, "roles": a.Roles, "unit": a.Unit, "password": "set"})
		}))
	}
	return b
}

func (b *balai) tell(ctx context.Context, to domain.BalaiCode, text []byte) error {
	other := b.balai[to]
	if b.off || other.off {
		return domain.Unavailable
	} else if other.old {
		return domain.Invalid
	}
	b.wire = append(b.wire, fmt.Sprintf("%s>%s %s", b.code, to, text))
	return other.courier.Hear(ctx, b.code, text)
}

// Shares stand in for the handoffs and the partners, whose own the tests of whole nodes try.
func (b *balai) Shares() []feature.Share {
	given := func(_ domain.Tx, c domain.Case) (list []feature.Holding, _ error) {
		for _, code := range b.chain {
			if code != b.code {
				list = append(list, feature.Holding{Thing: feature.Thing{Way: feature.TheFile, Ref: handle, Proof: handle}, Holder: code, Unaware: c.NeedsGrant()})
				list[len(list)-1].Custodian = code == b.chain[len(b.chain)-1]
			}
		}
		for _, h := range b.more {
			h.Unaware = c.NeedsGrant()
			list = append(list, h)
		}
		return list, nil
	}
	held := func(tx domain.Tx, from domain.BalaiCode, _ feature.Thing) (*feature.Held, error) {
		if !slices.Contains(b.chain, from) {
			return nil, domain.NotFound
		}
		c, err := domain.CaseOf(tx, b.id)
		if errors.Is(err, domain.NotFound) {
			return nil, nil
		}
		return &feature.Held{Case: c, Proof: handle, Owner: string(c.ID), Number: c.Number, Secret: c.NeedsGrant()}, err
	}
	return []feature.Share{{Way: feature.TheFile, Hears: feature.SubjectNoticeKinds, Given: given, Held: held}}
}

func (*balai) HeadToday(domain.Tx) (letter.Letterhead, error) { return letter.Letterhead{}, nil }
func (*balai) SignerToday(domain.Tx) (letter.Signer, error)   { return letter.Signer{}, nil }

func (b *balai) NumberPrivacyLetter(domain.Tx) (letter.Numbered, error) {
	b.numbers++
	return letter.Numbered{Number: fmt.Sprint(b.numbers, "/2026")}, nil
}

// writeToHospital has a letter lie there, with or without a consent to it.
func (b *balai) writeToHospital(agreed bool) domain.Consent {
	b.more = append(b.more, feature.Holding{
		Thing: feature.Thing{Way: "letter", Ref: "1"}, Holder: hospital, Partner: "RSUD", Paper: "7/2026", Since: b.now,
		Kinds: []domain.DetailKind{domain.DetailName, domain.DetailBorn},
	})
	c := domain.Consent{ID: domain.ConsentID(strings.Repeat("e", 32)), Scope: domain.ForSharing, Recipient: hospital, Balai: b.code, At: b.now}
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
			w.is(nil, errors.Join(b.courier.Watch(ctx), b.service.Follow(ctx), b.courier.Deliver(ctx)))
		}
	}
}

func (w *world) is(want, got error) {
	w.Helper()
	if !errors.Is(got, want) {
		w.Fatalf("got %v %v, want %v", got, domain.FieldErrors(got), want)
	}
}

func (w *world) want(text string, got ...any) {
	w.Helper()
	if printed := strings.TrimSpace(fmt.Sprintln(got...)); printed != text {
		w.Errorf("got  %s\nwant %s", printed, text)
	}
}

func (b *balai) put(t table.Name, id string, row any) {
	b.is(nil, b.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(t, string(b.id), id, row) }))
}

func rows[T any](b *balai, t table.Name) (list []T) {
	b.is(nil, b.store.View(func(tx domain.Tx) (err error) {
		list, err = stored.As[T](t).Rows(tx, b.id)
		return err
	}))
	return list
}

func (b *balai) get() domain.Case { return rows[domain.Case](b, table.Cases)[0] }

func (b *balai) edit(f func(*domain.Case)) {
	c := b.get()
	f(&c)
	b.put(table.Cases, string(b.id), c)
}

func (b *balai) name() string { return rows[domain.Person](b, table.Persons)[0].Name() }

// notice is the newest of a kind.
func (b *balai) notice(kind feature.SubjectNoticeKind) (last datarights.SubjectNotice) {
	b.Helper()
	for _, w := range must(b.service.List(ctx, granted(dpo), datarights.Query{})).Items {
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
func states(w datarights.SubjectNotice) string {
	said := []string{strings.TrimSpace(w.State + " " + w.Ground)}
	for _, l := range w.Lines {
		said = append(said, strings.TrimSpace(fmt.Sprint(l.Holder, ":", l.State, " ", l.Ground)))
	}
	return strings.Join(said, ", ")
}

func (b *balai) states(kind feature.SubjectNoticeKind) string {
	b.Helper()
	return states(b.notice(kind))
}

func (b *balai) decide(kind feature.SubjectNoticeKind, refuse string) datarights.NoticeView {
	b.Helper()
	v := must(b.service.Decide(ctx, head, b.notice(kind).ID, datarights.NoticeDecision{Refuse: refuse}))
	b.settle()
	return v
}

func (b *balai) withdraw(id domain.ConsentID) {
	must(b.cases.WithdrawConsent(ctx, worker, b.id, id))
	b.settle()
}

func (b *balai) restrict() {
	must(b.privacy.Restrict(ctx, dpo, b.id, privacy.NewRestriction{Why: "atas permintaannya"}))
	b.settle()
}

func (b *balai) correct(name string) {
	_, _, err := b.cases.AddClaims(ctx, worker, b.id,
		[]domain.IdentityDetail{{Kind: domain.DetailName, Value: name, Standing: domain.Documented}})
	b.is(nil, err)
	b.settle()
}

func (b *balai) erase(reason string) {
	must(b.privacy.ConfirmErasure(ctx, dpo, must(b.privacy.AskErasure(ctx, head, b.id, privacy.NewErasure{Reason: reason, Letter: "1"})).ID))
	b.settle()
}

func (b *balai) agreeToErase() {
	must(b.privacy.ConfirmErasure(ctx, dpo, b.decide(feature.Erasure, "").Erasure))
	b.settle()
}

// tasks are the kinds of what waits for somebody because of wishes.
func (b *balai) tasks(by domain.Actor) (kinds []string) {
	b.taskIndex.Stale()
	for _, e := range must(b.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{})).Items {
		if strings.HasPrefix(e.Kind, "wish ") {
			kinds = append(kinds, strings.TrimSpace(e.Kind+" "+string(e.Balai)+e.Words))
		}
	}
	slices.Sort(kinds)
	return kinds
}

// backup returns what puts the store back as it is now, under a new incarnation, and repeats revocations.
func (b *balai) backup() (restore func(revocations ...revocation.Effect)) {
	type saved struct {
		domaintest.Key
		text json.RawMessage
	}
	var all []saved
	b.is(nil, b.store.View(func(tx domain.Tx) (err error) {
		for _, t := range table.All() {
			err = errors.Join(err, tx.All(t.Name, func(owner, id string, decode func(any) error) (bool, error) {
				s := saved{Key: domaintest.Key{Table: t.Name, Owner: owner, ID: id}}
				err := decode(&s.text)
				all = append(all, s)
				return true, err
			}))
		}
		return err
	}))
	return func(revocations ...revocation.Effect) {
		b.store.Drop(func(domaintest.Key) bool { return true })
		b.is(nil, b.store.Update(ctx, func(tx domain.Tx) (err error) {
			for _, s := range all {
				err = errors.Join(err, tx.Put(s.Table, s.Owner, s.ID, s.text))
			}
			return err
		}))
		b.repeat(revocations)
		b.lives[b.code] += "+"
		b.settle()
	}
}

// revocations are what the backup peers have of this balai.
func (b *balai) revocations() (all []revocation.Effect) {
	b.is(nil, b.store.View(func(tx domain.Tx) (err error) {
		all, err = b.rules().InForce(tx)
		return err
	}))
	return all
}

func (b *balai) rules() revocation.Rules {
	repeat := func(ctx context.Context, e revocation.Effect) error { return b.privacy.Repeat(ctx, e, b.cases) }
	return slices.Concat(privacy.RevocationRules(repeat), b.cases.RevocationRules(), b.service.RevocationRules())
}

func signerOf(code domain.BalaiCode) revocation.Signer {
	return revocation.Signer{Origin: code, Incarnation: handle, Key: ed25519.NewKeyFromSeed(fmt.Appendf(nil, "%32s", code))}
}

// repeat does so during the review that follows a restore.
func (b *balai) repeat(revocations []revocation.Effect) {
	b.is(nil, b.store.Update(ctx, func(tx domain.Tx) error {
		return tx.Put(table.Settings, domain.NodeOwner, access.SuspensionRow.ID, struct{}{})
	}))
	for _, n := range revocations {
		b.is(nil, b.rules().Apply(ctx, n))
	}
	b.is(nil, b.store.Update(ctx, func(tx domain.Tx) error { return tx.Delete(table.Settings, domain.NodeOwner, access.SuspensionRow.ID) }))
}

func (b *balai) mayLeave(to disclosure.Recipient) (may bool) {
	b.is(nil, b.store.View(func(tx domain.Tx) error {
		_, err := disclosure.AuthorizeDisclosure(tx, b.id, to, b.now)
		may = err == nil
		return nil
	}))
	return may
}

func (b *balai) count() int { return len(must(b.service.List(ctx, dpo, datarights.Query{})).Items) }

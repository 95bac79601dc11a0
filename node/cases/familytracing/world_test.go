package familytracing_test

import (
	"context"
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
	"serasi/node/cases/familytracing"
	"serasi/node/cases/privacy"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/feature"
	"serasi/node/tests/featuretest"
)

type code = domain.BalaiCode

var lead = domain.Actor{User: domain.UserID(strings.Repeat("1", 32)), Name: "Ratna Contoh", Roles: []domain.Role{domain.Worker}}

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, domain.FieldErrors(err)))
	}
	return v
}

// A world is two balai of today, and one of an earlier release.
type world struct {
	testing.TB
	srk, bks *balai
	now      time.Time
	ids      int
	stated   map[code][]byte
	cut      bool
	dropping bool     // the line breaks whenever an evaluation is fetched
	wire     []string // all that has travelled, with what was answered
}

type balai struct {
	*familytracing.Service
	*world
	code    code
	life    string
	store   *domaintest.Store
	cases   *caseload.Cases
	courier *peerqueue.Courier
	facts   *feature.Facts
	doubles []domain.CaseID // what the search takes for the same person
	touched []string        // what its features have done with the store

	indexing bool // a start leaves the search index to the test
	alone    bool // it knows no other member
}

type index struct {
	caseload.Index
	b *balai
}

func (index) Put(domain.Entry) error { return nil }

func (index) Load(entries iter.Seq[domain.Entry]) error {
	for range entries {
	}
	return nil
}

func (x index) Doubles(domain.Person, int) (list []caseload.Match) {
	for _, id := range x.b.doubles {
		list = append(list, caseload.Match{Case: id, Strong: true})
	}
	return list
}

func newWorld(t testing.TB) *world {
	w := &world{TB: t, now: time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC), stated: map[code][]byte{}}
	w.srk, w.bks = &balai{world: w, code: "SRK", life: "1"}, &balai{world: w, code: "BKS", life: "1"}
	for _, b := range w.both() {
		b.store = new(domaintest.Store)
		b.put(table.Users, domain.NodeOwner, string(lead.User), domain.User{ID: lead.User, Name: lead.Name, Roles: lead.Roles})
		b.start()
	}
	w.settle()
	return w
}

func (w *world) both() []*balai   { return []*balai{w.srk, w.bks} }
func (w *world) clock() time.Time { return w.now }

func (w *world) newID() string {
	w.ids++
	return fmt.Sprintf("%032x", w.ids)
}

func (w *world) is(err, want error) {
	w.Helper()
	if !errors.Is(err, want) {
		w.Fatalf("%v %v, want %v", err, domain.FieldErrors(err), want)
	}
}

func (w *world) pass(days int) {
	w.now = w.now.AddDate(0, 0, days)
	w.settle()
}

// settle does what the nodes do by themselves.
func (w *world) settle() {
	w.Helper()
	for range 6 {
		for _, b := range w.both() {
			w.is(errors.Join(b.courier.Watch(w.Context()), b.Match(w.Context()), b.Tidy(w.Context()), b.Fetch(w.Context()), b.courier.Deliver(w.Context())), nil)
		}
	}
}

func (b *balai) start() {
	members := func() []code {
		if b.alone {
			return []code{b.code}
		}
		return []code{"SRK", "BKS", "OLD"}
	}
	b.store.KeepHistory()
	b.facts = new(feature.Facts)
	base := featuretest.Base(b.code, b.store, b.clock)
	base.NewID, base.Facts, base.Store = b.newID, b.facts, watchedStore{b.store, b}
	b.cases = must(caseload.New(caseload.Config{Base: base, Index: index{b: b}, Blobs: struct{ caseload.Blobs }{}}))
	if !b.indexing {
		b.is(b.cases.Rebuild(b.Context(), nil), nil)
	}
	b.courier = must(peerqueue.New(peerqueue.Config{
		Self: b.code, Store: base.Store, Members: members, Send: b.tell, NewID: b.newID, Clock: b.clock,
		Life:         peerqueue.Life{Incarnation: b.life},
		Incarnations: func() map[code]string { return map[code]string{"SRK": b.srk.life, "BKS": b.bks.life, "OLD": "1"} },
	}))
	b.Service = must(familytracing.New(familytracing.Config{
		Base: base, Cases: b.cases, Courier: b.courier, Peers: fetcher{b}, Members: members, PhoneOf: func(code) string { return "0271 000" },
		Statements: func() map[code][]byte { return maps.Clone(b.stated) },
		PublishStatement: func(body []byte) error {
			b.stated[b.code], b.wire = body, append(b.wire, fmt.Sprintf("%s states %s", b.code, body))
			return nil
		},
	}))
	b.store.Wrote = b.Wrote
	b.is(b.facts.Reach(b.Service), nil)
}

func (b *balai) tell(ctx context.Context, to code, text []byte) error {
	other, isToday := domain.First(b.both(), func(other *balai) bool { return other.code == to })
	switch {
	case !isToday:
		return domain.Invalid
	case b.cut:
		return errors.New("no line")
	}
	err := other.courier.Hear(ctx, b.code, text)
	b.wire = append(b.wire, fmt.Sprintf("%s says %s: %v", b.code, text, err))
	return err
}

// fetcher is the connection over which a balai fetches evaluations.
type fetcher struct{ *balai }

func (b fetcher) Fetch(ctx context.Context, from domain.BalaiCode, _ peer.Call, name string, _ int64) ([]byte, error) {
	if b.cut || b.dropping {
		return nil, errors.New("no line")
	}
	other, _ := domain.First(b.both(), func(other *balai) bool { return other.code == from })
	content, err := other.Give(ctx, peer.Caller{Balai: b.code}, name)
	b.wire = append(b.wire, fmt.Sprintf("%s gives %x: %v", from, content, err))
	return content, err
}

// A watchedStore notes each commit, and each table that is read.
type watchedStore struct {
	domain.Store
	b *balai
}

func (s watchedStore) View(f func(domain.Tx) error) error {
	return s.Store.View(func(tx domain.Tx) error { return f(watchedView{watchedTx{tx, s.b}, tx.(rowcache.History)}) })
}

func (s watchedStore) Update(ctx context.Context, f func(domain.Tx) error) error {
	s.b.touched = append(s.b.touched, "commit")
	return s.Store.Update(ctx, func(tx domain.Tx) error { return f(watchedTx{tx, s.b}) })
}

type watchedTx struct {
	domain.Tx
	b *balai
}

type watchedView struct {
	watchedTx
	rowcache.History
}

func (x watchedTx) Get(t table.Name, owner, id string, into any) (bool, error) {
	x.b.touched = append(x.b.touched, string(t))
	return x.Tx.Get(t, owner, id, into)
}

func (x watchedTx) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	x.b.touched = append(x.b.touched, string(t))
	return x.Tx.Each(t, owner, from, f)
}

func (x watchedTx) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	x.b.touched = append(x.b.touched, string(t))
	return x.Tx.All(t, f)
}

// speak lets a balai send its blinded keys and fetch the evaluations, and nobody else do anything.
func (b *balai) speak() {
	b.Helper()
	b.is(errors.Join(b.courier.Deliver(b.Context()), b.Fetch(b.Context())), nil)
}

func (b *balai) put(t table.Name, owner, id string, row any) {
	b.is(b.store.Update(b.Context(), func(tx domain.Tx) error { return tx.Put(t, owner, id, row) }), nil)
}

// backUp returns what puts this balai back, in a new life.
func (b *balai) backUp() (restore func()) {
	rows := b.store.Rows()
	return func() {
		b.store, b.life = new(domaintest.Store), b.newID()
		for key, row := range rows {
			b.put(key.Table, key.Owner, key.ID, json.RawMessage(row))
		}
		b.now = b.now.Add(time.Hour)
		b.start()
		b.settle()
	}
}

// open takes pairs of a kind of claim and its value.
func (b *balai) open(claims ...string) domain.CaseID { return b.openWith(nil, claims...) }

func (b *balai) openWith(more func(*domain.Intake), claims ...string) domain.CaseID {
	in := domain.Intake{PPKS: []string{"13"}, Urgency: domain.NotUrgent, Basis: domain.ByVitalInterest, Mode: domain.SEP}
	for pair := range slices.Chunk(claims, 2) {
		in.Claims = append(in.Claims, domain.IdentityDetail{Kind: domain.DetailKind(pair[0]), Value: pair[1], Standing: domain.Stated})
	}
	if more != nil {
		more(&in)
	}
	c, _, _, err := b.cases.Open(b.Context(), lead, in)
	b.is(err, nil)
	b.edit(c.ID, func(c *domain.Case) { c.Lead = lead.User })
	return c.ID
}

func (b *balai) edit(id domain.CaseID, f func(*domain.Case)) (c domain.Case) {
	b.is(b.store.View(func(tx domain.Tx) (err error) { c, err = domain.CaseOf(tx, id); return err }), nil)
	f(&c)
	b.put(table.Cases, string(id), string(id), c)
	return c
}

func (b *balai) hide(id domain.CaseID) {
	b.edit(id, func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretTPPO} })
}

func (b *balai) restrict(id domain.CaseID) {
	b.put(table.Limits, string(id), string(id), privacy.Restriction{})
}

// secretEpisode gives the person of a case another one, which is secret.
func (b *balai) secretEpisode(id domain.CaseID) {
	b.edit(id, func(c *domain.Case) { c.State = domain.Closed })
	b.hide(b.openWith(func(in *domain.Intake) { in.Again = id }))
	b.edit(id, func(c *domain.Case) { c.State = domain.Open })
}

func (b *balai) erase(id domain.CaseID) {
	_, err := feature.TableHooksOf(b.Service).Erase(b.Context(), b.store, []domain.CaseID{id}, nil)
	b.is(err, nil)
	b.store.Drop(func(k domaintest.Key) bool { return k.Owner == string(id) })
}

func raise[F any](b *balai, fact F) {
	b.is(b.store.Update(b.Context(), func(tx domain.Tx) error { return feature.Raise(b.facts, tx, fact) }), nil)
}

func (b *balai) file(id domain.CaseID) familytracing.File { return must(b.File(b.Context(), lead, id)) }

func (b *balai) ask(id domain.CaseID) familytracing.Question {
	must(b.Ask(b.Context(), lead, id, familytracing.Asking{Basis: domain.ByVitalInterest}))
	b.settle()
	return b.file(id).Questions[0]
}

// contact returns the only one of a case, which is in a state.
func (b *balai) contact(id domain.CaseID, state string) familytracing.Contact {
	b.Helper()
	list := b.file(id).Contacts
	if len(list) != 1 || list[0].State != state {
		b.Fatalf("%s has %+v, want one contact that is %s", b.code, list, state)
	}
	return list[0]
}

func (b *balai) agree(id domain.CaseID, marks string) {
	b.Helper()
	must(b.Agree(b.Context(), lead, id, b.contact(id, familytracing.Deciding).ID, familytracing.Agreement{Details: familytracing.Details{Marks: marks}}))
	b.settle()
}

func (b *balai) post(id domain.CaseID, kind, age, marks string) familytracing.Notice {
	p := familytracing.Posting{Traits: familytracing.Traits{Kind: kind, Sex: "P", Age: age, Province: "33", Month: "2026-02"}, Details: familytracing.Details{Marks: marks}}
	n := must(b.Post(b.Context(), lead, id, p))
	b.settle()
	return n
}

func (b *balai) board() []familytracing.Posted {
	return must(b.Board(b.Context(), lead, familytracing.Query{})).Items
}

// wants are what waits for somebody.
func (b *balai) wants() (all []string) {
	b.is(b.store.View(func(tx domain.Tx) error {
		list, err := stored.As[familytracing.TrackingRecord](table.TracingMatters).Rows(tx, domain.NodeOwner)
		for _, m := range list {
			if m.Wants != "" {
				all = append(all, m.Wants)
			}
		}
		return err
	}), nil)
	return all
}

func (w *world) travelled(text string) bool {
	return strings.Contains(strings.Join(w.wire, "\n"), text)
}

func (b *balai) holds(text string) bool {
	return slices.ContainsFunc(table.All(), func(t table.Table) bool { return b.store.Holds(t.Name, text) })
}

func (w *world) equal(got, want any) {
	w.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		w.Errorf("got %v, want %v", got, want)
	}
}

package letter_test

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// handoffs are those that this balai knows.
type handoffs map[domain.HandoffID]referral.Handoff

func (h handoffs) Get(_ context.Context, _ domain.Actor, id domain.HandoffID) (referral.Handoff, error) {
	got, ok := h[id]
	if !ok {
		return got, domain.NotFound.Because("there is no such handoff")
	}
	return got, nil
}

// People of the balai MGL.
var (
	worker     = domain.Actor{User: id(1), Name: "Pekerja Uji", Roles: []domain.Role{domain.Worker}, Unit: "anak", Via: "web"}
	coworker   = domain.Actor{User: id(2), Name: "Rekan Uji", Roles: []domain.Role{domain.Worker}, Unit: "anak", Via: "web"}
	supervisor = domain.Actor{User: id(3), Name: "Koordinator Uji", Roles: []domain.Role{domain.Supervisor}, Unit: "anak", Via: "web"}
	head       = domain.Actor{User: id(4), Name: "Kepala Uji", Roles: []domain.Role{domain.Head}, Via: "web", StepUp: true}
	desk       = domain.Actor{User: id(5), Name: "Loket Uji", Roles: []domain.Role{domain.FrontDesk}, Via: "web"}
	admin      = domain.Actor{User: id(6), Name: "Admin Uji", Roles: []domain.Role{domain.AdminIT}, Via: "web", StepUp: true}
)

func id(n int) domain.UserID { return domain.UserID(fmt.Sprintf("%032x", n)) }

// world is the office of one balai.
type world struct {
	*letter.Service
	t        *testing.T
	store    *domaintest.Store
	handoffs handoffs
	key      ed25519.PrivateKey
	keys     map[domain.BalaiCode][]ed25519.PublicKey
	keysEnd  time.Time // of all keys, unless it is zero
	now      time.Time
	ids      int
	mu       sync.Mutex // guards ids
	cases    int
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{
		t: t, store: &domaintest.Store{}, handoffs: handoffs{}, now: time.Date(2026, 11, 22, 3, 0, 0, 0, time.UTC),
		key: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)),
	}
	w.keys = map[domain.BalaiCode][]ed25519.PublicKey{"MGL": {w.key.Public().(ed25519.PublicKey)}}
	w.Service = w.open()
	return w
}

func (w *world) open() *letter.Service {
	w.t.Helper()
	d, err := letter.New(letter.Config{
		Base: feature.Base{
			Balai: "MGL", Zone: time.FixedZone("WIB", 7*3600), Guard: domain.Guard{Store: w.store, Authorizer: access.Authorizer{},
				Trail: access.AuditTrail{Clock: w.clock}}, Clock: w.clock, NewID: w.newID,
		},
		Handoffs: w.handoffs,
		Sign:     func(b []byte) []byte { return ed25519.Sign(w.key, b) },
		Keys:     func(c domain.BalaiCode) []ed25519.PublicKey { return w.keys[c] }, Defaults: defaults(),
		KeyValidAt: func(_ domain.BalaiCode, _ ed25519.PublicKey, at time.Time) bool {
			return w.keysEnd.IsZero() || at.Before(w.keysEnd)
		},
		Name: func(c domain.BalaiCode, _ string) string { return "Sentra " + string(c) },
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return d
}

func defaults() letter.Settings {
	return letter.Settings{
		Heads: []letter.Letterhead{{Lines: []string{"KEMENTERIAN SOSIAL", "SENTRA UJI"}, Place: "Magelang"}},
		Numberings: []letter.Numbering{
			{Register: "surat", Kinds: letter.Kinds(), Pattern: "{urut}/{unit}/{klasifikasi}/{bulan}/{tahun}", Unit: "4.13", Class: "RH.01"},
		},
	}
}

func (w *world) clock() time.Time { return w.now }

func (w *world) newID() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ids++
	return fmt.Sprintf("%010x%022x", uint64(w.ids)*7919, w.ids)
}

// open stores a case of a person with a name.
func (w *world) newCase(name string, confidentiality ...domain.ConfidentialityGroup) domain.Case {
	w.t.Helper()
	w.cases++
	p := domain.Person{ID: domain.PersonID(w.newID()), Claims: []domain.IdentityDetail{
		{Kind: domain.DetailName, Value: name, Standing: domain.Stated, At: w.now},
		{Kind: domain.DetailSex, Value: "P", Standing: domain.Stated, At: w.now},
		{Kind: domain.DetailBorn, Value: "2015-08-17", Standing: domain.Documented, Source: "akta", At: w.now},
	}}
	c := domain.Case{
		ID: domain.CaseID(w.newID()), Number: fmt.Sprintf("MGL-2026-%05d", w.cases), Person: p.ID, State: domain.Open, Stage: domain.Implementation,
		Urgency: domain.NotUrgent, Basis: domain.ByConsent, Lead: worker.User, Unit: "anak", Confidentiality: confidentiality,
		Opened: w.now, Version: 1,
	}
	w.ok(w.store.Update(w.t.Context(), func(tx domain.Tx) error {
		return errors.Join(tx.Put(table.Cases, string(c.ID), string(c.ID), c), tx.Put(table.Persons, string(c.ID), string(p.ID), p))
	}))
	return c
}

// offered puts a handoff of a case into the fake that the service reads.
func (w *world) offered(c domain.Case, box referral.Box, stage string) referral.Handoff {
	w.t.Helper()
	h := referral.Handoff{
		ID: domain.HandoffID(w.newID()), Kind: referral.Transfer, Box: box, From: "MGL", To: "SRK", Case: c.ID, Stage: stage, Created: w.now,
		Deadline: w.now.AddDate(0, 0, 7), Summary: &referral.Summary{
			Initials: "R.", Reason: "perlu kursi roda", Wanted: "fisioterapi", Given: "nutrisi", Number: "MGL-2026-00001", Basis: domain.ByConsent,
		},
	}
	if box == referral.In {
		h.From, h.To = "SRK", "MGL"
	}
	w.handoffs[h.ID] = h
	w.ok(w.store.Update(w.t.Context(), func(tx domain.Tx) error {
		return tx.Put(table.Handoffs, domain.NodeOwner, string(h.ID), h)
	}))
	return h
}

func (w *world) ok(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) kind(err error, want domain.ErrorKind) {
	w.t.Helper()
	if !errors.Is(err, want) {
		w.t.Errorf("got %v, want %s", err, want)
	}
}

// begin writes a draft as the worker.
func (w *world) begin(in letter.NewLetter) letter.View {
	w.t.Helper()
	v, err := w.Begin(w.t.Context(), worker, in)
	w.ok(err)
	return v
}

// along does an act on a handoff, and returns the letter of it.
func (w *world) along(by domain.Actor, h referral.Handoff, act string, said referral.StepInput) letter.View {
	w.t.Helper()
	w.ok(w.store.Update(w.t.Context(), func(tx domain.Tx) error { return w.Along(tx, by, h, act, said) }))
	page, err := w.List(w.t.Context(), head, letter.Query{Handoff: h.ID, Limit: 1})
	w.ok(err)
	if len(page.Items) == 0 {
		w.t.Fatalf("%s has no letter", act)
	}
	v, err := w.Get(w.t.Context(), head, page.Items[0].ID)
	w.ok(err)
	return v
}

func (w *world) act(by domain.Actor, v letter.View, act letter.Act, words string) letter.View {
	w.t.Helper()
	got, err := w.Act(w.t.Context(), by, v.Letter.ID, v.Letter.Version, act, words)
	if err != nil {
		w.t.Fatalf("%s: %v %v", act, err, domain.FieldErrors(err))
	}
	return got
}

// toSign takes a draft to the table of the head.
func (w *world) toSign(v letter.View) letter.View {
	w.t.Helper()
	if v.Letter.To.Name == "" {
		var err error
		v, err = w.Edit(w.t.Context(), worker, v.Letter.ID, v.Letter.Version, letter.Patch{To: &letter.Addressee{Name: "Dinas Dukcapil Contoh"}})
		w.ok(err)
	}
	v = w.act(worker, v, letter.Submit, "")
	v = w.act(supervisor, v, letter.Check, "")
	return w.act(supervisor, v, letter.Initial, "")
}

func (w *world) signed(v letter.View) letter.View {
	w.t.Helper()
	return w.act(head, w.toSign(v), letter.Sign, "")
}

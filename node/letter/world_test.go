package letter_test

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/letter"
	"serasi/node/room"
)

// handoffs are those that this balai knows.
type handoffs map[casework.HandoffID]referral.Handoff

func (h handoffs) Get(_ context.Context, _ casework.Actor, id casework.HandoffID) (referral.Handoff, error) {
	got, ok := h[id]
	if !ok {
		return got, casework.NotFound.Because("there is no such handoff")
	}
	return got, nil
}

// People of the balai MGL.
var (
	worker     = casework.Actor{User: id(1), Name: "Pekerja Uji", Roles: []casework.Role{casework.Worker}, Unit: "anak", Via: "web"}
	coworker   = casework.Actor{User: id(2), Name: "Rekan Uji", Roles: []casework.Role{casework.Worker}, Unit: "anak", Via: "web"}
	supervisor = casework.Actor{User: id(3), Name: "Koordinator Uji", Roles: []casework.Role{casework.Supervisor}, Unit: "anak", Via: "web"}
	head       = casework.Actor{User: id(4), Name: "Kepala Uji", Roles: []casework.Role{casework.Head}, Via: "web", StepUp: true}
	desk       = casework.Actor{User: id(5), Name: "Loket Uji", Roles: []casework.Role{casework.FrontDesk}, Via: "web"}
	admin      = casework.Actor{User: id(6), Name: "Admin Uji", Roles: []casework.Role{casework.AdminIT}, Via: "web", StepUp: true}
)

func id(n int) casework.UserID { return casework.UserID(fmt.Sprintf("%032x", n)) }

// world is the office of one balai.
type world struct {
	*letter.Service
	t        *testing.T
	store    *caseworktest.Store
	handoffs handoffs
	key      ed25519.PrivateKey
	keys     map[casework.BalaiCode][]ed25519.PublicKey
	keysEnd  time.Time // of all keys, unless it is zero
	now      time.Time
	ids      int
	mu       sync.Mutex // guards ids
	cases    int
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{
		t: t, store: &caseworktest.Store{}, handoffs: handoffs{}, now: time.Date(2026, 11, 22, 3, 0, 0, 0, time.UTC),
		key: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)),
	}
	w.keys = map[casework.BalaiCode][]ed25519.PublicKey{"MGL": {w.key.Public().(ed25519.PublicKey)}}
	w.Service = w.open()
	return w
}

func (w *world) open() *letter.Service {
	w.t.Helper()
	d, err := letter.New(letter.Config{
		Base:     room.Base{Balai: "MGL", Zone: time.FixedZone("WIB", 7*3600), Guard: casework.Guard{Store: w.store, Gate: access.Gate{}, Trail: access.Trail{Clock: w.clock}}, Clock: w.clock, NewID: w.newID},
		Handoffs: w.handoffs,
		Sign:     func(b []byte) []byte { return ed25519.Sign(w.key, b) },
		Keys:     func(c casework.BalaiCode) []ed25519.PublicKey { return w.keys[c] }, Defaults: defaults(),
		KeyValidAt: func(_ casework.BalaiCode, _ ed25519.PublicKey, at time.Time) bool {
			return w.keysEnd.IsZero() || at.Before(w.keysEnd)
		},
		Name: func(c casework.BalaiCode, _ string) string { return "Sentra " + string(c) },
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
func (w *world) newCase(name string, secrecy ...casework.Secrecy) casework.Case {
	w.t.Helper()
	w.cases++
	p := casework.Person{ID: casework.PersonID(w.newID()), Claims: []casework.Claim{
		{Kind: casework.ClaimName, Value: name, Standing: casework.Stated, At: w.now}, {Kind: casework.ClaimSex, Value: "P", Standing: casework.Stated, At: w.now},
		{Kind: casework.ClaimBorn, Value: "2015-08-17", Standing: casework.Documented, Source: "akta", At: w.now},
	}}
	c := casework.Case{
		ID: casework.CaseID(w.newID()), Number: fmt.Sprintf("MGL-2026-%05d", w.cases), Person: p.ID, State: casework.Open, Stage: casework.Implementation,
		Urgency: casework.NotUrgent, Basis: casework.ByConsent, Lead: worker.User, Unit: "anak", Secrecy: secrecy, Opened: w.now, Version: 1,
	}
	w.ok(w.store.Update(w.t.Context(), func(tx casework.Tx) error {
		return errors.Join(tx.Put(table.Cases, string(c.ID), string(c.ID), c), tx.Put(table.Persons, string(c.ID), string(p.ID), p))
	}))
	return c
}

// offered puts a handoff of a case into the fake that the service reads.
func (w *world) offered(c casework.Case, box referral.Box, stage string) referral.Handoff {
	w.t.Helper()
	h := referral.Handoff{
		ID: casework.HandoffID(w.newID()), Kind: referral.Transfer, Box: box, From: "MGL", To: "SRK", Case: c.ID, Stage: stage, Created: w.now,
		Deadline: w.now.AddDate(0, 0, 7), Summary: &referral.Summary{
			Initials: "R.", Reason: "perlu kursi roda", Wanted: "fisioterapi", Given: "nutrisi", Number: "MGL-2026-00001", Basis: casework.ByConsent,
		},
	}
	if box == referral.In {
		h.From, h.To = "SRK", "MGL"
	}
	w.handoffs[h.ID] = h
	w.ok(w.store.Update(w.t.Context(), func(tx casework.Tx) error {
		return tx.Put(table.Handoffs, casework.NodeOwner, string(h.ID), h)
	}))
	return h
}

func (w *world) ok(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) kind(err error, want casework.Kind) {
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
func (w *world) along(by casework.Actor, h referral.Handoff, act string, said referral.Said) letter.View {
	w.t.Helper()
	w.ok(w.store.Update(w.t.Context(), func(tx casework.Tx) error { return w.Along(tx, by, h, act, said) }))
	page, err := w.List(w.t.Context(), head, letter.Query{Handoff: h.ID, Limit: 1})
	w.ok(err)
	if len(page.Items) == 0 {
		w.t.Fatalf("%s has no letter", act)
	}
	v, err := w.Get(w.t.Context(), head, page.Items[0].ID)
	w.ok(err)
	return v
}

func (w *world) act(by casework.Actor, v letter.View, act letter.Act, words string) letter.View {
	w.t.Helper()
	got, err := w.Act(w.t.Context(), by, v.Letter.ID, v.Letter.Version, act, words)
	if err != nil {
		w.t.Fatalf("%s: %v %v", act, err, casework.Faults(err))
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

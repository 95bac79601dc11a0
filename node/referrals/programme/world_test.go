package programme_test

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"iter"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/programme"
	"serasi/node/tests/tasktest"
)

var (
	head = actor("a", domain.Head)
	ani  = actor("b", domain.Worker)
	budi = actor("c", domain.Worker)
)

func actor(digit string, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(strings.Repeat(digit, 32)), Name: digit, Roles: []domain.Role{role}, StepUp: true}
}

const dinsos = "M00001"

type world struct {
	*testing.T
	*programme.Service
	store     *domaintest.Store
	cases     *caseload.Cases
	letters   *letter.Service
	taskIndex *tasklist.Index
	now       time.Time
}

type noIndex struct{ caseload.Index }

func (noIndex) Put(domain.Entry) error                      { return nil }
func (noIndex) Load(iter.Seq[domain.Entry]) error           { return nil }
func (noIndex) Doubles(domain.Person, int) []caseload.Match { return nil }

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, domain.FieldErrors(err)))
	}
	return v
}

func second[T any](_ T, err error) error { return err }

func newWorld(t *testing.T) *world {
	w := &world{T: t, store: &domaintest.Store{}, now: time.Date(2026, 11, 2, 9, 0, 0, 0, time.UTC)}
	ids, clock := 0, func() time.Time { return w.now }
	newID := func() string {
		ids++
		return fmt.Sprintf("%08x%024x", ids, ids)
	}
	trail, key := access.AuditTrail{Clock: clock}, ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	guard := domain.Guard{Store: domaintest.NoScans(w.store, table.Proposals), Authorizer: access.Authorizer{Clock: clock}, Trail: trail}
	w.cases = must(caseload.New(caseload.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: clock}, Trail: trail},
			Clock: clock, NewID: newID, Balai: "SRK", Zone: time.UTC,
		},
		Index: noIndex{}, Blobs: struct{ caseload.Blobs }{},
	}))
	w.letters = must(letter.New(letter.Config{
		Base:     feature.Base{Balai: "SRK", Zone: time.UTC, Guard: guard, Clock: clock, NewID: newID},
		Handoffs: struct{ letter.Handoffs }{},
		Sign:     func(b []byte) []byte { return ed25519.Sign(key, b) },
		Keys:     func(domain.BalaiCode) []ed25519.PublicKey { return nil },
		Name:     func(domain.BalaiCode, string) string { return "Sentra" },
		Defaults: letter.Settings{
			Heads:      []letter.Letterhead{{Lines: []string{"SENTRA"}, Place: "Surakarta"}},
			Numberings: []letter.Numbering{{Register: "surat", Kinds: letter.Kinds(), Pattern: "{urut}/{tahun}"}},
		},
	}))
	w.taskIndex = tasktest.IndexOver(w.cases)
	w.store.KeepHistory()
	conf := programme.Config{
		Base: feature.Base{
			Guard: guard,
			Clock: clock, Zone: time.UTC, NewID: newID, Balai: "SRK",
		},
		Cases:   w.cases,
		Letters: w.letters,
	}
	w.Service = must(programme.New(conf))
	w.put(table.Partners, "", dinsos, partner.Partner{Code: dinsos, Details: partner.Details{Name: "Dinsos", Kind: "dinsos"}})
	for _, a := range []domain.Actor{head, ani, budi} {
		w.put(table.Users, "", string(a.User), domain.User{ID: a.User, Name: a.Name, Roles: a.Roles})
	}
	return w
}

func (w *world) put(t table.Name, owner domain.CaseID, id string, row any) {
	w.is(w.store.Update(w.Context(), func(tx domain.Tx) error { return tx.Put(t, string(owner), id, row) }), nil)
}

func (w *world) is(err, want error) {
	w.Helper()
	if !errors.Is(err, want) {
		w.Fatalf("got %v %v, want %v", err, domain.FieldErrors(err), want)
	}
}

func (w *world) equal(got any, want string) {
	w.Helper()
	if fmt.Sprint(got) != want {
		w.Errorf("got %v, want %s", got, want)
	}
}

func (w *world) open(by domain.Actor, name string, ppks ...string) domain.CaseID {
	c, _, _, err := w.cases.Open(w.Context(), by, domain.Intake{
		Claims:  []domain.IdentityDetail{{Kind: domain.DetailName, Value: name, Standing: domain.Stated}},
		Urgency: domain.NotUrgent,
		Basis:   domain.ByPublicTask,
		PPKS:    ppks,
	})
	return must(c, err).ID
}

func (w *world) agreed(by domain.Actor, id domain.CaseID) domain.CaseID {
	c := domain.Consent{Scope: domain.ForSharing, Recipient: dinsos, Purpose: "PKH", How: "written", GivenBy: "person"}
	must(w.cases.AddConsent(w.Context(), by, id, c))
	return id
}

func (w *world) withdrawConsent(id domain.CaseID) {
	must(w.cases.WithdrawConsent(w.Context(), ani, id, must(w.cases.Consents(w.Context(), ani, id))[0].ID))
}

func (w *world) propose(by domain.Actor, name string, ids ...domain.CaseID) ([]programme.Proposal, error) {
	return w.Propose(w.Context(), by, programme.NewProposal{Programme: name, Partner: dinsos, Cases: ids})
}

func (w *world) sign(p programme.Proposal) programme.Proposal {
	return must(w.Sign(w.Context(), head, p.ID, p.Version, programme.ProposalSigning{}))
}

func (w *world) answer(by domain.Actor, p programme.Proposal, answer string, ids ...domain.CaseID) error {
	return w.Answer(w.Context(), by, p.ID, programme.ProposalAnswer{Cases: ids, Answer: answer})
}

func (w *world) printed(p programme.Proposal) (names []string) {
	for _, person := range must(w.Annex(w.Context(), head, p.ID)).People {
		names = append(names, person.Name)
	}
	return names
}

func (w *world) tasks(by domain.Actor, kind string) int {
	return len(must(w.taskIndex.TaskItems(w.Context(), by, tasklist.TaskQuery{Kind: kind})).Items)
}

func (w *world) file(id domain.CaseID) (b caseload.Bundle) {
	w.is(w.store.View(func(tx domain.Tx) (err error) {
		b, err = w.cases.Export(tx, domaintest.Release(tx, id))
		return err
	}), nil)
	return b
}

// linesOf returns the outcomes of the audit lines about something.
func (w *world) linesOf(what string) (outcomes []string) {
	w.is(w.store.View(func(tx domain.Tx) error {
		lines, err := stored.As[domain.AuditEntry](table.Audit).Rows(tx, domain.NodeOwner)
		for _, l := range lines {
			if l.Case != "" {
				l.Outcome += " in a case"
			}
			if l.What == what {
				outcomes = append(outcomes, l.Outcome)
			}
		}
		return err
	}), nil)
	return outcomes
}

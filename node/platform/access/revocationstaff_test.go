package access_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

// staffedWard is a ward whose "psi" is in the team, and whose "asing" is on duty.
func staffedWard(t *testing.T) *ward {
	w := newWard(t)
	must(w.AddMember(t.Context(), w.supervisor, wardCase, access.NewTeamMember{User: w.psi.User, As: "psikolog"}))
	must(w.SetDuty(t.Context(), w.head, access.Duty{Users: []domain.UserID{w.asing.User}}))
	return w
}

// storedRevocations returns the golden records, with the ids of w.
func (w *ward) storedRevocations() (all []revocation.Effect) {
	unit := fmt.Sprintf("%x", sha256.Sum256([]byte("unit anak")))[:16]
	ids := strings.NewReplacer(
		"CASE", string(wardCase), "BUDI", string(w.budi.User), "PSI", string(w.psi.User), "SUPERVISOR", string(w.supervisor.User), "UNIT", unit)
	for line := range strings.Lines(string(must(os.ReadFile("testdata/revocations-1.2.jsonl")))) {
		var e revocation.Effect
		if err := json.Unmarshal([]byte(ids.Replace(line)), &e); err != nil {
			w.t.Fatal(err)
		}
		all = append(all, e)
	}
	return all
}

func (w *ward) update(change func(domain.Tx) error) {
	w.t.Helper()
	wants(w.t, "a write", w.store.Update(w.t.Context(), change), "")
}

func TestStoredRevocationsOfStaffHoldWhilePendingAndAfterwards(t *testing.T) {
	for i, loses := range []struct {
		login string
		act   domain.Action
	}{
		{"budi", domain.ReadCase}, {"supervisor", domain.ReadCase}, {"kepala", domain.ReadCase},
		{"supervisor", domain.ReadCase}, {"supervisor", domain.ReadCase}, {"supervisor", domain.ReadCase},
		{"asing", domain.Entrust},
		{"psi", domain.ReadCase}, {"psi", domain.ReadCase}, {"psi", domain.ReadCase},
	} {
		w := staffedWard(t)
		e := w.storedRevocations()[i]
		may := func() error { return w.may(w.signIn(loses.login, goodPassword), loses.act) }
		wants(t, e.ID+" before", may(), "")
		w.update(func(tx domain.Tx) error { return access.MarkHeard(tx, e, false) })
		wants(t, e.ID+" while pending", may(), domain.Forbidden)
		w.update(func(tx domain.Tx) error { return revocation.Clear(tx, e) })
		wants(t, e.ID+" when nothing is pending", may(), "")

		// Release 1.1 has only these rules. It must pass over the record, or its health check would report a failure.
		wants(t, e.ID+" under 1.1", w.RepeatRevocation(t.Context(), e, new(hider)), "")
		wants(t, e.ID+" after 1.1 has read it", may(), "")

		if !strings.HasPrefix(e.ID, access.LostAccessTopic) { // package caseload carries those out
			wants(t, e.ID, w.StaffRules().Apply(t.Context(), e), "")
			wants(t, e.ID+" afterwards", may(), domain.Forbidden)
		}
	}
}

func TestARevocationOfRolesKeepsWhatBothStatesAllow(t *testing.T) {
	for _, tt := range []struct{ was, later, want domain.Role }{
		{domain.Supervisor, domain.Worker, domain.Worker},
		{domain.Worker, domain.Supervisor, domain.Worker},
		{domain.Supervisor, domain.FrontDesk, domain.FrontDesk},
		{domain.FrontDesk, domain.Head, domain.FrontDesk},
		{domain.Auditor, domain.Head, ""},
	} {
		h := newHouse(t)
		e := revocation.Subject("roles", string(h.add("budi", tt.was).ID))
		e.Says = fmt.Sprintf(`{"roles":[%q]}`, tt.later)
		wants(t, "the revocation", h.StaffRules().Apply(t.Context(), e), "")
		if got := domain.JoinCodes(h.signIn("budi", goodPassword).Roles); got != string(tt.want) {
			t.Errorf("a %s who became %s is %q after a revert, want %q", tt.was, tt.later, got, tt.want)
		}
	}
}

func TestWhoOpenedAConfidentialCaseGetsNothingFromItsLostLead(t *testing.T) {
	w := newWard(t, domain.SecretHIV)
	w.c.By = w.supervisor.User
	e := revocation.Effect{Table: table.LostAccess, Owner: string(wardCase), ID: "lead " + string(w.budi.User), Says: revocation.Ended}
	w.update(func(tx domain.Tx) error {
		return access.RepeatLostAccess(tx, w.c, e, new(hider), func(c domain.Case) error { w.c = c; return nil })
	})
	wants(t, "the former lead", w.may(w.budi, domain.ReadCase), domain.Forbidden)
	wants(t, "the supervisor who opened it", w.may(w.supervisor, domain.ReadCase), domain.Forbidden)
}

func TestOnlyAPeerThatKnowsTheLostTimeOpensConfidentialFiles(t *testing.T) {
	for name, tt := range map[string]struct {
		copyAge       time.Duration
		hasUnreadable bool
		want          domain.ErrorKind
	}{
		"its copy is from before the restore":    {time.Minute, false, ""},
		"it got its copy from the restored node": {-time.Minute, false, domain.Forbidden},
		"the restore has undone its revocations": {time.Minute, true, domain.Forbidden},
	} {
		w := newWard(t, domain.SecretHIV)
		suspend(w.house, w.clock.now())
		answer := access.PeerAnswer{CopyMade: w.clock.now().Add(-tt.copyAge), HasUnreadable: tt.hasUnreadable}
		w.update(func(tx domain.Tx) error { return access.NotePeerAnswered(tx, answer) })
		wants(t, name, w.may(w.budi, domain.ReadCase), tt.want)
		suspend(w.house, w.clock.now())
		wants(t, name+", and the node is restored again", w.may(w.budi, domain.ReadCase), domain.Forbidden)
	}
}

// The thief of an old disk can write any record.
func FuzzAForgedRevocationOfRolesOpensNoCase(f *testing.F) {
	f.Add(`{"roles":["kepala balai","supervisor"],"unit":""}`)
	f.Add(`{"roles":null}`)
	f.Add(`[`)
	f.Fuzz(func(t *testing.T, says string) {
		w := newWard(t)
		e := revocation.Subject("roles", string(w.asing.User))
		e.Says = says
		_ = w.StaffRules().Apply(t.Context(), e) // a malformed record fails
		by := w.signIn("asing", goodPassword)
		if slices.ContainsFunc(by.Roles, func(r domain.Role) bool { return r != domain.Worker && r != domain.FrontDesk }) {
			t.Errorf("a worker has become %v", by.Roles)
		}
	})
}

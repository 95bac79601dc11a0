package renewal_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
	"serasi/node/office/registers"
	"serasi/node/office/renewal"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

var (
	head       = actor(1, domain.Head)
	supervisor = actor(2, domain.Supervisor)
	nurse      = actor(3, staffing.Nurse)
	everybody  = []domain.Actor{head, supervisor, nurse}
)

func actor(n int, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(fmt.Sprintf("%032d", n)), Name: string(role), Roles: []domain.Role{role}, StepUp: true}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, domain.FieldErrors(err)))
	}
	return value
}

type balai struct {
	*featuretest.Balai
	t     *testing.T
	now   time.Time
	tasks *tasklist.Index

	// What a renewal adds to.
	partner partner.Details
	staff   registers.NewStaff
	letters letter.Settings
}

func newBalai(t *testing.T) *balai {
	b := &balai{t: t, now: time.Date(2027, 3, 1, 5, 0, 0, 0, time.UTC)}
	b.Balai = featuretest.New(t, "SRK", func() time.Time { return b.now })
	b.tasks = tasktest.IndexOver(b.Cases)
	b.Store.KeepHistory()
	for _, a := range everybody {
		b.putAccount(a, false)
	}
	b.wantTask(expiry.Grant) // from now on the index must follow each write
	return b
}

func (b *balai) put(name table.Name, id string, row any) {
	must(0, b.Store.Update(b.t.Context(), func(tx domain.Tx) error { return tx.Put(name, domain.NodeOwner, id, row) }))
}

func (b *balai) putAccount(a domain.Actor, closed bool) {
	b.put(table.Users, string(a.User), map[string]any{"id": a.User, "name": a.Name, "roles": a.Roles, "password": "x", "disabled": closed})
}

func (b *balai) putPartner() {
	b.put(table.Partners, "M00001", partner.Partner{Code: "M00001", Details: b.partner})
}

func (b *balai) grant(to domain.Actor, days int) access.Grant {
	in := access.NewGrant{User: to.User, Group: domain.SecretHIV, Until: b.now.AddDate(0, 0, days), Why: "memberi obat"}
	return must(b.Accounts.Grant(b.t.Context(), head, in))
}

// wantTask checks that each of these has one task of the kind, and nobody else has any.
func (b *balai) wantTask(kind expiry.Kind, whom ...domain.Actor) {
	b.t.Helper()
	for _, a := range everybody {
		want := 0
		if slices.ContainsFunc(whom, func(one domain.Actor) bool { return one.User == a.User }) {
			want = 1
		}
		if got := must(b.tasks.TaskItems(b.t.Context(), a, tasklist.TaskQuery{Kind: string(kind)})); got.Total != want || got.Partial {
			b.t.Errorf("on %s, %s has %+v, want %d tasks", b.Base.Now(), a.Name, got, want)
		}
	}
}

// examples make one thing of each kind that lasts some days. A second call renews it.
var examples = map[expiry.Kind]struct {
	renewer  domain.Actor
	hasStart bool
	make     func(b *balai, days int)
}{
	expiry.Grant: {head, true, func(b *balai, days int) { b.grant(nurse, days) }},
	expiry.ProgramKey: {head, true, func(b *balai, days int) {
		b.putPartner()
		apps := must(partnerapp.New(partnerapp.Config{Base: b.Base, Desk: &partnerintake.PartnerService{}}))
		must(apps.SetTerms(b.t.Context(), head, "M00001", partnerapp.AppTerms{Purpose: "rujukan", Scopes: partnerapp.Scopes[:1]}))
		must(apps.AddToken(b.t.Context(), head, "M00001", partnerapp.NewAppToken{Days: days}))
	}},
	expiry.Token: {nurse, true, func(b *balai, days int) {
		in := access.NewToken{Label: "laptop", Scopes: []access.Scope{access.ScopeRead}, Days: days}
		_, token, err := b.Accounts.CreateToken(b.t.Context(), nurse, in)
		must(token, err)
	}},
	expiry.Agreement: {supervisor, true, func(b *balai, days int) {
		b.partner.Agreements = append(b.partner.Agreements, partner.Memo{From: b.Base.Today(), Until: b.Base.Today().Plus(days)})
		b.putPartner()
	}},
	expiry.Accreditation: {supervisor, false, func(b *balai, days int) {
		b.partner.GradeUntil = b.Base.Today().Plus(days)
		b.putPartner()
	}},
	expiry.Certificate: {supervisor, false, func(b *balai, days int) {
		b.staff.Certificates = append(b.staff.Certificates, registers.Certificate{Name: "STR", Until: b.Base.Today().Plus(days)})
		b.put(table.Staff, "P1", registers.Staff{ID: "P1", NewStaff: b.staff})
	}},
	expiry.Assignment: {supervisor, true, func(b *balai, days int) {
		dormitory := care.Dormitory{ID: care.ID(fmt.Sprintf("%032d", 9)), Name: "Cempaka"}
		b.put(table.Houses, string(dormitory.ID), dormitory)
		in := access.NewAssignments{Staff: []access.Assignee{{User: nurse.User, As: staffing.Nurse}}, Until: b.now.AddDate(0, 0, days)}
		must(b.Accounts.AssignStaff(b.t.Context(), head, dormitory.ID, in))
	}},
	expiry.Delegation: {head, true, func(b *balai, days int) {
		span := letter.Span{From: string(b.Base.Today()), Until: string(b.Base.Today().Plus(days))}
		b.letters.Delegations = append(b.letters.Delegations, letter.Delegation{Span: span, User: supervisor.User})
		b.put(table.Settings, letter.SettingsRow.ID, b.letters)
	}},
}

func TestWhoeverCanRenewGetsOneTask30DaysAhead(t *testing.T) {
	for _, source := range renewal.Sources {
		t.Run(string(source.Kind), func(t *testing.T) {
			example, found := examples[source.Kind]
			if !found || !slices.Contains(tasklist.Kinds(), string(source.Kind)) {
				t.Fatal("it needs an example here, and a row in node/office/tasklist/kinds.go")
			}
			b := newBalai(t)
			example.make(b, 100)
			last := b.Base.Today().Plus(100)
			if list := must(b.tasks.Expiries(t.Context(), example.renewer)); len(list) != 1 || list[0].LastDay != last {
				t.Errorf("the list is %+v", list)
			}
			b.now = last.Plus(-30).In(b.Base.Zone).Add(-time.Second)
			b.wantTask(source.Kind)
			b.now = b.now.Add(time.Second)
			b.wantTask(source.Kind, example.renewer)
			b.tasks.Stale()
			b.wantTask(source.Kind, example.renewer)
			example.make(b, 300)
			b.wantTask(source.Kind)
		})
	}
}

func TestWhatWasMeantToBeShortGivesNoTask(t *testing.T) {
	for kind, example := range examples {
		if example.hasStart {
			b := newBalai(t)
			example.make(b, 31)
			b.now = b.now.AddDate(0, 0, 30)
			b.wantTask(kind)
		}
	}
}

func TestTheListHasOnlyWhatOneCanRenew(t *testing.T) {
	b := newBalai(t)
	for _, example := range examples {
		example.make(b, 100)
	}
	for i, want := range []int{7, 4, 1} {
		if list := must(b.tasks.Expiries(t.Context(), everybody[i])); len(list) != want {
			t.Errorf("%s reads %+v, want %d", everybody[i].Name, list, want)
		}
	}
	b.now = b.now.AddDate(0, 0, 99)
	b.wantTask(expiry.Certificate, supervisor, head)
	b.putAccount(nurse, true)
	b.wantTask(expiry.Grant)
	b.wantTask(expiry.Assignment)
}

func TestARenewalIsRefusedWhole(t *testing.T) {
	b := newBalai(t)
	good, revoked, ofLeaver := b.grant(head, 50).ID, b.grant(supervisor, 50).ID, b.grant(nurse, 50).ID
	must(0, b.Accounts.EndGrant(t.Context(), head, revoked))
	b.putAccount(nurse, true)
	until := b.now.AddDate(1, 0, 0)
	for name, in := range map[string]access.GrantRenewal{
		"unknown":        {Grants: []string{good, "x"}, Until: until},
		"revoked":        {Grants: []string{good, revoked}, Until: until},
		"closed account": {Grants: []string{good, ofLeaver}, Until: until},
		"no end":         {Grants: []string{good}},
		"too long":       {Grants: []string{good}, Until: until.AddDate(0, 0, 2)},
		"both":           {Grants: []string{good}, Until: until, LetEnd: true},
	} {
		if _, err := b.Accounts.RenewGrants(t.Context(), head, in); !errors.Is(err, domain.Invalid) {
			t.Errorf("%s: %v", name, err)
		}
	}
	unproven := head
	unproven.StepUp = false
	for _, by := range []domain.Actor{supervisor, unproven} {
		_, err := b.Accounts.RenewGrants(t.Context(), by, access.GrantRenewal{Grants: []string{good}, Until: until})
		if !errors.Is(err, domain.Forbidden) {
			t.Errorf("%s: %v", by.Name, err)
		}
	}
	b.wantHolding(b.now.AddDate(0, 0, 50), 0)
}

func (b *balai) wantHolding(at time.Time, want int) {
	b.t.Helper()
	holding := slices.DeleteFunc(must(b.Accounts.Grants(b.t.Context(), head)), func(g access.Grant) bool { return !g.Holds(at) })
	if len(holding) != want {
		b.t.Errorf("at %s these hold: %+v, want %d", at, holding, want)
	}
}

func TestARenewalLeavesOneGrantAndCoversNoGap(t *testing.T) {
	b := newBalai(t)
	lapsed, running := b.grant(nurse, 40), b.grant(supervisor, 60)
	b.now = b.now.AddDate(0, 0, 50)
	for _, days := range []int{300, 300, 5} {
		in := access.GrantRenewal{Grants: []string{lapsed.ID, lapsed.ID, running.ID}, Until: b.now.AddDate(0, 0, days)}
		must(b.Accounts.RenewGrants(t.Context(), head, in))
		b.wantHolding(lapsed.Until, 1)
		b.wantHolding(b.now, 2)
		b.wantHolding(b.now.AddDate(0, 0, 299), 2)
	}
}

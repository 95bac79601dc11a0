package access_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// ward is a house with a case of unit anak, led by the worker budi, and people
// who stand to it in all ways.
type ward struct {
	*house
	c                                       domain.Case
	budi, psi, asing, supervisor, head, dpo domain.Actor
}

const wardCase = domain.CaseID("000000000000000000000000000000c1")

func newWard(t *testing.T, groups ...domain.ConfidentialityGroup) *ward {
	t.Helper()
	w := &ward{house: newHouse(t)}
	w.budi, w.psi, w.asing = w.as("budi", domain.Worker), w.as("psi", domain.Worker), w.as("asing", domain.Worker)
	w.supervisor, w.head, w.dpo = w.as("supervisor", domain.Supervisor), w.as("kepala", domain.Head), w.as("dpo", domain.DPO)
	w.c = domain.Case{ID: wardCase, Number: "SRK-2026-00001", Lead: w.budi.User, Unit: "anak", Confidentiality: groups, State: domain.Open}
	err := w.store.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Cases, string(wardCase), string(wardCase), w.c) })
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func (w *ward) as(login string, role domain.Role) domain.Actor {
	w.t.Helper()
	w.add(login, role)
	return w.signIn(login, goodPassword)
}

// may asks the authorizer by the clock of the house.
func (w *ward) may(by domain.Actor, act domain.Action) error {
	return w.store.View(func(tx domain.Tx) error { return access.Authorizer{Clock: w.clock.now}.Check(tx, by, act, &w.c) })
}

func (w *ward) sees(by domain.Actor, class domain.Class, group domain.ConfidentialityGroup) error {
	return w.store.View(func(tx domain.Tx) error {
		return access.Authorizer{Clock: w.clock.now}.MaySee(tx, by, w.c, class, group)
	})
}

// told reports how many notices of a kind somebody has.
func (w *ward) told(by domain.Actor, kind string) (n int) {
	w.t.Helper()
	list, err := w.Notices(w.t.Context(), by)
	if err != nil {
		w.t.Fatal(err)
	}
	for _, one := range list {
		if one.Kind == kind {
			n++
		}
	}
	return n
}

func TestATeamSeesAndAddsAndNoMore(t *testing.T) {
	w := newWard(t)
	ctx := t.Context()
	wants(t, "before", w.may(w.psi, domain.ReadCase), domain.Forbidden)
	_, err := w.AddMember(ctx, w.budi, wardCase, access.NewTeamMember{User: w.psi.User, As: "psikolog"})
	wants(t, "the lead does not choose the team", err, domain.Forbidden)
	until := w.clock.now().Add(24 * time.Hour)
	if _, err := w.AddMember(ctx, w.supervisor, wardCase, access.NewTeamMember{User: w.psi.User, As: "psikolog", Until: until}); err != nil {
		t.Fatal(err)
	}
	for act, kind := range map[domain.Action]domain.ErrorKind{
		domain.ReadCase: "", domain.AddToCase: "", domain.WriteCase: domain.Forbidden, domain.Assign: domain.Forbidden,
		domain.PrepareOffer: domain.Forbidden, domain.Export: domain.Forbidden,
	} {
		wants(t, "a member: "+string(act), w.may(w.psi, act), kind)
	}
	wants(t, "somebody else", w.may(w.asing, domain.ReadCase), domain.Forbidden)
	if w.told(w.psi, access.NoticeTeam) != 1 {
		t.Error("the new member was not told")
	}
	list, err := w.Team(ctx, w.psi, wardCase)
	if err != nil || len(list) != 1 || list[0].As != "psikolog" {
		t.Errorf("%+v, %v", list, err)
	}
	w.clock.pass(24 * time.Hour)
	wants(t, "when it is over", w.may(w.psi, domain.ReadCase), domain.Forbidden)
}

func TestTeamsRefuse(t *testing.T) {
	w := newWard(t)
	for name, tt := range map[string]struct {
		in   access.NewTeamMember
		kind domain.ErrorKind
	}{
		"an admin it":     {access.NewTeamMember{User: w.admin.User, As: "perawat"}, domain.Invalid},
		"nobody":          {access.NewTeamMember{User: "00000000000000000000000000000000", As: "perawat"}, domain.NotFound},
		"no part":         {access.NewTeamMember{User: w.psi.User}, domain.Invalid},
		"until yesterday": {access.NewTeamMember{User: w.psi.User, As: "perawat", Until: w.clock.now().Add(-time.Hour)}, domain.Invalid},
	} {
		_, err := w.AddMember(t.Context(), w.supervisor, wardCase, tt.in)
		wants(t, name, err, tt.kind)
	}
	if _, err := w.AddMember(t.Context(), w.head, wardCase, access.NewTeamMember{User: w.psi.User, As: "perawat"}); err != nil {
		t.Fatal(err)
	}
	if err := w.DropMember(t.Context(), w.head, wardCase, w.psi.User); err != nil {
		t.Fatal(err)
	}
	wants(t, "taken out", w.may(w.psi, domain.ReadCase), domain.Forbidden)
}

// Secrecy groups narrow the team as well, and grants come from the kepala balai
// alone.
func TestGrantsComeFromTheHead(t *testing.T) {
	w := newWard(t, domain.SecretHIV)
	ctx := t.Context()
	// The head needs a grant to choose the team of a secret case, and may give
	// it to themselves: the data protection officer sees that.
	week := w.clock.now().Add(7 * 24 * time.Hour)
	grant := access.NewGrant{User: w.psi.User, Group: domain.SecretHIV, Until: week, Why: "mendampingi pengobatan"}
	for name, by := range map[string]domain.Actor{"admin it": w.admin, "supervisor": w.supervisor, "ppdp": w.dpo, "worker": w.psi} {
		_, err := w.Grant(ctx, by, grant)
		wants(t, "granted by "+name, err, domain.Forbidden)
	}
	stale := w.head
	stale.StepUp = false
	_, err := w.Grant(ctx, stale, grant)
	if !access.NeedsStepUp(err) {
		t.Errorf("without a fresh proof: %v", err)
	}
	g, err := w.Grant(ctx, w.head, grant)
	if err != nil {
		t.Fatal(err)
	}
	self := grant
	self.User = w.head.User
	if _, err := w.Grant(ctx, w.head, self); err != nil {
		t.Fatal(err)
	}
	w.head = w.signIn("kepala", goodPassword)
	if _, err := w.AddMember(ctx, w.head, wardCase, access.NewTeamMember{User: w.psi.User, As: "psikolog"}); err != nil {
		t.Fatal(err)
	}
	wants(t, "an actor from before the grant", w.may(w.psi, domain.ReadCase), domain.Forbidden)
	w.psi = w.signIn("psi", goodPassword)
	wants(t, "with the grant", w.may(w.psi, domain.ReadCase), "")
	if list, err := w.Grants(ctx, w.dpo); err != nil || len(list) != 2 {
		t.Errorf("the officer sees %v, %v", list, err)
	}
	_, err = w.Grants(ctx, w.admin)
	wants(t, "the admin looks", err, domain.Forbidden)
	if err := w.EndGrant(ctx, w.head, g.ID); err != nil {
		t.Fatal(err)
	}
	wants(t, "after it ended", w.may(w.signIn("psi", goodPassword), domain.ReadCase), domain.Forbidden)
	w.clock.pass(8 * 24 * time.Hour)
	wants(t, "the head after the week", w.may(w.signIn("kepala", goodPassword), domain.ReadCase), domain.Forbidden)
	grant.Until, grant.User = w.clock.now().AddDate(2, 0, 0), w.admin.User
	_, err = w.Grant(ctx, w.signIn("kepala", goodPassword), grant)
	wants(t, "for two years", err, domain.Invalid)
	grant.Until = w.clock.now().AddDate(0, 1, 0)
	_, err = w.Grant(ctx, w.signIn("kepala", goodPassword), grant)
	wants(t, "to an admin it", err, domain.Invalid)
}

func TestSectionsAreForThoseWhoNeedThem(t *testing.T) {
	w := newWard(t)
	for who, as := range map[*domain.Actor]string{&w.psi: "psikolog", &w.asing: "pengasuh"} {
		if _, err := w.AddMember(t.Context(), w.supervisor, wardCase, access.NewTeamMember{User: who.User, As: as}); err != nil {
			t.Fatal(err)
		}
	}
	granted := w.psi
	granted.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	for name, tt := range map[string]struct {
		by    domain.Actor
		class domain.Class
		group domain.ConfidentialityGroup
		kind  domain.ErrorKind
	}{
		"a carer, common":                {w.asing, domain.Common, "", ""},
		"a carer, health":                {w.asing, domain.Specific, "", domain.Forbidden},
		"a psychologist, health":         {w.psi, domain.Specific, "", ""},
		"a psychologist, hiv":            {w.psi, domain.Secret, domain.SecretHIV, domain.Forbidden},
		"a psychologist with the grant":  {granted, domain.Secret, domain.SecretHIV, ""},
		"with the grant of another":      {granted, domain.Secret, domain.SecretTPPO, domain.Forbidden},
		"the lead":                       {w.budi, domain.Secret, domain.SecretHIV, ""},
		"the head":                       {w.head, domain.Secret, domain.SecretHIV, domain.Forbidden},
		"the supervisor, health":         {w.supervisor, domain.Specific, "", ""},
		"a part that says nothing of it": {w.asing, "", "", ""},
	} {
		wants(t, name, w.sees(tt.by, tt.class, tt.group), tt.kind)
	}
}

var emergency = access.NewGlass{Reason: "keadaan darurat", Why: "anak demam tinggi malam ini, perlu riwayat obat"}

func TestBreakGlass(t *testing.T) {
	w := newWard(t)
	ctx := t.Context()
	g, err := w.BreakGlass(ctx, w.asing, wardCase, emergency)
	if err != nil {
		t.Fatal(err)
	}
	wants(t, "read", w.may(w.asing, domain.ReadCase), "")
	for _, act := range []domain.Action{domain.WriteCase, domain.AddToCase, domain.Export, domain.PrepareOffer} {
		wants(t, "more than reading: "+string(act), w.may(w.asing, act), domain.Forbidden)
	}
	other := w.c
	other.ID = "000000000000000000000000000000c2"
	err = w.store.View(func(tx domain.Tx) error {
		return access.Authorizer{Clock: w.clock.now}.Check(tx, w.asing, domain.ReadCase, &other)
	})
	wants(t, "another case", err, domain.Forbidden)
	wants(t, "another worker", w.may(w.psi, domain.ReadCase), domain.Forbidden)
	for name, by := range map[string]domain.Actor{"lead": w.budi, "supervisor": w.supervisor, "head": w.head, "officer": w.dpo} {
		if w.told(by, access.NoticeGlass) != 1 {
			t.Errorf("the %s was not told", name)
		}
	}
	if w.told(w.psi, access.NoticeGlass)+w.told(w.admin, access.NoticeGlass) != 0 {
		t.Error("somebody was told whom it does not concern")
	}
	_, err = w.BreakGlass(ctx, w.asing, wardCase, emergency)
	wants(t, "once more meanwhile", err, domain.Conflict)
	w.clock.pass(access.GlassFor)
	wants(t, "after half an hour", w.may(w.asing, domain.ReadCase), domain.Forbidden)

	list, err := w.Emergencies(ctx, w.dpo)
	if err != nil || len(list) != 1 || list[0].ID != g.ID || list[0].Overdue(w.clock.now()) {
		t.Fatalf("%+v, %v", list, err)
	}
	w.clock.pass(access.ReviewFor)
	if !list[0].Overdue(w.clock.now()) {
		t.Error("after three days it is not overdue")
	}
	_, err = w.JudgeEmergency(ctx, w.asing, wardCase, g.ID, access.GlassReview{Verdict: access.Justified, Words: "sudah benar begitu"})
	wants(t, "judged by a worker", err, domain.Forbidden)
	bad := access.GlassReview{Verdict: access.Misused, Words: "tidak ada keadaan darurat"}
	if _, err := w.JudgeEmergency(ctx, w.dpo, wardCase, g.ID, bad); err != nil {
		t.Fatal(err)
	}
	if w.told(w.head, access.NoticeMisused) != 1 {
		t.Error("the head was not told of the misuse")
	}
	_, err = w.JudgeEmergency(ctx, w.supervisor, wardCase, g.ID, bad)
	wants(t, "judged twice", err, domain.Conflict)
	_, err = w.JudgeEmergency(ctx, w.supervisor, wardCase, "x", bad)
	wants(t, "no such emergency", err, domain.NotFound)
}

func TestBreakGlassRefuses(t *testing.T) {
	w := newWard(t)
	ctx := t.Context()
	stale := w.asing
	stale.StepUp = false
	_, err := w.BreakGlass(ctx, stale, wardCase, emergency)
	if !access.NeedsStepUp(err) {
		t.Errorf("without a fresh proof: %v", err)
	}
	for name, tt := range map[string]struct {
		by   domain.Actor
		in   access.NewGlass
		kind domain.ErrorKind
	}{
		"admin it":         {w.admin, emergency, domain.Forbidden},
		"officer":          {w.dpo, emergency, domain.Forbidden},
		"who may anyway":   {w.budi, emergency, domain.Conflict},
		"no reason":        {w.asing, access.NewGlass{Why: emergency.Why}, domain.Invalid},
		"hardly any words": {w.asing, access.NewGlass{Reason: "lainnya", Why: "perlu"}, domain.Invalid},
	} {
		_, err := w.BreakGlass(ctx, tt.by, wardCase, tt.in)
		wants(t, name, err, tt.kind)
	}
	_, err = w.BreakGlass(ctx, w.asing, "000000000000000000000000000000c9", emergency)
	wants(t, "no such case", err, domain.NotFound)
	wants(t, "nothing was opened", w.may(w.asing, domain.ReadCase), domain.Forbidden)

	own := w.as("atasan", domain.Supervisor)
	other := "lansia"
	u, err := w.account("atasan")
	if err != nil {
		t.Fatal(err)
	}
	move := func() error {
		_, err := w.Change(ctx, w.admin, own.User, u.Version, access.UserPatch{Unit: &other})
		return err
	}
	wants(t, "another unit, by one person", move(), domain.Forbidden)
	w.confirm()
	if err := move(); err != nil {
		t.Fatal(err)
	}
	own = w.signIn("atasan", goodPassword)
	g, err := w.BreakGlass(ctx, own, wardCase, emergency)
	if err != nil {
		t.Fatal(err)
	}
	_, err = w.JudgeEmergency(ctx, own, wardCase, g.ID, access.GlassReview{Verdict: access.Justified, Words: "saya sendiri yang membuka"})
	wants(t, "judging oneself", err, domain.Forbidden)
}

func (w *ward) account(login string) (domain.User, error) {
	all, err := w.List(w.admin)
	for _, u := range all {
		if u.Login == login {
			return u, nil
		}
	}
	return domain.User{}, err
}

func TestNoticesArePutAside(t *testing.T) {
	w := newWard(t)
	if _, err := w.BreakGlass(t.Context(), w.asing, wardCase, emergency); err != nil {
		t.Fatal(err)
	}
	list, err := w.Notices(t.Context(), w.budi)
	if err != nil || len(list) != 1 {
		t.Fatalf("%v, %v", list, err)
	}
	for range 2 {
		if err := w.DropNotice(t.Context(), w.budi, list[0].ID); err != nil {
			t.Fatal(err)
		}
	}
	if w.told(w.budi, access.NoticeGlass) != 0 || w.told(w.head, access.NoticeGlass) != 1 {
		t.Error("one's own goes, and only that")
	}
}

// Of a case that nobody leads those are told who may know of it; that its person waits,
// those who can come.
func TestWhoIsToldInPlaceOfTheLead(t *testing.T) {
	for name, row := range map[string]struct { // of two notices about one case
		kind                  string
		groups                []domain.ConfidentialityGroup
		supervisor, head, dpo int
	}{
		"asked after":         {access.NoticeAsked, nil, 1, 1, 1},
		"asked after, secret": {access.NoticeAsked, []domain.ConfidentialityGroup{domain.SecretHIV}, 0, 1, 0},
		"at the counter":      {access.NoticeHere, nil, 2, 2, 0},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWard(t, row.groups...)
			w.c.Lead = ""
			for range 2 { // the same name is typed twice
				err := w.store.Update(t.Context(), func(tx domain.Tx) error {
					return w.TellLead(tx, w.c, access.Notice{Kind: row.kind, Case: wardCase, Number: w.c.Number}, w.asing.User)
				})
				if err != nil {
					t.Fatal(err)
				}
			}
			if s, h, d := w.told(w.supervisor, row.kind), w.told(w.head, row.kind), w.told(w.dpo, row.kind); s != row.supervisor || h != row.head || d != row.dpo {
				t.Errorf("the supervisor has %d notices, the head %d, the ppdp %d", s, h, d)
			}
		})
	}
}

package tasklist_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/referral"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/office/importexport"
	"serasi/node/office/registers"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/tests/tasktest"
	"serasi/replication/ledger"
)

var now = time.Date(2026, 3, 4, 3, 0, 0, 0, time.UTC)

// balai is an index over a store in memory, with one account of each role.
type balai struct {
	dues []care.Due // of each case
	*tasklist.Index
	t     *testing.T
	store *domaintest.Store
	now   time.Time
	lines int

	afterView func() // runs once, when the index's next view has ended
}

// watchedStore is the store as the index gets it.
type watchedStore struct {
	domain.Store
	b *balai
}

func (s watchedStore) View(f func(domain.Tx) error) error {
	err := s.Store.View(f)
	if after := s.b.afterView; after != nil {
		s.b.afterView = nil
		after()
	}
	return err
}

func (b *balai) Record(domain.Tx, domain.AuditEntry) error { b.lines++; return nil }

func newBalai(t *testing.T) *balai {
	b := &balai{t: t, store: &domaintest.Store{}, now: now}
	b.Index = tasklist.New(tasklist.Config{
		Guard: domain.Guard{Store: watchedStore{b.store, b}, Authorizer: access.Authorizer{Clock: func() time.Time { return b.now }}, Trail: b},
		Clock: func() time.Time { return b.now }, Zone: time.UTC, Balai: "SRK",
		Cards: func(_ context.Context, _ domain.Actor, ids []domain.CaseID) ([]domain.Card, error) {
			return cardsOf(ids), nil
		},
		Dues: func(domain.Tx, care.Calendar) func(domain.Case) ([]care.Due, error) {
			return func(domain.Case) ([]care.Due, error) { return slices.Clone(b.dues), nil }
		},
	})
	b.Use(tasktest.Providers(nil)...)
	b.store.KeepHistory()
	for _, r := range staffing.Roles {
		b.put(table.Users, "", string(user(r)), map[string]any{"id": user(r), "roles": []domain.Role{r}, "unit": "anak", "password": "x"})
	}
	return b
}

// user is the account of a role.
func user(r domain.Role) domain.UserID {
	return domain.UserID(strings.ReplaceAll(string(r), " ", "-"))
}

func (b *balai) put(t table.Name, owner, id string, v any) {
	b.t.Helper()
	if err := b.store.Update(b.t.Context(), func(tx domain.Tx) error { return tx.Put(t, owner, id, v) }); err != nil {
		b.t.Fatal(err)
	}
}

// open writes a case with its person, led by the worker.
func (b *balai) open(id string, change ...func(*domain.Case)) {
	c := domain.Case{ID: domain.CaseID(id), Number: "SRK-2026-" + id, Person: "p", State: domain.Open, Stage: domain.Access, Lead: user(domain.Worker), Unit: "anak", Opened: now, Changed: now}
	for _, f := range change {
		f(&c)
	}
	b.put(table.Persons, id, "p", domain.Person{ID: "p", Cases: []domain.CaseID{c.ID}})
	b.put(table.Cases, id, id, c)
}

// asks returns what waits for somebody of a role.
func (b *balai) asks(r domain.Role, grants ...domain.ConfidentialityGroup) []todo.TaskItem {
	b.t.Helper()
	page, err := b.TaskItems(b.t.Context(), domain.Actor{User: user(r), Roles: []domain.Role{r}, Unit: "anak", Grants: grants},
		tasklist.TaskQuery{})
	if err != nil {
		b.t.Fatal(err)
	}
	return page.Items
}

// told returns the roles whose page names something, each with the kind of it.
func (b *balai) told() map[domain.Role][]string {
	out := map[domain.Role][]string{}
	for _, r := range staffing.Roles {
		for _, e := range b.asks(r) {
			out[r] = append(out[r], e.Kind)
		}
	}
	return out
}

// handoff writes a handoff of the case c1, or of nobody here if it comes in.
func (b *balai) handoff(box referral.Box, kind referral.HandoffKind, stage string, residential bool) {
	h := referral.Handoff{ID: "h1", Kind: kind, Box: box, From: "SRK", To: "GWA", Case: "c1", Stage: stage, Residential: residential, Created: now, Deadline: now.Add(time.Hour)}
	if box == referral.In {
		h.From, h.To, h.Case = "GWA", "SRK", ""
	}
	if s, _ := ledger.ParseStage(stage); s.Ended() {
		h.Ended = now.Add(time.Minute)
	}
	b.put(
		table.Correspondence, "h1", "h1", map[string]any{
			"summary": referral.Summary{Initials: "S. A.", Urgency: domain.Within24h, Confidentiality: &[]domain.ConfidentialityGroup{}},
		},
	)
	b.put(table.Handoffs, "", "h1", struct {
		referral.Handoff
		Held string `json:"held"`
	}{h, "h1"})
	if box == referral.Out {
		b.put(table.CaseHandoffs, "c1", "h1", map[string]any{"handoff": "h1", "at": now})
	}
}

// over are the ends of a handoff after which nobody waits for anything: the other balai
// has the person, the service is over, or the sender wanted it so.
var over = []ledger.Stage{ledger.Received, ledger.Closed, ledger.Withdrawn}

// TestNobodyWaitsUnseen walks through every state of everything that has states, and
// looks for somebody whose page names it.
func TestNobodyWaitsUnseen(t *testing.T) {
	states := map[string]func(*balai){}
	for _, m := range ledger.Moves() {
		kind := referral.Transfer
		if m.Kind == ledger.Referral {
			kind = referral.Referral
		}
		for _, residential := range []bool{false, kind == referral.Transfer} {
			if slices.Contains(over, m.To) {
				continue
			}
			states[fmt.Sprintf("%s %s, residential %t", kind, m.To, residential)] = func(b *balai) {
				b.handoff(referral.Out, kind, m.To.String(), residential)
				if !m.To.Ended() && len(b.told()) == 0 { // then it is the turn of the other balai
					*b = *newBalai(b.t)
					b.handoff(referral.In, kind, m.To.String(), residential)
				}
			}
		}
	}
	for _, s := range letter.States() {
		if s == letter.Delivered || s == letter.Dropped {
			continue
		}
		states["letter "+string(s)] = func(b *balai) {
			b.put(table.LetterCards, "", "l1", letter.Filing{ID: "l1", State: s, Case: "c1", Balai: "SRK", By: user(domain.Worker), Changed: now})
		}
	}
	for _, s := range []domain.State{domain.Open, domain.OnOffer, domain.Arriving} {
		for urgency := range map[domain.Urgency]bool{domain.Within24h: true, domain.Within3d: true, domain.NotUrgent: true} {
			states[fmt.Sprintf("case %s, %s, without a worker", s, urgency)] = func(b *balai) {
				b.open("c2", func(c *domain.Case) { c.State, c.Lead, c.Urgency = s, "", urgency })
			}
		}
	}
	for stage := domain.Access; stage <= domain.Termination; stage++ {
		states[fmt.Sprintf("case at stage %d that nobody touches", stage)] = func(b *balai) {
			b.open("c2", func(c *domain.Case) { c.Stage, c.Changed = stage, now.AddDate(0, 0, -15) })
		}
	}
	for _, s := range []domain.State{domain.Open, domain.Closed} {
		states[fmt.Sprintf("case %s of a secret category, from before that made it secret", s)] = func(b *balai) {
			b.open("c2", func(c *domain.Case) { c.State, c.PPKS = s, []string{"16"} })
		}
	}
	states["plan"] = func(b *balai) {
		b.put(table.Plans, "c1", "x", care.Record[care.Plan]{ID: "x", Balai: "SRK", Written: now, Data: care.Plan{Number: 1, WithPerson: true, Goals: []care.Goal{{}}}})
	}
	for _, s := range []string{referral.PreparedDraft, referral.PreparedWaiting, referral.PreparedReturned} {
		states["prepared "+s] = func(b *balai) {
			b.put(table.Prepared, "c1", "x",
				referral.Draft{ID: "x", State: s, Case: "c1", By: user(domain.Worker), What: referral.NewDraft{Offer: &referral.NewOffer{}}})
		}
	}
	states["letter to a partner that the head signs"] = func(b *balai) {
		b.put(table.Prepared, "c1", "x", referral.Draft{
			ID: "x", State: referral.PreparedWaiting, Case: "c1", To: "M00001", Partner: "RSUD", By: user(domain.Worker), What: referral.NewDraft{Outside: &referral.NewPartnerReferral{}, Case: "c1"},
		})
		if list := b.asks(domain.Head); len(list) != 1 || list[0].Words != "RSUD" || list[0].Balai != "" {
			b.t.Errorf("the head reads %+v", list)
		}
	}
	for _, s := range []string{referral.OutsideSent, referral.OutsideAnswered} {
		states["partner "+s] = func(b *balai) {
			b.put(table.Outsides, "c1", "x", referral.PartnerReferral{ID: "x", State: s, Case: "c1", By: user(domain.Worker), Due: "2026-03-03"})
		}
	}
	states["a stop that only people can carry out"] = func(b *balai) {
		b.put(table.Outsides, "c1", "x", referral.PartnerReferral{ID: "x", State: referral.OutsideSent, Case: "c1", Due: "2099-03-03"})
		b.put(table.Limits, "c1", "c1", struct{}{})
		b.put(table.Handoffs, "", "h", referral.Handoff{ID: "h", Box: referral.Out, Case: "c1", Stage: "departed", Stopped: now})
		if list := b.asks(domain.Head); len(list) != 2 || list[0].Kind != todo.ToStop || list[1].Kind != todo.ToStop {
			b.t.Errorf("the head reads %+v", list)
		}
	}
	for _, s := range []string{importexport.ImportMapping, importexport.ImportChecked} {
		states["import "+s] = func(b *balai) {
			b.put(table.Imports, "", "x", importexport.Upload{ID: "x", State: s, By: user(domain.Supervisor)})
		}
	}
	maps.Copy(states, map[string]func(*balai){
		"question of another balai": func(b *balai) { b.put(table.HeardInquiries, "", "x", directory.HeardInquiry{ID: "x", From: "GWA"}) },
		"answer to a question": func(b *balai) {
			b.put(table.InquiryIndex, "", "x", map[string]any{"case": "c1", "by": user(domain.Worker), "unread": []string{"GWA"}})
		},
		"complaint":       func(b *balai) { b.put(table.Complaints, "", "x", registers.Complaint{ID: "x"}) },
		"privacy request": func(b *balai) { b.put(table.Requests, "c1", "x", privacy.SubjectRequest{ID: "x"}) },
		"emergency": func(b *balai) {
			b.put(table.BreakGlass, "c1", "x", access.Glass{ID: "x", User: user(domain.Worker)})
		},
		"erasure": func(b *balai) {
			b.put(table.Erasures, "", "x", privacy.Erasure{ID: "x", AskedBy: user(domain.DPO)})
		},
		"breach": func(b *balai) { b.put(table.Incidents, "", "x", privacy.Breach{ID: "x"}) },
		"second person": func(b *balai) {
			b.put(table.Seconds, "", "x", access.TwoPersonRequest{ID: "x", AskedBy: user(domain.AdminIT), Asked: now})
		},
		"confirmed": func(b *balai) {
			b.put(table.Seconds, "", "x", access.TwoPersonRequest{ID: "x", AskedBy: user(domain.AdminIT), Asked: now, Confirmed: now})
		},
		"notice": func(b *balai) { b.put(table.Notices, "", "x", access.Notice{ID: "x", To: user(domain.Auditor)}) },
		"draft": func(b *balai) {
			b.put(table.Drafts, "c1", string(user(domain.Worker))+" catatan", caseload.Draft{Form: "catatan", Case: "c1", By: user(domain.Worker), At: now})
		},
	})
	for name, arrange := range states {
		t.Run(name, func(t *testing.T) {
			b := newBalai(t)
			b.open("c1")
			if told := b.told(); len(told) != 0 {
				t.Fatalf("something waits before there is anything: %v", told)
			}
			if arrange(b); len(b.told()) == 0 {
				t.Error("it waits, and no page of anybody names it")
			}
		})
	}
}

// TestWhoLooksAfterIt follows one case: refused elsewhere, offered again, its worker gone.
func TestWhoLooksAfterIt(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	want := func(when string, want map[domain.Role][]string) {
		t.Helper()
		if got := b.told(); !maps.EqualFunc(got, want, func(a, b []string) bool { slices.Sort(a); slices.Sort(b); return slices.Equal(a, b) }) {
			t.Errorf("%s: %v, want %v", when, got, want)
		}
	}
	b.handoff(referral.Out, referral.Transfer, "declined", false)
	declined := []string{"ended declined"}
	want("declined", map[domain.Role][]string{domain.Worker: declined, domain.Supervisor: declined, domain.Head: declined})

	b.put(table.Prepared, "c1", "x", referral.Draft{
		ID: "x", State: referral.PreparedWaiting, Case: "c1", By: user(domain.Worker), Changed: now.Add(time.Hour),
		What: referral.NewDraft{Offer: &referral.NewOffer{}},
	})
	want("the next offer is prepared", map[domain.Role][]string{domain.Head: {"sign"}})
	worker := domain.Actor{User: user(domain.Worker), Roles: []domain.Role{domain.Worker}, Unit: "anak"}
	if page, err := b.TaskItems(t.Context(), worker, tasklist.TaskQuery{Case: "c1"}); err != nil || len(page.Items) != 1 ||
		!slices.Equal(page.Items[0].Roles, []domain.Role{domain.Head}) {
		t.Errorf("the case says that %+v wait, %v", page.Items, err)
	}
	if _, err := b.TaskItems(t.Context(), domain.Actor{User: "u", Roles: worker.Roles},
		tasklist.TaskQuery{Case: "c1"}); !errors.Is(err, domain.Forbidden) {
		t.Errorf("somebody else asks what waits in the case: %v", err)
	}
	b.put(table.Prepared, "c1", "x", referral.Draft{ID: "x", State: referral.PreparedDropped, Case: "c1"})

	b.put(table.Users, "", string(user(domain.Worker)), map[string]any{"id": user(domain.Worker), "roles": []domain.Role{domain.Worker}, "disabled": true, "left": now})
	left := []string{"ended declined", "worker left"}
	want("the worker has left", map[domain.Role][]string{domain.Supervisor: left, domain.Head: left})

	b.open("c1", func(c *domain.Case) { c.Confidentiality, c.Lead = []domain.ConfidentialityGroup{domain.SecretHIV}, "" })
	for _, e := range b.asks(domain.Head) {
		if e.Kind == "no worker" {
			continue // see TestWhoIsOnDuty
		}
		if !e.Secret || e.Number != "" || e.Name != "" || e.Case != "" || e.Path != "/izin" {
			t.Errorf("the head reads of a secret case: %+v", e)
		}
	}
	if list := b.asks(domain.Head, domain.SecretHIV); len(list) != 2 || list[0].Secret || list[0].Number == "" {
		t.Errorf("with a grant: %+v", list)
	}
	if list := b.asks(domain.Supervisor); len(list) != 0 {
		t.Errorf("the supervisor has no grant and is told %+v", list)
	}
}

// Whoever has to do something reads that once: a notice about it is for the others. On the last day
// nobody relies on one officer.
func TestOneLineForOneThing(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	b.put(table.Requests, "c1", "x", privacy.SubjectRequest{ID: "x", At: now, Due: now.Add(privacy.SubjectTime)})
	for _, r := range []domain.Role{domain.Worker, domain.Supervisor, domain.Head, domain.DPO} {
		b.put(table.Notices, "", "n "+string(r), access.Notice{ID: "n " + string(r), Kind: access.NoticeRequest, Case: "c1", About: "x", To: user(r)})
	}
	want := map[domain.Role][]string{domain.Worker: {tasklist.ToKnow + access.NoticeRequest}, domain.DPO: {tasklist.ToAnswerAsked}}
	if got := b.told(); !maps.EqualFunc(got, want, slices.Equal[[]string]) {
		t.Errorf("they read %v, want %v", got, want)
	}
	b.now = now.Add(privacy.SubjectTime - time.Hour)
	for _, r := range []domain.Role{domain.Supervisor, domain.Head, domain.DPO} {
		if list := b.asks(r); len(list) != 1 || list[0].Kind != tasklist.ToAnswerAsked {
			t.Errorf("on the last day %s reads %v", r, list)
		}
	}
}

// What somebody typed stays theirs when the case is another's: they are led to the words,
// and told nothing of the case.
func TestADraftWaitsForItsWriter(t *testing.T) {
	b := newBalai(t)
	b.open("c1", func(c *domain.Case) {
		c.Lead, c.Confidentiality = "somebody", []domain.ConfidentialityGroup{domain.SecretHIV}
	})
	row := string(user(domain.Worker)) + " catatan"
	b.put(table.Drafts, "c1", row, caseload.Draft{Form: "catatan", Case: "c1", By: user(domain.Worker), At: now})
	list := b.asks(domain.Worker)
	const page = "/draf?kasus=c1&nama=catatan"
	if want := []todo.TaskItem{{Kind: tasklist.HalfTyped, Path: page, Form: page, Key: list[0].Key, Since: now}}; !reflect.DeepEqual(list,
		want) {
		t.Errorf("the writer reads %+v", list)
	}
	if rows, err := b.Drafts(t.Context(), user(domain.Worker)); err != nil || len(rows) != 1 || rows[0] != [2]string{"c1", row} {
		t.Errorf("the drafts of the writer are %v, %v", rows, err)
	}
	if rows, err := b.Drafts(t.Context(), user(domain.Supervisor)); err != nil || len(rows) != 0 {
		t.Errorf("somebody else has %v, %v", rows, err)
	}
}

// Whoever was handed over to live here waits for a bed, where beds are kept at all.
func TestWhoComesToLiveHereNeedsABed(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	b.put(table.Handoffs, "", "h1", referral.Handoff{
		ID: "h1", Kind: referral.Transfer, Box: referral.In, From: "GWA", To: "SRK", Case: "c1", Stage: "received", Residential: true, Created: now, Ended: now,
	})
	b.put(table.CaseHandoffs, "c1", "h1", map[string]any{"handoff": "h1", "at": now})
	if got := b.told(); len(got) != 0 {
		t.Errorf("without a house here: %v", got)
	}
	b.put(table.Houses, "", "1", struct{}{})
	if got := b.told(); len(got) != 1 || !slices.Equal(got[domain.Worker], []string{tasklist.NoBed}) {
		t.Errorf("with one: %v", got)
	}
	b.put(table.Stays, "c1", "s1", care.Record[care.Stay]{ID: "s1", Case: "c1", Balai: "SRK", Written: now.Add(time.Hour)})
	if got := b.told(); len(got) != 0 {
		t.Errorf("with a bed: %v", got)
	}
}

// TestUrgentFirst turns the pages of a long day: the urgent stands on top, and nothing
// is missing or seen twice.
func TestUrgentFirst(t *testing.T) {
	b := newBalai(t)
	for i := range 60 {
		b.open(fmt.Sprintf("%05d", i), func(c *domain.Case) {
			c.Lead, c.Opened = "", now.Add(-time.Duration(i)*time.Hour)
			if i == 7 {
				c.Urgency = domain.Within24h
			}
		})
	}
	head := domain.Actor{User: user(domain.Head), Roles: []domain.Role{domain.Head}}
	seen, q := map[domain.CaseID]bool{}, tasklist.TaskQuery{Limit: 25}
	for page := 0; page == 0 || q.Cursor != ""; page++ {
		got, err := b.TaskItems(t.Context(), head, q)
		if err != nil || got.More != max(0, 60-len(seen)-25) {
			t.Fatalf("page %d: %d more, %v", page, got.More, err)
		}
		for i, e := range got.Items {
			if seen[e.Case] || (page == 0 && i == 0) != (e.Urgency == domain.Within24h) {
				t.Errorf("page %d, %d: %+v", page, i, e)
			}
			seen[e.Case] = true
		}
		q.Cursor = got.Next
	}
	if len(seen) != 60 {
		t.Errorf("%d of 60 were shown", len(seen))
	}
	if b.lines != 3 {
		t.Errorf("%d lines in the trail for 3 pages", b.lines)
	}
	if _, err := b.TaskItems(context.Background(), head, tasklist.TaskQuery{Cursor: "x"}); err == nil {
		t.Error("any cursor is taken")
	}
}

package feature_test

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"time"

	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/programme"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

var (
	ctx = context.Background()

	head       = actor("a", domain.Head)
	supervisor = actor("b", domain.Supervisor)
	ani        = actor("c", domain.Worker)
	budi       = actor("d", domain.Worker)
	therapist  = actor("e", staffing.Therapist)
	admin      = actor("f", domain.AdminIT)
	staff      = []domain.Actor{head, supervisor, ani, budi, therapist, admin}
)

func actor(digit string, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(strings.Repeat(digit, 32)), Name: string(role), Roles: []domain.Role{role}, Unit: "satu", StepUp: true}
}

const dinsos = "M00001"

type failer interface {
	Helper()
	Errorf(format string, args ...any)
	Fatalf(format string, args ...any)
}

// A balai has the real features that answer facts about people, over a store in memory.
type balai struct {
	failer
	now       time.Time
	base      feature.Base
	store     *domaintest.Store
	accounts  *access.Accounts
	cases     *caseload.Cases
	care      *caseload.Care
	courier   *peerqueue.Courier
	workshop  *workshop.Service
	proposals *programme.Service
	reports   *report.Service
	taskIndex *tasklist.Index
	beds      []care.Bed
	course    care.ID
	wire      string // all that was told to other balai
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

func errorOf[T any](_ T, err error) error { return err }

// newBalai begins on Monday, 2 March 2026, with four beds and a course that runs.
func newBalai(t failer) *balai {
	b := &balai{failer: t, now: time.Date(2026, 3, 2, 2, 0, 0, 0, time.UTC), store: &domaintest.Store{}}
	clock := func() time.Time { return b.now }
	b.base = featuretest.Base("SRK", b.store, clock)
	b.base.Facts = new(feature.Facts)
	b.accounts = must(access.New(access.Config{Store: b.store, Clock: clock, Facts: b.base.Facts}))
	b.cases = must(caseload.New(caseload.Config{Base: b.base, Index: noIndex{}, Blobs: struct{ caseload.Blobs }{}}))
	b.care, b.taskIndex = b.cases.Care(), tasktest.IndexOver(b.cases)
	b.courier = must(peerqueue.New(peerqueue.Config{
		Self: "SRK", Store: b.store, NewID: b.base.NewID, Clock: clock,
		Members:      func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "MGL"} },
		Incarnations: func() map[domain.BalaiCode]string { return map[domain.BalaiCode]string{"SRK": "1", "MGL": "1"} },
		Send: func(_ context.Context, _ domain.BalaiCode, text []byte) error {
			b.wire += string(text)
			return nil
		},
	}))
	b.workshop = must(workshop.New(workshop.Config{Base: b.base, Cases: b.cases, Courier: b.courier}))
	b.proposals = must(programme.New(programme.Config{Base: b.base, Cases: b.cases, Letters: newLetters(b.base)}))
	b.reports = must(report.New(report.Config{
		Base: b.base, Calendar: caseload.CalendarOf, Spread: func(io.Writer, string, []report.Worksheet) error { return nil },
	}))
	b.is(nil, b.base.Facts.Reach(b.cases, b.workshop, b.proposals, b.reports))
	b.store.KeepHistory()
	for i, a := range staff {
		b.put(table.Users, "", string(a.User), map[string]any{
			"id": a.User, "login": fmt.Sprint("staf", i), "name": a.Name, "roles": a.Roles, "unit": a.Unit, "password": "set", "version": 1,
		})
	}
	b.put(table.Partners, "", dinsos, partner.Partner{Code: dinsos, Details: partner.Details{Name: "Dinsos", Kind: "dinsos"}})
	b.beds = must(
		b.care.PutDormitory(ctx, head, 0, care.Dormitory{Name: "Melati", Beds: []care.Bed{{Name: "1"}, {Name: "2"}, {Name: "3"}, {Name: "4"}}}),
	).Beds
	b.course = b.addCourse(-30, 300)
	return b
}

func newLetters(base feature.Base) *letter.Service {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	return must(letter.New(letter.Config{
		Base:     base,
		Handoffs: struct{ letter.Handoffs }{},
		Sign:     func(b []byte) []byte { return ed25519.Sign(key, b) },
		Keys:     func(domain.BalaiCode) []ed25519.PublicKey { return nil },
		Name:     func(domain.BalaiCode, string) string { return "Sentra" },
		Defaults: letter.Settings{
			Heads:      []letter.Letterhead{{Lines: []string{"SENTRA"}, Place: "Surakarta"}},
			Numberings: []letter.Numbering{{Register: "surat", Kinds: letter.Kinds(), Pattern: "{urut}/{tahun}"}},
		},
	}))
}

func (b *balai) is(want, got error) {
	b.Helper()
	if !errors.Is(got, want) {
		b.Fatalf("got %v %v, want %v", got, domain.FieldErrors(got), want)
	}
}

// want compares values as they are printed, with a blank between them.
func (b *balai) want(text string, got ...any) {
	b.Helper()
	if printed := strings.TrimSpace(fmt.Sprintln(got...)); printed != text {
		b.Errorf("got  %s\nwant %s", printed, text)
	}
}

func (b *balai) pass(days int)           { b.now = b.now.AddDate(0, 0, days).Add(time.Second) }
func (b *balai) day(from int) domain.Day { return b.base.Today().Plus(from) }

func (b *balai) put(t table.Name, owner domain.CaseID, id string, row any) {
	b.is(nil, b.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(t, string(owner), id, row) }))
}

func rows[T any](b *balai, t table.Name, id domain.CaseID) (list []T) {
	b.is(nil, b.store.View(func(tx domain.Tx) (err error) {
		list, err = stored.As[T](t).Rows(tx, id)
		return err
	}))
	return list
}

func (b *balai) get(id domain.CaseID) domain.Case {
	return rows[domain.Case](b, table.Cases, id)[0]
}

// lead is who works with a case: its lead, or the supervisor in their place.
func (b *balai) lead(id domain.CaseID) domain.Actor {
	c := b.get(id)
	for _, a := range b.present() {
		if a.User == c.Lead {
			return a
		}
	}
	return supervisor
}

// present are the staff whose accounts are not closed.
func (b *balai) present() (list []domain.Actor) {
	for i, u := range rows[domain.User](b, table.Users, "") {
		if !u.Disabled {
			list = append(list, staff[i])
		}
	}
	return list
}

func intake(name, born string) domain.Intake {
	return domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Claims: []domain.IdentityDetail{
		{Kind: domain.DetailName, Value: name}, {Kind: domain.DetailBorn, Value: born},
	}}
}

func (b *balai) open(by domain.Actor, name, born string, more ...func(*domain.Intake)) domain.CaseID {
	in := intake(name, born)
	for _, f := range more {
		f(&in)
	}
	c, _, _, err := b.cases.Open(ctx, by, in)
	return must(c, err).ID
}

func again(of domain.CaseID) func(*domain.Intake) {
	return func(in *domain.Intake) { in.Again = of }
}

func secret(in *domain.Intake) { in.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} }

// serve makes the person of a case a beneficiary, who counts in the month.
func (b *balai) serve(id domain.CaseID, day domain.Day) (err error) {
	for stage := b.get(id).Stage + 1; stage <= domain.Assessment && err == nil; stage++ {
		_, err = b.cases.MoveStage(ctx, b.lead(id), id, b.get(id).Version, stage, "tidak dapat dimintai", day)
	}
	return err
}

func (b *balai) close(id domain.CaseID, reason string, day domain.Day) error {
	d := care.Discharge{Reason: reason, Outcome: "tercapai", Destination: "rumah", After: "kunjungan", Day: day}
	return errorOf(b.care.Discharge(ctx, b.lead(id), id, b.get(id).Version, d))
}

func (b *balai) die(id domain.CaseID, day domain.Day) error {
	return errorOf(b.cases.RecordDeath(ctx, b.lead(id), id, caseload.DeathReport{Day: day}))
}

func (b *balai) judge(id, other domain.CaseID, v domain.Verdict) error {
	return errorOf(b.cases.Judge(ctx, b.lead(id), id, other, domain.Judgement{Verdict: v}))
}

func (b *balai) relate(id, other domain.CaseID, kind string) error {
	return b.cases.Relate(ctx, supervisor, id, caseload.Relation{Other: other, Kind: kind})
}

func (b *balai) admit(id domain.CaseID, bed int, from domain.Day) error {
	return errorOf(b.care.Admit(ctx, b.lead(id), id, care.Admission{Bed: b.beds[bed].ID, From: from}))
}

func (b *balai) stays(id domain.CaseID) []care.Record[care.Stay] {
	return rows[care.Record[care.Stay]](b, table.Stays, id)
}

func (b *balai) leave(id domain.CaseID, day domain.Day, why string) error {
	now, _ := care.CurrentStay(b.stays(id), "SRK")
	return errorOf(b.care.Leave(ctx, b.lead(id), id, now.Version, day, why))
}

func (b *balai) hasBed(id domain.CaseID) bool {
	_, has := care.CurrentStay(b.stays(id), "SRK")
	return has
}

func (b *balai) addTask(id domain.CaseID, what string) error {
	return errorOf(b.care.AddTask(ctx, b.lead(id), id, care.Task{What: what, Due: b.day(0)}))
}

// askDevice asks for a leg, which is to be fitted tomorrow or is ordered at another balai.
func (b *balai) askDevice(id domain.CaseID, at domain.BalaiCode) error {
	d, err := b.workshop.Ask(ctx, b.lead(id), id, workshop.DeviceRequest{Device: "kaki_palsu", To: at})
	if err != nil || at != "" {
		return err
	}
	return errorOf(b.workshop.Change(ctx, b.lead(id), d.ID, d.Version, workshop.DeviceChange{Appointment: new(b.day(1))}))
}

func (b *balai) addCourse(from, until int) care.ID {
	in := workshop.CourseDetails{Name: "Menjahit", Trade: "menjahit", From: b.day(from), Until: b.day(until), Places: 20}
	return must(b.workshop.AddCourse(ctx, supervisor, in)).ID
}

func (b *balai) enrol(id domain.CaseID) error {
	return errorOf(b.workshop.SetParticipant(ctx, b.lead(id), id, b.course, workshop.Participation{}))
}

func (b *balai) placesTaken() int { return must(b.workshop.Course(ctx, supervisor, b.course)).Taken }

func (b *balai) propose(name string, ids ...domain.CaseID) ([]programme.Proposal, error) {
	in := programme.NewProposal{Programme: name, Partner: dinsos, Cases: ids, Basis: domain.ByPublicTask, BasisWhy: "tugas balai"}
	return b.proposals.Propose(ctx, b.lead(ids[0]), in)
}

func (b *balai) sign(p programme.Proposal) {
	must(b.proposals.Sign(ctx, head, p.ID, p.Version, programme.ProposalSigning{}))
}

func (b *balai) annex(p programme.Proposal) (names []string) {
	for _, person := range must(b.proposals.Annex(ctx, head, p.ID)).People {
		names = append(names, person.Name)
	}
	return names
}

// handOver does to a case what an offer and its receipt at MGL do.
func (b *balai) handOver(id domain.CaseID) error {
	h := domain.HandoffID(b.base.NewID())
	err := b.base.WriteCase(ctx, head, domain.Offer, "offer", id, func(r *domain.GuardedTx, c domain.Case) error {
		p, err := domain.PersonOf(r, c)
		if err == nil {
			_, err = b.cases.Freeze(r, head.User, id, caseload.VersionStamp{Case: c.Revision, Person: p.Version}, h, "MGL")
		}
		return err
	})
	if err != nil {
		return err
	}
	return b.store.Update(ctx, func(tx domain.Tx) error {
		return errorOf(b.cases.HandOver(tx, caseload.Stub{Case: id, Handoff: h, To: "MGL", Epoch: 2, At: b.now}))
	})
}

func (b *balai) tasks(by domain.Actor) []todo.TaskItem {
	return must(b.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{})).Items
}

// asked returns what anybody is asked about a case, but for its stage.
func (b *balai) asked(id domain.CaseID) (list []string) {
	for _, e := range must(b.taskIndex.TaskItems(ctx, b.lead(id), tasklist.TaskQuery{Case: id})).Items {
		if e.Kind == tasklist.IsDue {
			list = append(list, e.Words)
		} else if e.Stage == 0 {
			list = append(list, e.Kind)
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

func (b *balai) month() report.Report {
	return must(b.reports.Get(ctx, head, report.MonthOf(b.base.Now()), false))
}

func (b *balai) figure(code string) int { return int(b.month().Figure(code).Value) }

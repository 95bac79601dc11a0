package room_test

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

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/courier"
	"serasi/node/letter"
	"serasi/node/partner"
	"serasi/node/programme"
	"serasi/node/report"
	"serasi/node/room"
	"serasi/node/room/roomtest"
	"serasi/node/waits"
	"serasi/node/workshop"
)

var (
	ctx = context.Background()

	head       = actor("a", casework.Head)
	supervisor = actor("b", casework.Supervisor)
	ani        = actor("c", casework.Worker)
	budi       = actor("d", casework.Worker)
	therapist  = actor("e", access.Therapist)
	admin      = actor("f", casework.AdminIT)
	staff      = []casework.Actor{head, supervisor, ani, budi, therapist, admin}
)

func actor(digit string, role casework.Role) casework.Actor {
	return casework.Actor{User: casework.UserID(strings.Repeat(digit, 32)), Name: string(role), Roles: []casework.Role{role}, Unit: "satu", StepUp: true}
}

const dinsos = "M00001"

type failer interface {
	Helper()
	Errorf(format string, args ...any)
	Fatalf(format string, args ...any)
}

// A balai has the real rooms that answer facts about people, over a store in memory.
type balai struct {
	failer
	now       time.Time
	base      room.Base
	store     *caseworktest.Store
	accounts  *access.Accounts
	cases     *caseload.Cases
	care      *caseload.Care
	courier   *courier.Courier
	workshop  *workshop.Service
	proposals *programme.Service
	reports   *report.Service
	waits     *waits.Index
	beds      []care.Bed
	course    care.ID
	wire      string // all that was told to other balai
}

type noIndex struct{ caseload.Index }

func (noIndex) Put(casework.Entry) error                      { return nil }
func (noIndex) Load(iter.Seq[casework.Entry]) error           { return nil }
func (noIndex) Doubles(casework.Person, int) []caseload.Match { return nil }

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, casework.Faults(err)))
	}
	return v
}

func errorOf[T any](_ T, err error) error { return err }

// newBalai begins on Monday, 2 March 2026, with four beds and a course that runs.
func newBalai(t failer) *balai {
	b := &balai{failer: t, now: time.Date(2026, 3, 2, 2, 0, 0, 0, time.UTC), store: &caseworktest.Store{}}
	clock := func() time.Time { return b.now }
	b.base = roomtest.Base("SRK", b.store, clock)
	b.base.Facts = new(room.Facts)
	b.accounts = must(access.New(access.Config{Store: b.store, Clock: clock, Facts: b.base.Facts}))
	b.cases = must(caseload.New(caseload.Config{Base: b.base, Index: noIndex{}, Blobs: struct{ caseload.Blobs }{}}))
	b.care, b.waits = b.cases.Care(), waits.Over(b.cases)
	b.courier = must(courier.New(courier.Config{
		Self: "SRK", Store: b.store, NewID: b.base.NewID, Clock: clock,
		Members:      func() []casework.BalaiCode { return []casework.BalaiCode{"SRK", "MGL"} },
		Incarnations: func() map[casework.BalaiCode]string { return map[casework.BalaiCode]string{"SRK": "1", "MGL": "1"} },
		Tell: func(_ context.Context, _ casework.BalaiCode, text []byte) error {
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
	b.store.Wrote = func(t table.Name, owner, id string) {
		b.workshop.Wrote(t, owner, id)
		b.waits.Wrote(t, owner, id)
	}
	for i, a := range staff {
		b.put(table.Users, "", string(a.User), map[string]any{
			"id": a.User, "login": fmt.Sprint("staf", i), "name": a.Name, "roles": a.Roles, "unit": a.Unit, "password": "set", "version": 1,
		})
	}
	b.put(table.Partners, "", dinsos, partner.Partner{Code: dinsos, Details: partner.Details{Name: "Dinsos", Kind: "dinsos"}})
	b.beds = must(b.care.PutHouse(ctx, head, 0, care.House{Name: "Melati", Beds: []care.Bed{{Name: "1"}, {Name: "2"}, {Name: "3"}, {Name: "4"}}})).Beds
	b.course = b.addCourse(-30, 300)
	return b
}

func newLetters(base room.Base) *letter.Service {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	return must(letter.New(letter.Config{
		Base:     base,
		Handoffs: struct{ letter.Handoffs }{},
		Sign:     func(b []byte) []byte { return ed25519.Sign(key, b) },
		Keys:     func(casework.BalaiCode) []ed25519.PublicKey { return nil },
		Name:     func(casework.BalaiCode, string) string { return "Sentra" },
		Defaults: letter.Settings{
			Heads:      []letter.Letterhead{{Lines: []string{"SENTRA"}, Place: "Surakarta"}},
			Numberings: []letter.Numbering{{Register: "surat", Kinds: letter.Kinds(), Pattern: "{urut}/{tahun}"}},
		},
	}))
}

func (b *balai) is(want, got error) {
	b.Helper()
	if !errors.Is(got, want) {
		b.Fatalf("got %v %v, want %v", got, casework.Faults(got), want)
	}
}

// want compares values as they are printed, with a blank between them.
func (b *balai) want(text string, got ...any) {
	b.Helper()
	if printed := strings.TrimSpace(fmt.Sprintln(got...)); printed != text {
		b.Errorf("got  %s\nwant %s", printed, text)
	}
}

func (b *balai) pass(days int)             { b.now = b.now.AddDate(0, 0, days).Add(time.Second) }
func (b *balai) day(from int) casework.Day { return b.base.Today().Plus(from) }

func (b *balai) put(t table.Name, owner casework.CaseID, id string, row any) {
	b.is(nil, b.store.Update(ctx, func(tx casework.Tx) error { return tx.Put(t, string(owner), id, row) }))
}

func rows[T any](b *balai, t table.Name, id casework.CaseID) (list []T) {
	b.is(nil, b.store.View(func(tx casework.Tx) (err error) {
		list, err = stored.Rows[T](tx, t, id)
		return err
	}))
	return list
}

func (b *balai) get(id casework.CaseID) casework.Case {
	return rows[casework.Case](b, table.Cases, id)[0]
}

// lead is who works with a case: its lead, or the supervisor in their place.
func (b *balai) lead(id casework.CaseID) casework.Actor {
	c := b.get(id)
	for _, a := range b.present() {
		if a.User == c.Lead {
			return a
		}
	}
	return supervisor
}

// present are the staff whose accounts are not closed.
func (b *balai) present() (list []casework.Actor) {
	for i, u := range rows[casework.User](b, table.Users, "") {
		if !u.Disabled {
			list = append(list, staff[i])
		}
	}
	return list
}

func intake(name, born string) casework.Intake {
	return casework.Intake{Urgency: casework.NotUrgent, Basis: casework.ByPublicTask, Claims: []casework.Claim{
		{Kind: casework.ClaimName, Value: name}, {Kind: casework.ClaimBorn, Value: born},
	}}
}

func (b *balai) open(by casework.Actor, name, born string, more ...func(*casework.Intake)) casework.CaseID {
	in := intake(name, born)
	for _, f := range more {
		f(&in)
	}
	c, _, _, err := b.cases.Open(ctx, by, in)
	return must(c, err).ID
}

func again(of casework.CaseID) func(*casework.Intake) {
	return func(in *casework.Intake) { in.Again = of }
}

func secret(in *casework.Intake) { in.Secrecy = []casework.Secrecy{casework.SecretHIV} }

// serve makes the person of a case a beneficiary, who counts in the month.
func (b *balai) serve(id casework.CaseID, day casework.Day) (err error) {
	for stage := b.get(id).Stage + 1; stage <= casework.Assessment && err == nil; stage++ {
		_, err = b.cases.MoveStage(ctx, b.lead(id), id, b.get(id).Version, stage, "tidak dapat dimintai", day)
	}
	return err
}

func (b *balai) close(id casework.CaseID, reason string, day casework.Day) error {
	d := care.Discharge{Reason: reason, Outcome: "tercapai", Destination: "rumah", After: "kunjungan", Day: day}
	return errorOf(b.care.Discharge(ctx, b.lead(id), id, b.get(id).Version, d))
}

func (b *balai) die(id casework.CaseID, day casework.Day) error {
	return errorOf(b.cases.RecordDeath(ctx, b.lead(id), id, caseload.DeathReport{Day: day}))
}

func (b *balai) judge(id, other casework.CaseID, v casework.Verdict) error {
	return errorOf(b.cases.Judge(ctx, b.lead(id), id, other, casework.Judgement{Verdict: v}))
}

func (b *balai) relate(id, other casework.CaseID, kind string) error {
	return b.cases.Relate(ctx, supervisor, id, caseload.Relation{Other: other, Kind: kind})
}

func (b *balai) admit(id casework.CaseID, bed int, from casework.Day) error {
	return errorOf(b.care.Admit(ctx, b.lead(id), id, care.Admission{Bed: b.beds[bed].ID, From: from}))
}

func (b *balai) stays(id casework.CaseID) []care.Record[care.Stay] {
	return rows[care.Record[care.Stay]](b, table.Stays, id)
}

func (b *balai) leave(id casework.CaseID, day casework.Day, why string) error {
	now, _ := care.CurrentStay(b.stays(id), "SRK")
	return errorOf(b.care.Leave(ctx, b.lead(id), id, now.Version, day, why))
}

func (b *balai) hasBed(id casework.CaseID) bool {
	_, has := care.CurrentStay(b.stays(id), "SRK")
	return has
}

func (b *balai) addTask(id casework.CaseID, what string) error {
	return errorOf(b.care.AddTask(ctx, b.lead(id), id, care.Task{What: what, Due: b.day(0)}))
}

// askDevice asks for a leg, which is to be fitted tomorrow or is ordered at another balai.
func (b *balai) askDevice(id casework.CaseID, at casework.BalaiCode) error {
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

func (b *balai) enrol(id casework.CaseID) error {
	return errorOf(b.workshop.SetParticipant(ctx, b.lead(id), id, b.course, workshop.Participation{}))
}

func (b *balai) placesTaken() int { return must(b.workshop.Course(ctx, supervisor, b.course)).Taken }

func (b *balai) propose(name string, ids ...casework.CaseID) ([]programme.Proposal, error) {
	in := programme.NewProposal{Programme: name, Partner: dinsos, Cases: ids, Basis: casework.ByPublicTask, BasisWhy: "tugas balai"}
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
func (b *balai) handOver(id casework.CaseID) error {
	h := casework.HandoffID(b.base.NewID())
	err := b.base.WriteCase(ctx, head, casework.Offer, "offer", id, func(r *casework.Reader, c casework.Case) error {
		p, err := casework.PersonOf(r, c)
		if err == nil {
			_, err = b.cases.Freeze(r, head.User, id, caseload.Mark{Case: c.Revision, Person: p.Version}, h, "MGL")
		}
		return err
	})
	if err != nil {
		return err
	}
	return b.store.Update(ctx, func(tx casework.Tx) error {
		return errorOf(b.cases.HandOver(tx, caseload.Stub{Case: id, Handoff: h, To: "MGL", Epoch: 2, At: b.now}))
	})
}

func (b *balai) errands(by casework.Actor) []waits.Errand {
	return must(b.waits.Errands(ctx, by, waits.ErrandQuery{})).Items
}

// asked returns what anybody is asked about a case, but for its stage.
func (b *balai) asked(id casework.CaseID) (list []string) {
	for _, e := range must(b.waits.Errands(ctx, b.lead(id), waits.ErrandQuery{Case: id})).Items {
		if e.Kind == waits.IsDue {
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

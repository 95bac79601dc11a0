package feature_test

import (
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/revocation"
)

func (b *balai) latestStay(id domain.CaseID) care.Record[care.Stay] {
	return care.LatestStay(b.stays(id), "SRK")
}

func (b *balai) goAway(id domain.CaseID) error {
	return errorOf(b.care.GoAway(ctx, b.lead(id), id, b.latestStay(id).Version, care.Absence{Kind: "rumah sakit", From: b.day(0)}, false))
}

func (b *balai) comeBack(id domain.CaseID) error {
	return errorOf(b.care.ComeBack(ctx, b.lead(id), id, b.latestStay(id).Version, b.day(0)))
}

func (b *balai) isAway(id domain.CaseID) bool { return b.latestStay(id).Data.NowAway() != nil }

// absences returns the days of the absences that a chart of these cases has.
func (b *balai) absences(ids ...domain.CaseID) (days []string) {
	var stays []care.Record[care.Stay]
	for _, id := range ids {
		stays = append(stays, b.stays(id)...)
	}
	for _, a := range care.AbsencesAt(stays, "SRK") {
		days = append(days, string(a.From+"/"+a.Until))
	}
	return days
}

func (b *balai) isAskedAboutAbsence(id domain.CaseID) bool {
	return slices.ContainsFunc(b.asked(id), func(task string) bool { return strings.Contains(task, "PM tercatat") })
}

// twoRecords are two records of one person that nobody has joined yet. She has gone to hospital from the bed of the first.
func (b *balai) twoRecords(first, second func(*domain.Intake)) (one, two domain.CaseID) {
	one, two = b.open(ani, "Rukmini Astuti", "1975-03-09", first), b.open(ani, "Rukmini Astutik", "1975-03-09", second)
	b.is(nil, b.admit(one, 0, b.day(0)))
	b.is(nil, b.goAway(one))
	b.pass(1)
	return one, two
}

func ordinary(*domain.Intake) {}

// absenceStories are the two ways in which the second record comes to have the only bed.
var absenceStories = map[string]func(b *balai, one, two domain.CaseID){
	"joining": func(b *balai, one, two domain.CaseID) {
		b.is(nil, b.admit(two, 1, b.day(0)))
		b.is(nil, b.judge(one, two, domain.SameOne))
	},
	"a new bed": func(b *balai, one, two domain.CaseID) {
		b.is(nil, b.judge(one, two, domain.SameOne))
		b.is(nil, b.leave(one, b.day(0), "lainnya"))
		b.is(nil, b.admit(two, 1, b.day(0)))
	},
}

func TestAnAbsenceGoesOnAtTheBedOfAnotherCase(t *testing.T) {
	for name, story := range absenceStories {
		for _, returnsAtBed := range []bool{true, false} {
			t.Run(name, func(t *testing.T) {
				b := newBalai(t)
				one, two := b.twoRecords(ordinary, ordinary)
				story(b, one, two)
				b.want("false true true true", b.hasBed(one), b.isAway(one), b.isAway(two), b.isAskedAboutAbsence(two))
				b.want("[2026-03-02/]", b.absences(one, two))
				b.pass(1)
				if returnsAtBed {
					b.is(nil, b.comeBack(two))
				} else {
					b.is(nil, b.comeBack(one))
				}
				b.want("false false false", b.isAway(one), b.isAway(two), b.isAskedAboutAbsence(two))
				b.want("[2026-03-02/2026-03-04]", b.absences(one, two))
			})
		}
	}
}

func TestTheAbsenceOfAConfidentialCaseStaysOpenAndHidden(t *testing.T) {
	for name, story := range absenceStories {
		t.Run(name, func(t *testing.T) {
			b := newBalai(t)
			hidden, plain := b.twoRecords(secret, ordinary)
			story(b, hidden, plain)
			b.want("true true [2026-03-02/]", b.isAway(hidden), b.isAskedAboutAbsence(hidden), b.absences(hidden, plain))
			b.want("1 [] []", b.latestStay(plain).Version, b.absences(plain), b.asked(plain))

			b.is(nil, b.goAway(plain))
			b.pass(1)
			b.is(nil, b.comeBack(plain))
			b.want("false false", b.isAway(hidden), b.isAskedAboutAbsence(hidden))
		})
	}
}

func TestAReturnInAConfidentialCaseChangesNoOrdinaryCase(t *testing.T) {
	b := newBalai(t)
	plain, hidden := b.twoRecords(ordinary, secret)
	b.is(nil, b.judge(hidden, plain, domain.SameOne))
	b.is(nil, b.leave(plain, b.day(0), "lainnya"))
	version := b.latestStay(plain).Version
	b.is(nil, b.admit(hidden, 1, b.day(0)))
	b.want("true", b.isAway(hidden))
	b.is(nil, b.comeBack(hidden))
	b.want("true true", b.isAway(plain), b.latestStay(plain).Version == version)

	move := care.Admission{Bed: b.beds[2].ID, From: b.day(0)}
	must(b.care.MoveBed(ctx, ani, hidden, b.latestStay(hidden).Version, move))
	b.want("false [2026-03-02/2026-03-03]", b.isAway(hidden), b.absences(hidden, plain))
}

func TestPartedRecordsKeepOnlyTheirOwnAbsence(t *testing.T) {
	for name, story := range absenceStories {
		t.Run(name, func(t *testing.T) {
			b := newBalai(t)
			one, two := b.twoRecords(ordinary, ordinary)
			story(b, one, two)
			b.is(nil, b.judge(one, two, domain.Undecided))
			b.want("true [] false", b.isAway(one), b.absences(two), b.isAskedAboutAbsence(two))
		})
	}
}

func TestAnAbsenceOutlastsTheOtherCaseOrItsBed(t *testing.T) {
	for name, end := range map[string]func(b *balai, id domain.CaseID) error{
		"closed": func(b *balai, id domain.CaseID) error { return b.close(id, "lainnya", "") },
		"entered in error": func(b *balai, id domain.CaseID) error {
			wrong := caseload.NewRetraction{Entry: string(b.latestStay(id).ID), Reason: revocation.WrongContent, Why: "salah kamar"}
			return errorOf(b.cases.Retract(ctx, supervisor, id, wrong))
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBalai(t)
			one, two := b.twoRecords(ordinary, ordinary)
			absenceStories["a new bed"](b, one, two)
			b.is(nil, end(b, two))
			b.want("[2026-03-02/]", b.absences(one, two))
		})
	}
}

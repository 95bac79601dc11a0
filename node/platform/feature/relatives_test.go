package feature_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
)

// relatives returns the relatives in a case as "name: kinds, how they stand".
func (b *balai) relatives(by domain.Actor, id domain.CaseID) string {
	var lines []string
	for _, r := range must(b.cases.Relatives(ctx, by, id)) {
		line := []any{r.Card.Name + ":"}
		for _, one := range r.Relations() {
			line = append(line, one.Kind)
		}
		lines = append(lines, strings.Join(strings.Fields(fmt.Sprintln(append(line, r.Stands, r.Since, r.Card.To, r.Doubt)...)), " "))
	}
	return strings.Join(lines, "; ")
}

func TestWhoeverDependedOnTheDeadHasATask(t *testing.T) {
	b := newBalai(t)
	surti := b.open(ani, "Mbah Surti", "1950")
	nanda, home, sister := b.open(budi, "Nanda", "2017"), b.open(budi, "Dodi", "2015"), b.open(budi, "Tini", "1955")
	b.is(nil, errors.Join(b.relate(nanda, surti, "guardian"), b.relate(home, surti, "grandparent"), b.relate(sister, surti, "sibling")))
	b.is(nil, errors.Join(b.close(home, "reunifikasi", ""), b.close(surti, care.EndedByDeath, "")))
	b.want("[Walinya meninggal dunia. Pastikan siapa yang mengurusnya sekarang] []", b.asked(nanda), b.asked(sister))
	b.want("Kakek atau neneknya meninggal dunia. Pastikan siapa yang mengurusnya sekarang", b.asked(home)[0])
	b.want("Mbah Surti: guardian died 2026-03-02", b.relatives(supervisor, nanda))
	b.want("", b.relatives(budi, nanda))
}

func TestARelationOutlivesAHandover(t *testing.T) {
	b := newBalai(t)
	mother := b.open(ani, "Sri Ibu", "1995")
	baby := b.open(ani, "Bayi Sri", "2026-01-05", func(in *domain.Intake) { in.Mother = mother })
	hidden := b.open(ani, "Kakak", "2012", secret, func(in *domain.Intake) { in.Mother = mother })
	b.want("2 1", len(must(b.cases.StayBehind(ctx, ani, mother))), len(must(b.cases.StayBehind(ctx, supervisor, mother))))
	b.is(nil, errors.Join(b.askDevice(mother, "MGL"), b.handOver(mother)))
	for _, by := range []domain.Actor{ani, supervisor, head} {
		b.want("S. I.: parent handed over 2026-03-02 MGL", b.relatives(by, baby))
	}
	b.want("Bayi Sri: child here", b.relatives(supervisor, mother))
	const task = "[Orang tuanya pindah ke balai lain. Pastikan siapa yang mengurusnya, dan bagaimana mereka tetap berhubungan]"
	b.want(task+" "+task+" 0", b.asked(baby), b.asked(hidden), b.store.Count(table.PlacedOrders))
	notes := rows[domain.Note](b, table.Notes, mother)
	if len(notes) != 1 || !notes[0].Addendum || !strings.Contains(notes[0].Text, ", 1 orang yang bergantung") {
		t.Errorf("the other balai is told %+v", notes)
	}
}

func TestTwoPeopleCanBeSeveralThingsToEachOther(t *testing.T) {
	b := newBalai(t)
	child, old := b.open(ani, "Nanda", "2017"), b.open(ani, "Surti", "1975")
	b.put(table.Relations, child, string(old), caseload.Relation{Other: old, Kind: "guardian"}) // as earlier releases kept it
	b.put(table.Relations, old, string(child), caseload.Relation{Other: child, Kind: "ward"})
	b.is(nil, errors.Join(b.relate(child, old, "parent"), b.relate(child, old, "grandparent"), b.relate(old, child, "ward")))
	b.want("Surti: grandparent guardian here Nanda: grandchild ward here", b.relatives(ani, child), b.relatives(ani, old))

	mother := caseload.Relation{Other: child, Kind: "parent"}
	b.want(caseload.DoubtAge, must(b.cases.DoubtOfRelation(ctx, ani, old, mother)))
	b.is(nil, b.cases.Relate(ctx, ani, old, mother))
	b.want("Nanda: parent ward here age", b.relatives(ani, old))
	b.is(nil, b.cases.Unrelate(ctx, ani, child, old))
	b.want("0", b.store.Count(table.Relations))
}

func TestAHouseholdHasOneHeadAndCountsEachMemberOnce(t *testing.T) {
	b := newBalai(t)
	darmo := care.HouseholdMember{Name: "Darmo", Role: "head", Since: "2026-01-01"}
	dodi := care.HouseholdMember{Name: "Dodi", Role: "child", Born: 2015, Since: "2026-01-01"}
	twice, namesake, second, successor := dodi, dodi, darmo, darmo
	twice.Name, namesake.Born, second.Name = " dodi", 2019, "Wati"
	successor.Name, successor.Since, successor.Until = "Karto", "2025-01-01", "2026-01-01"
	have := []care.HouseholdMember{darmo, dodi}
	b.want("twice  second head  .", twice.DoubtAmong(have), namesake.DoubtAmong(have), second.DoubtAmong(have), successor.DoubtAmong(have), ".")
	id := b.open(ani, "Keluarga Darmo", "1970")
	for _, m := range []care.HouseholdMember{darmo, dodi, twice, namesake} {
		must(b.care.Members.Add(ctx, ani, id, m))
	}
	b.is(nil, b.serve(id, ""))
	b.want("3", b.figure("close.members"))
}

func TestJoinedRecordsHaveOneOfEachAndCountOnce(t *testing.T) {
	b := newBalai(t)
	one, two := b.open(ani, "Rukmini Astuti", "1975-03-09"), b.open(ani, "Rukmini Astutik", "1975-03-09")
	b.is(nil, errors.Join(b.serve(one, ""), b.serve(two, ""), b.admit(one, 0, b.day(0)), b.enrol(one), b.enrol(two), b.relate(one, two, "sibling")))
	signed := must(b.propose("KKS", one, two))[0]
	b.sign(signed)
	must(b.propose("PKH", one, two))
	b.pass(2)
	b.is(nil, b.admit(two, 1, b.day(0)))
	b.want("2 2", b.figure("close"), b.figure("occupied"))

	b.is(nil, b.judge(one, two, domain.SameOne))
	b.want("1 1 1 [Rukmini Astuti] 3", b.figure("close"), b.figure("occupied"), b.placesTaken(), b.annex(signed), b.store.Count(table.Nominees))
	b.want("false true", b.hasBed(one), b.hasBed(two), b.relatives(ani, one))
	b.want("[Orang ini juga punya kasus SRK-2026-00001. Tentukan mana yang dilanjutkan, lalu tutup yang lain]", b.asked(two))
	b.is(domain.Conflict, b.admit(one, 0, b.day(0)))
	b.is(domain.Conflict, b.enrol(two))
	b.is(domain.Invalid, errorOf(b.propose("PKH", two)))
	b.is(domain.Invalid, b.relate(one, two, "spouse"))

	b.is(nil, b.judge(one, two, domain.Undecided))
	b.want("2 [] Rukmini Astutik: sibling here", b.figure("close"), b.asked(two), b.relatives(ani, one))
	b.is(nil, errors.Join(b.judge(one, two, domain.SameOne), b.close(one, "lainnya", "")))
	b.want("1 0 []", b.figure("close"), b.figure("out"), b.asked(two))
}

func TestADeathFollowsAJoiningAndLeavesWithIt(t *testing.T) {
	b := newBalai(t)
	dead, alive := b.open(ani, "Rukmini Astuti", "1975"), b.busy("Rukmini Astutik")
	b.is(nil, errors.Join(b.die(dead, b.day(0)), b.judge(alive, dead, domain.SameOne)))
	b.want("[death close] 0", b.asked(alive), b.placesTaken())
	b.is(nil, b.admit(alive, 1, b.day(0))) // entered late, and no second report of the death
	b.is(nil, b.judge(dead, alive, domain.Different))
	b.want("2026-03-03 1", b.get(dead).Died+b.get(alive).Died, b.placesTaken())
}

func TestASecretCaseGivesWayAndRefusesNobody(t *testing.T) {
	b := newBalai(t)
	id := b.open(ani, "Marni", "1980")
	hidden := b.open(ani, "Marni", "1980", again(id), secret)
	b.is(nil, errors.Join(b.admit(hidden, 0, b.day(0)), b.enrol(hidden), b.admit(id, 1, b.day(0)), b.enrol(id)))
	b.want("true false 1 []", b.hasBed(id), b.hasBed(hidden), b.placesTaken(), b.asked(id))
	b.is(domain.Conflict, b.admit(hidden, 0, b.day(0)))
}

func TestAResultNeedsACourseThatRan(t *testing.T) {
	b := newBalai(t)
	id, course := b.open(ani, "Dewi", "2000"), b.addCourse(7, 14)
	set := func(id domain.CaseID, state string, day domain.Day) error {
		return errorOf(b.workshop.SetParticipant(ctx, ani, id, course, workshop.Participation{State: state, Day: day}))
	}
	b.is(domain.Conflict, set(id, "lulus", ""))
	b.is(nil, set(id, "", ""))
	b.is(domain.Conflict, set(id, "lulus", ""))
	b.pass(20)
	b.is(domain.Conflict, set(id, "lulus", "2026-03-05"))
	forgotten := b.open(ani, "Tri", "2001")
	b.is(domain.Conflict, set(forgotten, "", ""))
	b.is(nil, errors.Join(set(forgotten, "", "2026-03-09"), set(forgotten, "lulus", "2026-03-16")))
	atOnce := b.open(ani, "Wulan", "2002")
	b.is(domain.Conflict, set(atOnce, "lulus", "2026-03-05"))
	b.is(nil, set(atOnce, "lulus", ""))
	seat := must(b.cases.Care().Provisions.List(ctx, ani, atOnce))[0].Data
	b.want("lulus true", seat.State, seat.Asked == must(b.workshop.Course(ctx, supervisor, course)).From)

	v := must(b.workshop.Course(ctx, supervisor, course))
	v.Cancelled = true
	must(b.workshop.ChangeCourse(ctx, supervisor, course, v.Version, v.CourseDetails))
	b.is(domain.Conflict, set(id, "lulus", ""))
	b.is(domain.Conflict, set(b.open(ani, "Sari", "2003"), "lulus", ""))
	b.is(nil, errors.Join(set(id, "berhenti", ""), set(forgotten, "bekerja", "")))
}

func TestABedThatAClosingFreedKeepsItsNights(t *testing.T) {
	b := newBalai(t)
	yatmi, wartini := b.open(ani, "Yatmi", "1970"), b.open(ani, "Wartini", "1970")
	b.is(nil, b.admit(yatmi, 0, b.day(0)))
	b.pass(10)
	b.is(nil, b.close(yatmi, "tujuan tercapai", ""))
	b.is(domain.Invalid, b.admit(wartini, 0, b.day(-5)))
}

func TestTheTasksOfAClosedCaseOutliveTheAccountOfItsWorker(t *testing.T) {
	d := newDays(t)
	id := d.open(budi, "Dodi", "2015")
	d.is(nil, errors.Join(d.close(id, "reunifikasi", ""), d.addTask(id, "Antar rapor")))
	d.want("0", len(d.tasks(supervisor)))
	d.closeAccount(budi)
	d.want("left over Antar rapor", d.tasks(supervisor)[0].Kind, d.tasks(supervisor)[0].Words)
}

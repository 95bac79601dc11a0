package feature_test

import (
	"encoding/json"
	"errors"
	"maps"
	"reflect"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/feature"
)

// busy opens a case with a bed, a task, a fitting, a place in a course and a proposal.
func (b *balai) busy(name string, more ...func(*domain.Intake)) domain.CaseID {
	id := b.open(ani, name, "1951-03-02", more...)
	b.is(nil, errors.Join(b.admit(id, 0, b.day(0)), b.addTask(id, "Antar ke puskesmas"), b.askDevice(id, ""), b.enrol(id), errorOf(b.propose("PKH", id))))
	b.pass(1)
	return id
}

func TestEachWayToWriteADeathEndsAllThatAsksForThePerson(t *testing.T) {
	ways := map[string]func(b *balai, id, other domain.CaseID) error{
		"a closing": func(b *balai, id, _ domain.CaseID) error {
			return errorOf(b.cases.Close(ctx, ani, id, b.get(id).Version, care.EndedByDeath, ""))
		},
		"a discharge":                 func(b *balai, id, _ domain.CaseID) error { return b.close(id, care.EndedByDeath, "") },
		"leaving a bed":               func(b *balai, id, _ domain.CaseID) error { return b.leave(id, b.day(0), care.LeftByDeath) },
		"a record":                    func(b *balai, id, _ domain.CaseID) error { return b.die(id, b.day(0)) },
		"a record in the closed case": func(b *balai, _, other domain.CaseID) error { return b.die(other, b.day(0)) },
		"a visit of after-care": func(b *balai, _, other domain.CaseID) error {
			return errorOf(b.care.Visits.Add(ctx, ani, other, care.Visit{Day: b.day(0), Way: "telepon", Condition: "wafat", Died: b.day(0)}))
		},
	}
	for name, write := range ways {
		t.Run(name, func(t *testing.T) {
			b := newBalai(t)
			first := b.open(ani, "Karsono Wiryo", "1951-03-02")
			b.is(nil, b.close(first, "tujuan tercapai", ""))
			id := b.busy("Karsono Wiryo", again(first))
			b.want("[Antar ke puskesmas device appointment]", b.asked(id))
			b.is(nil, write(b, id, first))
			left := "[]"
			if b.get(id).State == domain.Open {
				left = "[death close]"
			}
			b.want(left, b.asked(id))
			b.want("2026-03-03 2026-03-03 false 0", b.get(id).Died, b.get(first).Died, b.hasBed(id), b.placesTaken())
			b.want("0 0", len(b.tasks(therapist)), b.store.Count(table.Proposals))
			b.is(domain.Invalid, errorOf(b.propose("KKS", first)))
			b.is(domain.Conflict, b.askDevice(id, ""))
			b.is(domain.Conflict, b.enrol(id))
			b.pass(200)
			b.want("[]", b.asked(first))
		})
	}
}

func TestACaseIsClosedAfterItsBedWithTheVersionThatWasSeen(t *testing.T) {
	b := newBalai(t)
	id := b.busy("Karsono Wiryo")
	seen := b.get(id).Version
	b.is(nil, b.leave(id, b.day(0), care.LeftByDeath))
	b.is(nil, b.addTask(id, "Urus pemakaman"))
	b.pass(2)
	must(b.cases.Close(ctx, ani, id, seen, care.EndedByDeath, ""))
	b.want("2026-03-03 [Urus pemakaman]", b.get(id).Died, b.asked(id))
}

func TestADeathEndsOrdersOffersAndSignedLists(t *testing.T) {
	b := newBalai(t)
	id, other := b.open(ani, "Tuminem Harjo", "1950"), b.open(ani, "Wagirah", "1948")
	p := must(b.propose("KKS", id, other))[0]
	b.sign(p)
	b.is(nil, errors.Join(b.askDevice(id, "MGL"), b.courier.Deliver(ctx)))
	b.wire = ""
	b.is(nil, errors.Join(b.die(id, b.day(0)), b.courier.Deliver(ctx)))
	b.want("true [Wagirah] [death close death tell]", strings.Contains(b.wire, `"withdrawn":true`), b.annex(p), b.asked(id))
	b.is(nil, b.store.View(func(tx domain.Tx) error {
		_, offer := disclosure.AuthorizeDisclosure(tx, id, disclosure.Balai("MGL", domain.ByPublicTask), b.now)
		_, note := disclosure.AuthorizeDisclosure(tx, id, disclosure.Balai("MGL", ""), b.now)
		b.want("true <nil>", disclosure.ObstacleIn(offer).IsStop(), note)
		return nil
	}))
}

func TestADeathThatIsEnteredLateKeepsItsDay(t *testing.T) {
	b := newBalai(t)
	id := b.busy("Karsono Wiryo")
	b.pass(10)
	b.is(domain.Invalid, b.die(id, b.day(1)))
	b.is(domain.Invalid, b.die(id, "1950-01-01"))
	b.is(nil, b.die(id, "2026-03-05"))
	b.want("2026-03-05", b.stays(id)[0].Data.Until)
	b.is(domain.Conflict, b.admit(id, 1, "2026-03-06"))
	b.is(nil, b.addTask(id, "Urus akta kematian"))
	later := b.open(ani, "Karsono Wiryo", "1951-03-02", again(id))
	b.is(nil, b.die(later, "2026-03-06"))
	b.want("2026-03-06 [Urus akta kematian death close]", b.get(id).Died, b.asked(id))
}

func TestADeathCanBeTakenBack(t *testing.T) {
	for _, byReopening := range []bool{false, true} {
		b := newBalai(t)
		id, child := b.busy("Mbah Surti"), b.open(budi, "Nanda", "2017")
		other := b.open(ani, "Mbah Surti", "1951-03-02", again(id), secret)
		b.is(nil, errors.Join(b.relate(child, id, "guardian"), b.close(other, care.EndedByDeath, ""), b.close(id, care.EndedByDeath, "")))
		if byReopening {
			must(b.cases.Reopen(ctx, ani, id, b.get(id).Version, ""))
		} else {
			b.is(domain.Invalid, errorOf(b.cases.TakeBackDeath(ctx, ani, id, "")))
			must(b.cases.TakeBackDeath(ctx, ani, id, "salah orang"))
		}
		b.want("open open 1 []", b.get(id).State.String()+string(b.get(id).Died), b.get(other).State.String()+string(b.get(other).Died), b.placesTaken(), b.asked(child))
		b.want("[Antar ke puskesmas Catatan kematiannya ditarik. Periksa tempat tidur, usulan, janji temu, dan rujukannya device asked]", b.asked(id))
		b.is(nil, caseload.RaiseOldFacts(ctx, b.cases))
		b.want("", b.get(id).Died)
	}
}

func TestADeathTellsNothingOfTheSecretEpisode(t *testing.T) {
	b := newBalai(t)
	id, child := b.open(ani, "Marni", "1980"), b.open(ani, "Bagus", "2018")
	hidden := b.open(ani, "Marni", "1980", again(id), secret)
	b.is(nil, b.cases.Relate(ctx, ani, hidden, caseload.Relation{Other: child, Kind: "child"}))
	must(b.cases.RecordDeath(ctx, ani, hidden, caseload.DeathReport{Day: b.day(0), Note: "di klinik VCT"}))
	seen := string(must(json.Marshal([]any{
		must(b.cases.Get(ctx, supervisor, id)), must(b.cases.Situation(ctx, supervisor, id, domain.Indonesian)),
		must(b.cases.Situation(ctx, supervisor, child, domain.Indonesian)),
	})))
	for _, trace := range []string{"VCT", string(hidden), b.get(hidden).Number, "Orang tuanya"} {
		if strings.Contains(seen, trace) {
			t.Errorf("%q shows in %s", trace, seen)
		}
	}
	b.want("2026-03-02 [Pastikan siapa yang kini mengurus orang-orang yang bergantung padanya death close]", b.get(id).Died, b.asked(hidden))
}

func TestAReportOfADeathAsksTheWorker(t *testing.T) {
	b := newBalai(t)
	id := b.open(ani, "Tuminem Harjo", "1950")
	b.is(nil, b.close(id, "tujuan tercapai", ""))
	b.is(nil, b.store.Update(ctx, func(tx domain.Tx) error {
		return b.cases.AddOutsideVisit(tx, id, care.Visit{Day: b.day(0), Way: "lewat mitra", Condition: "wafat", Died: b.day(0)})
	}))
	b.want("[Ada laporan kematian. Pastikan, lalu catat bila ia sendiri yang meninggal]", string(b.get(id).Died)+"["+strings.Join(b.asked(id)[:1], "")+"]")
	b.is(nil, b.die(id, b.day(0)))
	b.want("[]", b.asked(id))
}

// closeAsEarlierRelease changes the row of the case and nothing else.
func (b *balai) closeAsEarlierRelease(id domain.CaseID) {
	c := b.get(id)
	c.State, c.Stage, c.Reason, c.Ended = domain.Closed, domain.Termination, care.EndedByDeath, b.now
	b.put(table.Cases, id, string(id), c)
}

func TestWhatEarlierReleasesStoredGetsTheSameConsequences(t *testing.T) {
	b := newBalai(t)
	dead, child := b.busy("Mbah Surti"), b.open(budi, "Nanda", "2017")
	b.put(table.Relations, dead, string(child), caseload.Relation{Other: child, Kind: "ward"})
	b.closeAsEarlierRelease(dead)
	one, two := b.open(ani, "Rukmini Astuti", "1975"), b.open(ani, "Rukmini Astutik", "1975")
	b.is(nil, errors.Join(b.admit(one, 1, b.day(0)), b.admit(two, 2, b.day(0))))
	d := domain.PairDecision{
		Cases: [2]domain.CaseID{one, two}, Persons: [2]domain.PersonID{b.get(one).Person, b.get(two).Person}, Verdict: domain.SameOne,
	}
	b.put(table.Decisions, one, string(two), d)
	b.put(table.Decisions, two, string(one), d)
	mistaken := b.open(ani, "Paimin", "1960")
	b.closeAsEarlierRelease(mistaken)
	b.pass(3)
	back := b.open(ani, "Paimin", "1960", again(mistaken))

	b.is(nil, caseload.RaiseOldFacts(ctx, b.cases))
	b.want("[] [Walinya meninggal dunia. Pastikan siapa yang mengurusnya sekarang] true false", b.asked(dead), b.asked(child), b.hasBed(one), b.hasBed(two))
	b.want("[Ada laporan kematian. Pastikan, lalu catat bila ia sendiri yang meninggal]", b.get(back).Died, b.asked(back))
}

func TestAnsweringTwiceDoesNoHarm(t *testing.T) {
	b := newBalai(t)
	id, child := b.busy("Mbah Surti"), b.open(budi, "Nanda", "2017")
	one, two := b.open(ani, "Rukmini Astuti", "1975"), b.open(ani, "Rukmini Astutik", "1975")
	mother := b.open(ani, "Sri", "1990")
	noted := b.now
	b.is(nil, errors.Join(
		b.admit(one, 1, b.day(0)), b.admit(two, 2, b.day(0)), b.enrol(one), b.enrol(two), b.judge(one, two, domain.SameOne),
		b.relate(child, id, "guardian"), b.relate(child, mother, "parent"), b.askDevice(mother, "MGL"), b.handOver(mother), b.close(id, care.EndedByDeath, ""),
	))
	b.pass(1)
	b.is(nil, b.addTask(id, "Urus pemakaman"))
	before := b.store.Rows()
	b.is(nil, b.store.Update(ctx, func(tx domain.Tx) error {
		return errors.Join(
			feature.Raise(b.base.Facts, tx, feature.Death{Case: b.get(id), Noted: noted}),
			feature.Raise(b.base.Facts, tx, feature.ClosedCase{Case: b.get(id)}),
			feature.Raise(b.base.Facts, tx, feature.Handover{Case: b.get(mother)}),
			feature.Raise(b.base.Facts, tx, feature.Joined{Cases: [2]domain.Case{b.get(one), b.get(two)}}),
		)
	}))
	after := b.store.Rows()
	maps.DeleteFunc(after, func(k domaintest.Key, row []byte) bool { return reflect.DeepEqual(before[k], row) })
	if len(after) > 0 || len(b.store.Rows()) != len(before) {
		t.Errorf("the second answers wrote %s", after)
	}
}

func TestAnIncidentOfADeathAsksTheWorker(t *testing.T) {
	b := newBalai(t)
	for _, inRegister := range []bool{false, true} {
		id := b.open(ani, "Tuminem Harjo", "1950")
		if inRegister {
			must(b.care.Incidents.Add(ctx, ani, id, care.Incident{Day: b.day(0), Kind: "meninggal", Account: "wafat saat tidur"}))
		} else {
			must(b.cases.ReportIncident(ctx, ani, id, caseload.IncidentReport{Event: "meninggal", Account: "wafat saat tidur"}))
		}
		b.want("Ada laporan kematian. Pastikan, lalu catat bila ia sendiri yang meninggal", b.get(id).Died, b.asked(id)[0])
		b.is(nil, b.die(id, b.day(0)))
		b.want("[death close]", b.asked(id))
	}
}

package workshop_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/directory"
)

func TestADeviceTakesFiveStepsEachWithItsDay(t *testing.T) {
	b := newWorld(t).srk
	c, sheet := b.open("Suparno"), b.cfg.Cases.Care().Provisions
	typed := care.Provision{Kind: care.ProvisionAid, Item: "Kursi  roda anak", State: care.Asked, Since: "2026-03-01"}
	id := must(sheet.Add(b.ctx, worker, c.ID, typed)).ID
	b.Service = must(workshop.New(b.cfg)) // the record is older than this start
	b.want("map[diminta:1 kursi_roda:1 semua:1]", b.list(worker).Counts)
	var stored []string
	for _, step := range care.DeviceSteps[1:] {
		b.pass(10)
		b.step(id, step)
		stored = append(stored, must(sheet.List(b.ctx, worker, c.ID))[0].Data.State)
	}
	b.want("[diminta dibuat dibuat diserahkan]", stored) // all that the last release knows
	typed.State, typed.Since = care.HandedOver, "2026-04-10"
	must(sheet.Edit(b.ctx, worker, c.ID, id, 5, typed))
	d := b.get(id)
	b.want("2026-03-01 2026-03-12 2026-03-22 2026-04-01 2026-04-10", d.Asked, d.Measured, d.Made, d.Fitted, d.Ended)
	b.want("[{kursi_roda 0 40}]", b.described().Workshop)
	b.pass(91)
	b.want("map[] [{kursi_roda 0 30}]", b.list(worker).Counts, b.described().Workshop)
	d = b.step(id, care.Measured)
	b.want("1 true", len(b.list(worker).Items), d.Made+d.Fitted+d.Ended == "")
}

func TestChangesThatAreRefused(t *testing.T) {
	b := newWorld(t).srk
	c := b.open("Suparno Hadi")
	id := b.ask(c, "")
	for _, row := range []struct {
		field string
		in    workshop.DeviceChange
	}{
		{"step", workshop.DeviceChange{Step: "lulus"}},
		{"day", workshop.DeviceChange{Step: care.Made, Day: "2026-03-03"}},
		{"day", workshop.DeviceChange{Step: care.Made, Day: "2026-03-01"}},
		{"note", workshop.DeviceChange{Step: care.Cancelled}},
		{"note", workshop.DeviceChange{Note: new("untuk Pak SUPARNO.")}},
		{"measures", workshop.DeviceChange{Measures: new("3372011705160001")}},
		{"appointment", workshop.DeviceChange{Hour: "09:00"}},
		{"promised", workshop.DeviceChange{Promised: new(domain.Day("2026-02-30"))}},
	} {
		b.want("invalid "+row.field, refusal(b.change(id, row.in)))
	}
	b.want("conflict", refusal(b.Change(b.ctx, worker, id, 7, workshop.DeviceChange{})))
	b.want("forbidden", refusal(b.Ask(b.ctx, therapist, c.ID, workshop.DeviceRequest{Device: "kruk"})))
	b.want("forbidden", refusal(b.Order(b.ctx, therapist, id, 1, workshop.OrderRequest{To: "MGL"})))
	b.want("done", refusal(b.Change(b.ctx, therapist, id, 1, workshop.DeviceChange{Note: new("Suparno")}))) // confirms no guess
}

func TestTheListBetraysNoNameAndNoSecretCase(t *testing.T) {
	b := newWorld(t).srk
	b.ask(b.open("Suparno"), "")
	seen := func() string { return fmt.Sprint(b.list(therapist), b.list(head), b.described(), b.tasks(therapist)) }
	before := seen()
	wulan := b.open("Wulan", domain.ConfidentialityGroups[0])
	secret := b.ask(wulan, "")
	b.want("not found", refusal(b.Ask(b.ctx, therapist, wulan.ID, workshop.DeviceRequest{})))
	b.want("not found", refusal(b.SetParticipant(b.ctx, head, wulan.ID, "", workshop.Participation{})))
	b.want(before, seen())
	b.want("not found", refusal(b.Device(b.ctx, head, secret)))
	b.want("not found", refusal(b.Change(b.ctx, therapist, secret, 9, workshop.DeviceChange{})))
	b.want("{   6-17 L}", b.list(therapist).Items[0].Recipient)
	e := must(b.taskIndex.Day(b.ctx, therapist)).Sections[0].Items[0]
	b.want(b.list(therapist).Items[0].Reference, e.Name, e.Number, e.Case)
	first := must(b.List(b.ctx, worker, workshop.Query{Limit: 1}))
	second := must(b.List(b.ctx, worker, workshop.Query{Limit: 1, Cursor: first.Next}))
	b.want("Suparno Wulan", first.Items[0].Name, second.Items[0].Name, second.Next)
}

func TestADeviceWaitsForTheWorkshopAndThenClimbs(t *testing.T) {
	b := newWorld(t).srk
	c := b.open("Suparno")
	id := b.ask(c, "")
	ref := b.get(id).Reference
	b.want("["+ref+": device asked] []", b.tasks(therapist), b.tasks(worker))
	must(b.change(id, workshop.DeviceChange{Appointment: new(domain.Day("2026-03-04")), Hour: "09.30"}))
	b.want("["+ref+": device appointment] [Suparno: device appointment]", b.tasks(therapist), b.tasks(worker))
	b.setState(c, domain.Closed) // he goes home meanwhile
	b.step(id, care.Measured)
	b.pass(31)
	b.want("["+ref+": device due] [] true", b.tasks(therapist), b.tasks(head), b.get(id).Late)
	b.pass(7)
	b.want("[Suparno: device due] [Suparno: device due]", b.tasks(worker), b.tasks(head))
	b.step(id, care.HandedOver)
	b.want("[] []", b.tasks(therapist), b.tasks(head))
}

func TestAnOrderNamesNobodyAndItsProgressComesBack(t *testing.T) {
	w := newWorld(t)
	c := w.mgl.open("Rizal")
	id := w.mgl.ask(c, "SRK")
	w.settle()
	there, here := w.srk.list(head).Items[0], w.mgl.get(id)
	w.want("MGL 6-17 32 cm "+here.Reference, there.For, there.Age, there.Measures, there.Reference)
	w.want("taken 2026-04-01 [{kursi_roda 1 30}]", here.Order.State, here.Due, w.srk.described().Workshop)
	w.want("["+here.Reference+": device asked]", w.srk.tasks(therapist))
	w.want("conflict", refusal(w.mgl.change(id, workshop.DeviceChange{Step: care.Made})))
	must(w.mgl.Order(w.ctx, worker, id, here.Version, workshop.OrderRequest{To: "SRK", Measures: new("34 cm")}))
	w.pass(5)
	w.srk.step(there.ID, care.Made) // crosses the new measures on the way
	w.settle()
	w.want("2026-03-07 34 cm 34 cm", w.mgl.get(id).Made, w.mgl.get(id).Measures, w.srk.get(there.ID).Measures)
	w.want("["+here.Reference+": device asked]", w.srk.tasks(therapist))
	w.srk.step(there.ID, care.HandedOver)
	w.settle()
	w.want("dibuat [Rizal: device sent]", w.mgl.get(id).Step, w.mgl.tasks(worker))
	w.mgl.step(id, care.HandedOver)
	for _, private := range []string{"Rizal", "2016", c.Number, string(c.ID), string(c.Person), string(id)} {
		if strings.Contains(w.wire, private) {
			t.Errorf("%s has travelled", private)
		}
	}
	w.pass(91)
	w.settle()
	w.want("0 0 []", w.srk.store.Count(table.WorkOrders), w.mgl.store.Count(table.PlacedOrders), w.mgl.tasks(worker))
}

func TestAnOrderThatComesToNothingWaitsForTheSocialWorker(t *testing.T) {
	w := newWorld(t)
	c := w.mgl.open("Rizal")
	old, cancelled := w.mgl.ask(c, "OLD"), w.mgl.ask(c, "SRK")
	notMade := must(w.mgl.Ask(w.ctx, worker, c.ID, workshop.DeviceRequest{Device: "kruk", To: "SRK"})).ID
	w.settle()
	w.srk.step(w.srk.list(head).Items[0].ID, care.Cancelled)
	w.settle()
	w.want("unsupported declined declined", w.mgl.get(old).Order.State, w.mgl.get(cancelled).Order.State, w.mgl.get(notMade).Order.State)
	w.want(fmt.Sprint(slices.Repeat([]string{"Rizal: device unplaced"}, 3)), w.mgl.tasks(worker))
}

func TestAnOrderEndsWhenNobodyWaitsForIt(t *testing.T) {
	for name, end := range map[string]func(*balai, domain.Case, care.ID){
		"cancelled":   func(b *balai, _ domain.Case, id care.ID) { b.step(id, care.Cancelled) },
		"erased":      func(b *balai, c domain.Case, _ care.ID) { must(0, b.shred(b.ctx, string(c.ID))) },
		"handed over": func(b *balai, c domain.Case, _ care.ID) { b.setState(c, domain.HandedOver) },
		"new measures and then the withdrawal expire": func(b *balai, _ domain.Case, id care.ID) {
			must(b.Order(b.ctx, worker, id, b.get(id).Version, workshop.OrderRequest{To: "SRK", Measures: new("34 cm")}))
			b.cutOff = true
			for range 2 {
				b.pass(31)
				_ = b.cfg.Courier.Deliver(b.ctx) // the line is down
			}
			b.want("expired", b.get(id).Order.State)
			b.cutOff = false
			b.pass(1)
		},
		"made at home": func(b *balai, _ domain.Case, id care.ID) {
			must(b.Order(b.ctx, worker, id, b.get(id).Version, workshop.OrderRequest{To: "MGL"}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c := w.mgl.open("Rizal")
			id := w.mgl.ask(c, "SRK")
			w.settle()
			end(w.mgl, c, id)
			w.settle()
			w.want("map[batal:1] false", w.srk.list(head).Counts, w.srk.store.Holds(table.WorkOrders, "32 cm"))
		})
	}
}

func TestABalaiCanTouchOnlyItsOwnOrders(t *testing.T) {
	w := newWorld(t)
	id := w.mgl.ask(w.mgl.open("Rizal"), "SRK")
	w.settle()
	send := func(to *balai, kind, order, rest string) string {
		const text = `{"courier":%q,"kind":"workshop %s","body":{"order":%q,%s}}`
		return refusal(0, to.cfg.Courier.Hear(w.ctx, "OLD", fmt.Appendf(nil, text, w.newID(), kind, order, rest)))
	}
	order := w.mgl.get(id).Order.ID
	send(w.srk, "order", order, `"withdrawn":true`)
	w.want("not found 1", send(w.mgl, "progress", order, `"state":"batal"`), len(w.srk.list(head).Items))
	const chair = `"device":"kursi_roda","asked":"2026-03-01"`
	c := w.srk.open("Suparno") // its ID as that of an order must not get its key shredded
	w.want("done done", send(w.srk, "order", string(c.ID), chair), send(w.srk, "order", string(c.ID), `"withdrawn":true`))
	w.pass(91)
	w.settle()
	w.want("1", w.srk.store.Count(table.Cases))
	for range 200 {
		send(w.srk, "order", w.newID(), chair)
	}
	w.want("not found 201", send(w.srk, "order", w.newID(), chair), w.srk.store.Count(table.WorkOrders))
}

func FuzzMessages(f *testing.F) {
	f.Add(`{"order":"ORDER","state":"diserahkan","work":{"made":"9999-01-01"},"device":"kursi_roda","asked":"0001-01-01"}`)
	f.Add(`{"order":"ORDER","state":"lulus","withdrawn":true,"ageBand":"Rizal"}`)
	f.Add(`{"order":"ORDER","again":true,"device":"kursi_roda","asked":"2026-03-01","heardOf":"2999-12-31T23:59:59Z"}`)
	f.Fuzz(func(t *testing.T, body string) {
		w := newWorld(t)
		id := w.mgl.ask(w.mgl.open("Rizal"), "SRK")
		body = strings.ReplaceAll(body, "ORDER", w.mgl.get(id).Order.ID)
		const text = `{"courier":%q,"kind":"workshop %s","body":%s}`
		for _, err := range []error{
			w.mgl.tell(w.ctx, "SRK", fmt.Appendf(nil, text, w.newID(), "order", body)),
			w.srk.tell(w.ctx, "MGL", fmt.Appendf(nil, text, w.newID(), "progress", body)),
			w.mgl.tell(w.ctx, "SRK", fmt.Appendf(nil, text, w.newID(), "check", body)),
		} {
			if refusal(nil, err) == "internal" {
				t.Error(err)
			}
		}
		w.srk.list(head)
		w.want("1", len(w.mgl.list(worker).Items)) // no message ends the wait of a person
	})
}

func TestFreePlacesOfACourseFollowItsParticipants(t *testing.T) {
	b := newWorld(t).srk
	in := workshop.CourseDetails{Name: "Menjahit", Trade: "menjahit", From: "2026-03-09", Until: "2026-03-31", Places: 2}
	course := must(b.AddCourse(b.ctx, teacher, in)).ID
	set := func(c domain.Case, state string) string {
		done := refusal(b.SetParticipant(b.ctx, worker, c.ID, course, workshop.Participation{State: state}))
		return fmt.Sprint(done, ":", b.described().Courses[0].Free)
	}
	dewi, wulan, tri := b.open("Dewi"), b.open("Wulan", domain.ConfidentialityGroups[0]), b.open("Tri")
	b.want("done:1 done:1 done:0 conflict:0", set(dewi, ""), set(dewi, ""), set(wulan, ""), set(tri, ""))
	named := func(by domain.Actor) int { return len(must(b.Course(b.ctx, by, course)).Participants) }
	b.want("2 1 0", named(worker), named(head), named(teacher))
	b.want("forbidden", refusal(b.SetParticipant(b.ctx, teacher, dewi.ID, course, workshop.Participation{State: "lulus"})))
	in.Places = 1
	b.want("invalid places", refusal(b.ChangeCourse(b.ctx, teacher, course, 1, in)))
	b.want("done:1 done:0 conflict:0", set(dewi, "berhenti"), set(tri, ""), set(dewi, ""))
	b.setState(wulan, domain.HandedOver)
	b.want("1 []", b.described().Courses[0].Free, b.tasks(worker))
	b.pass(30)
	b.want("[] [Tri: course result]", b.described().Courses, b.tasks(worker))
	must(b.SetParticipant(b.ctx, worker, tri.ID, course, workshop.Participation{State: "lulus"}))
	b.want("[] map[selesai:1]", b.tasks(worker), must(b.Courses(b.ctx, teacher, workshop.Query{})).Counts)
}

func TestTheCheckOfASiteComesDueEachYear(t *testing.T) {
	b := newWorld(t).srk
	b.put(table.SiteChecks, "", "1", directory.SiteReport{Site: "Manahan", Day: "2025-04-15"})
	b.want("[]", b.tasks(head))
	b.pass(20)
	b.want("[: site check] []", b.tasks(head), b.tasks(worker))
}

func TestSitesThatWereNeverCheckedWaitAsOneAfterThreeMonths(t *testing.T) {
	b := newWorld(t).srk
	b.put(table.Users, "", "first", domain.User{ID: "first", Created: b.now})
	b.pass(80)
	b.want("[]", b.tasks(head))
	b.put(table.Settings, "", caseload.ProfileRow, directory.Profile{Sites: []string{"Manahan"}, Updated: b.now})
	b.want("[]", b.tasks(head))
	b.pass(20)
	for _, site := range []string{"Manahan", "Gedung utama"} {
		b.want("[: site check] []", b.tasks(head), b.tasks(worker))
		b.put(table.SiteChecks, "", site, directory.SiteReport{Site: site, Day: "2026-06-01"})
	}
	b.want("[]", b.tasks(head))
}

func TestTheFirstWriteAfterAStartListsNothing(t *testing.T) {
	w := newWorld(t)
	id := care.ID(w.newID())
	w.want("not found", refusal(w.srk.Change(w.ctx, therapist, id, 1, workshop.DeviceChange{})))
	w.want("not found", refusal(w.mgl.Order(w.ctx, therapist, id, 1, workshop.OrderRequest{})))
}

func TestNoFittingIsBookedInThePast(t *testing.T) {
	b := newWorld(t).srk // at 08.00
	id := b.ask(b.open("Rizal"), "")
	book := func(day domain.Day, hour string) string {
		return refusal(b.change(id, workshop.DeviceChange{Appointment: &day, Hour: hour}))
	}
	b.pass(1)
	b.want("invalid appointment invalid appointment", book("2026-03-02", ""), book("2026-03-03", "06.00"))
	b.want("done done done", book("2026-03-08", "06.00"), book("2026-03-03", ""), book("2026-03-03", "08.00")) // only the page asks about Sunday
	b.pass(1)
	b.want("done invalid appointment", book("2026-03-03", "08:00"), book("2026-03-03", "09:00")) // what stays is no booking
}

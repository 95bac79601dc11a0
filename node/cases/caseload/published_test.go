package caseload_test

import (
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/forms"
)

// publish brings a balai a version of a form from the officers, with the questions of F2.
func publish(t *testing.T, d *desk, code string, version int, from, until string) {
	t.Helper()
	f, _ := forms.BuiltInByRef("F2/1")
	f.Code, f.Balai, f.Version, f.From, f.Until = code, forms.National, version, from, until
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error { return forms.Publish(tx, f, d.now()) }))
}

// gets compares the version that a case is offered, shown and given, and signs that sheet.
func gets(t *testing.T, d *desk, c domain.Case, want forms.Ref) {
	t.Helper()
	code, _, _, _ := want.Split()
	all, err := d.Forms().Sheets(ctx, worker, c.ID)
	ok(t, err)
	offered, _ := domain.First(all.Offered, func(c forms.Card) bool { return c.Code == code })
	shown, err := d.Forms().Newest(ctx, worker, c.ID, code)
	ok(t, err)
	if begun := complete(t, d, c.ID, code); offered.Form != want || shown.Form.Ref() != want || begun.Form != want {
		t.Errorf("offered %s, shown %s, begun %s; want %s", offered.Form, shown.Form.Ref(), begun.Form, want)
	}
}

func TestACaseKeepsTheVersionThatItBeganWith(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	before := opened(t, d)
	publish(t, d, "F2", 1, "2020-01-01", "2026-03-31") // its first day is long past
	publish(t, d, "F2", 2, "2026-04-01", "")
	march := opened(t, d)
	gets(t, d, before, "F2/1")
	d.at(start.AddDate(0, 2, 0))
	gets(t, d, before, "F2/1")
	gets(t, d, march, "F2/1@NASIONAL")
	gets(t, d, opened(t, d), "F2/2@NASIONAL")

	publish(t, d, "F20", 1, "2020-01-01", "") // no case had a version of this before
	gets(t, d, before, "F20/1@NASIONAL")
	publish(t, d, "F20", 2, "2020-01-01", "")
	gets(t, d, before, "F20/1@NASIONAL")
	gets(t, d, march, "F20/2@NASIONAL")
}

func TestACaseKeepsItsVersionAtTheNextBalai(t *testing.T) {
	from, to := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	c := opened(t, from, named("Rahmat"))
	complete(t, from, c.ID, forms.Rapid)
	to.at(start.Add(time.Hour))
	publish(t, to, "F3", 1, "2020-01-01", "")
	var b caseload.Bundle
	ok(t, from.store.View(func(tx domain.Tx) (err error) {
		b, err = from.Export(tx, domaintest.Release(tx, c.ID))
		return err
	}))
	ok(t, to.store.Update(ctx, func(tx domain.Tx) (err error) {
		c, err = to.Adopt(tx, b, caseload.Arrival{Case: id[domain.CaseID]("e"), Handoff: id[domain.HandoffID]("f"), From: "MGL", Epoch: 1})
		return err
	}))
	if shown, err := to.Forms().Newest(ctx, worker, c.ID, "F3"); err != nil || shown.Form.Ref() != "F3/1" {
		t.Errorf("the next balai shows %s: %v", shown.Form.Ref(), err)
	}
}

func TestPublishedServicesAreProposedOnTheirDays(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	if lines, err := d.Care().Catalogue(ctx, worker); err != nil || len(lines) != len(care.Catalogue()) {
		t.Fatalf("%d services come with the program: %v", len(lines), err)
	}
	published := []care.CatalogueLine{{Component: "K7", Name: "tongkat", Until: "2026-03-02"}, {Component: "K7", Name: "skuter", From: "2026-03-03"}}
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error { return d.CareLists().TakeCatalogue(tx, published) }))
	for day, want := range published {
		d.at(start.AddDate(0, 0, day))
		if lines, err := d.Care().Catalogue(ctx, worker); err != nil || len(lines) != 1 || lines[0] != want {
			t.Errorf("on day %d: %v, %v", day, lines, err)
		}
	}
}

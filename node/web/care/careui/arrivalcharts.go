package careui

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care/medchart"
	"serasi/node/office/tasklist"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// answerLater leaves a person's sheet uncompared. The other decisions are the values of medicines.ReturnReport.Changed.
const answerLater = "later"

func decisionField(id domain.CaseID) string { return "putusan-" + string(id) }

func basisField(id domain.CaseID) string { return "basis." + string(id) }

func othersField(id domain.CaseID) string { return "lain-" + string(id) }

// isQuestionField reports whether a field is one of the choices that a browser does not send until it is answered.
func isQuestionField(name string) bool { return name == fieldZone || strings.HasPrefix(name, "obat-") }

func awaitsComparison(a tasklist.ArrivedPerson) bool { return a.Compare }

// An arrivalChart is the chart of one person on the page for many.
type arrivalChart struct {
	medicineDay
	person tasklist.ArrivedPerson
}

// isAwaited is false if a colleague has compared the sheet, or the reader has lost the right to.
func (c arrivalChart) isAwaited() bool { return c.Gives && c.Status.Sheet == medchart.SheetAwaited }

func (v *pageRequest) readArrivalChart(person tasklist.ArrivedPerson) (arrivalChart, error) {
	chart, err := v.medicines().Chart(v.Ctx, v.By, person.Case, "")
	path := paths.Brief(person.Case) + "/obat"
	if person.ReadsFile {
		path = paths.Case(person.Case, "obat")
	}
	show := doseparts.Chart{
		V: v.PageRequest, Path: path, Person: person.Name, Gives: chart.Gives, Keeps: chart.Keeps, SetAside: chart.SetAside,
	}
	return arrivalChart{medicineDay{MedicineChart: chart, show: show}, person}, err
}

func (v *pageRequest) showArrivalCharts(f *ui.Form) error {
	page, err := v.readArrivals(awaitsComparison)
	if err != nil {
		return err
	}
	var charts []arrivalChart
	for _, person := range page.people {
		chart, err := v.readArrivalChart(person)
		if errors.Is(err, domain.NotFound) || errors.Is(err, domain.Forbidden) { // since the list was read
			continue
		}
		if err != nil {
			return err
		}
		if chart.isAwaited() {
			v.fillArrivalChart(f, chart)
			charts = append(charts, chart)
		}
	}
	f.Action = v.Request.URL.RequestURI()
	return v.Show(ui.PageProps{Title: v.T("arrivals.compare.title"), Form: f}, arrivalChartsBody(v, f, page, charts))
}

// fillArrivalChart drops a decision that was made about an older chart, because the form now carries the new basis.
func (v *pageRequest) fillArrivalChart(f *ui.Form, c arrivalChart) {
	if v.Request.Method == http.MethodPost && f.Value(basisField(c.person.Case)) != c.Basis {
		f.Values.Del(decisionField(c.person.Case))
	}
	for _, q := range returnQuestions(c.medicineDay) {
		day := q.Day
		if day == "" {
			day = v.DayOf(v.backAt(c.medicineDay))
		}
		f.SetDate(q.field+"-hari", string(day))
	}
}

func (v *pageRequest) decisionOptions() []ui.Option {
	return v.Options("arrivals.decision", medicines.Unchanged, medicines.Changed, medicines.MaybeChanged, answerLater)
}

// arrivalZones are the zones of all senders on the page, and our own. There are none unless they differ.
func (v *pageRequest) arrivalZones(charts []arrivalChart) (zones []ui.Option) {
	for _, c := range charts {
		for _, zone := range v.sheetZones(c.medicineDay) {
			if !slices.ContainsFunc(zones, func(known ui.Option) bool { return known.Value == zone.Value }) {
				zones = append(zones, zone)
			}
		}
	}
	return zones
}

// splitQuestions separates the doses that were due on the way from the further ones that a sheet may have.
func splitQuestions(m medicineDay) (due, further []returnQuestion) {
	all := returnQuestions(m)
	due = sliceutil.Filter(all, func(q returnQuestion) bool { return !q.isOptional(m) })
	return due, sliceutil.Filter(all, func(q returnQuestion) bool { return q.isOptional(m) })
}

func isAnyAnswered(f *ui.Form, questions []returnQuestion) bool {
	return slices.ContainsFunc(questions, func(q returnQuestion) bool { return f.Value(q.field)+f.Value(q.field+"-jam") != "" })
}

func (v *pageRequest) compareArrivalCharts() error {
	f := v.Form()
	var toPhone []domain.BalaiCode
	saved, err := v.saveArrivals(f, awaitsComparison, decisionField, func(person tasklist.ArrivedPerson) error {
		chart, err := v.readArrivalChart(person)
		if err != nil {
			return err
		}
		if err := v.compareArrivalChart(f, chart); err != nil {
			return err
		}
		if f.Value(decisionField(person.Case)) != medicines.Unchanged && !slices.Contains(toPhone, chart.CameFrom) {
			toPhone = append(toPhone, chart.CameFrom)
		}
		return nil
	})
	if err != nil {
		return err
	}
	calls := i18n.Sentences(sliceutil.Map(toPhone, func(balai domain.BalaiCode) string {
		return v.phoneWords("arrival.phone", "arrival.phone.nonumber", balai)
	})...)
	if f.Bad() {
		f.Words = i18n.Sentences(f.Words, calls)
		return v.showArrivalCharts(f)
	}
	return v.FormDone(f, v.arrivalPath(tasklist.ArrivalMedicinesPath), i18n.Sentences(v.N("arrivals.saved", saved), calls))
}

// compareArrivalChart saves the decision about one person, with the doses of their journey.
func (v *pageRequest) compareArrivalChart(f *ui.Form, c arrivalChart) error {
	id := c.person.Case
	if !c.isAwaited() || f.Value(basisField(id)) != c.Basis {
		return medicines.ErrChanged
	}
	in := medicines.ReturnReport{
		Changed: f.Value(decisionField(id)), Others: f.Value(othersField(id)), Giver: f.Trim("giver"), Basis: c.Basis,
	}
	if in.Changed == medicines.Unchanged {
		in.Matching = c.Brought
	}
	var faults []domain.FieldError
	if in.Doses, faults = v.readAnswers(f, c.medicineDay); len(faults) > 0 {
		return domain.JoinFieldErrors(faults...)
	}
	return v.medicines().CheckReturn(v.Ctx, v.By, id, in)
}

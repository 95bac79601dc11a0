package careui

import (
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// The two pages after an arrival call the use case of one person for each row. A refused row therefore holds up nobody
// else, and the page comes back with the rows that are left. They keep no draft, which would hold several people's data
// outside their cases.

func arrivalRoutes(r router) {
	beds, charts := tasklist.ArrivalBedsPath, tasklist.ArrivalMedicinesPath
	r.Page("GET "+beds, web.Unfilled((*pageRequest).showArrivalBeds), "listArrivals listHouses", domain.AddToCase)
	r.Page("POST "+beds, (*pageRequest).giveArrivalBeds, "admit", domain.AddToCase)
	r.Page("GET "+charts, web.Unfilled((*pageRequest).showArrivalCharts), "listArrivals getMedicines", access.Assist)
	r.Page("POST "+charts, (*pageRequest).compareArrivalCharts, "checkReturn", access.Assist)
}

// fieldArrivals holds the cases that the page showed.
const fieldArrivals = "kasus"

// arrivalGroup is "" on the pages for all arrivals.
func (v *pageRequest) arrivalGroup() string {
	if group := v.Query(tasklist.ArrivalGroupQuery); domain.IsID(group) {
		return group
	}
	return ""
}

func (v *pageRequest) arrivalPath(page string) string {
	return tasklist.ArrivalPath(page, v.arrivalGroup())
}

// An arrivalPage is as many people as one collective referral can have.
type arrivalPage struct {
	people []tasklist.ArrivedPerson
	others tasklist.ArrivalCounts
	rest   parts.Rest
}

// readArrivals returns the visitor's page of the wanted people.
func (v *pageRequest) readArrivals(wanted func(tasklist.ArrivedPerson) bool) (arrivalPage, error) {
	all, err := v.Tasks.Arrivals(v.Ctx, v.By, v.arrivalGroup())
	if err != nil {
		return arrivalPage{}, err
	}
	id := func(a tasklist.ArrivedPerson) string { return string(a.Case) }
	people, rest := parts.LongPageOf(v.PageRequest, sliceutil.Filter(all.People, wanted), id, referral.MaxGroup)
	return arrivalPage{people, all.Others, rest}, nil
}

// saveArrivals calls save for each row of the form in which field is answered, and returns how many it has saved. It puts
// each refusal into f. A row is refused if its person is no longer among the wanted ones.
func (v *pageRequest) saveArrivals(
	f *ui.Form, wanted func(tasklist.ArrivedPerson) bool, field func(domain.CaseID) string, save func(tasklist.ArrivedPerson) error,
) (saved int, err error) {
	all, err := v.Tasks.Arrivals(v.Ctx, v.By, "")
	if err != nil {
		return 0, err
	}
	answered := sliceutil.Filter(ui.Chosen[domain.CaseID](f, fieldArrivals), func(id domain.CaseID) bool {
		return f.Value(field(id)) != "" && f.Value(field(id)) != answerLater
	})
	gone := 0
	for _, id := range answered {
		person, waits := domain.First(all.People, func(a tasklist.ArrivedPerson) bool { return a.Case == id && wanted(a) })
		if !waits {
			gone++
			continue
		}
		refusal := save(person)
		if refusal == nil {
			saved++
		} else if err := v.markArrival(f, person, field(id), refusal); err != nil {
			return saved, err
		}
	}
	switch {
	case len(answered) == 0:
		f.Words = v.T("arrivals.unanswered")
	case gone > 0:
		f.Words = v.N("arrivals.gone", gone)
	}
	if f.Bad() && saved > 0 {
		f.Words = i18n.Sentences(v.N("arrivals.saved", saved), f.Words)
	}
	return saved, nil
}

// markArrival puts the refusal of one row into f, with the person's name. A fault whose field the form lacks goes to
// the row's main field. It returns err if that is a failure of the node.
func (v *pageRequest) markArrival(f *ui.Form, person tasklist.ArrivedPerson, mainField string, err error) error {
	if kind, _ := domain.Explain(err); kind == domain.Internal || kind == domain.Unavailable {
		return err
	}
	own := ui.NewForm(f.Values)
	if !v.MarkFaults(own, err) || len(own.FieldErrors) == 0 {
		own.AddFault(mainField, v.ErrorText(err))
	}
	for _, fault := range own.FieldErrors {
		isOnForm := f.Values.Has(fault.Field) || f.Values.Has(fault.Field+".y") || isQuestionField(fault.Field)
		switch {
		case !isOnForm, fault.Field == mainField: // its label has the name
			f.AddFault(mainField, fault.Words)
		case f.Fault(fault.Field) == "": // a field that all rows share is refused once
			f.AddFault(fault.Field, person.Name+": "+fault.Words)
		}
	}
	return nil
}

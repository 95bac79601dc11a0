package careui

import (
	"net/http"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/tasklist"
	"serasi/node/web/ui"
)

func bedField(id domain.CaseID) string { return "bed-" + string(id) }

func familyBedField(id domain.CaseID, member int) string {
	return domain.IndexedFieldName("family-"+string(id), member)
}

func getsBed(a tasklist.ArrivedPerson) bool { return a.NeedsBed && a.ReadsFile }

func (v *pageRequest) showArrivalBeds(f *ui.Form) error {
	page, err := v.readArrivals(getsBed)
	if err != nil {
		return err
	}
	board, err := v.Care.Board(v.Ctx, v.By)
	if err != nil {
		return err
	}
	if v.Request.Method == http.MethodGet {
		f.SetDate("from", string(v.Today()))
		for id, bed := range suggestBeds(board, page.people) {
			f.Set(bedField(id), string(bed))
		}
	}
	f.Action = v.Request.URL.RequestURI()
	return v.Show(ui.PageProps{Title: v.T("arrivals.beds.title"), Form: f}, arrivalBedsBody(v, f, page, board))
}

// suggestBeds proposes another bed for each person, and counts those before them as their room mates. A family that is
// one case gets no proposal, because its beds belong together.
func suggestBeds(board []care.DormitoryView, people []tasklist.ArrivedPerson) map[domain.CaseID]care.ID {
	board = slices.Clone(board)
	for i := range board {
		board[i].Beds = slices.Clone(board[i].Beds)
	}
	beds := map[domain.CaseID]care.ID{}
	for _, p := range people {
		bed := care.SuggestBed(board, p.Sex, p.Age)
		if bed == "" || p.Family > 0 {
			continue
		}
		beds[p.Case] = bed
		for _, house := range board {
			if i := slices.IndexFunc(house.Beds, func(b care.BedView) bool { return b.Bed.ID == bed }); i >= 0 {
				house.Beds[i].Taken, house.Beds[i].Sex, house.Beds[i].Age = true, p.Sex, p.Age
			}
		}
	}
	return beds
}

// freeBedOptions leaves out the houses for the other sex, if the sex is known. The use case checks the age.
func freeBedOptions(board []care.DormitoryView, sex string) (options []ui.Option) {
	isKnown := sex == "L" || sex == "P"
	for _, h := range board {
		if isKnown && h.House.Sex != "" && h.House.Sex != sex {
			continue
		}
		for _, b := range h.Beds {
			if b.Free() {
				options = append(options, ui.Option{Value: string(b.Bed.ID), Label: bedName(h.House, b.Bed)})
			}
		}
	}
	return options
}

// bedChoices begins with an empty choice, so that a proposed bed can be refused.
func (v *pageRequest) bedChoices(board []care.DormitoryView, sex string) []ui.Option {
	return append([]ui.Option{{Label: v.T("care.choose")}}, freeBedOptions(board, sex)...)
}

func readAdmission(f *ui.Form, person tasklist.ArrivedPerson) care.Admission {
	in := care.Admission{Bed: care.ID(f.Value(bedField(person.Case))), From: domain.Day(f.Date("from"))}
	var further []care.ID
	for member := range person.Family {
		if bed := f.Value(familyBedField(person.Case, member)); bed != "" {
			further = append(further, care.ID(bed))
		}
	}
	if len(further) > 0 {
		in.FamilyBeds = &further
	}
	return in
}

func (v *pageRequest) giveArrivalBeds() error {
	f := v.Form()
	saved, err := v.saveArrivals(f, getsBed, bedField, func(person tasklist.ArrivedPerson) error {
		_, err := v.Care.Admit(v.Ctx, v.By, person.Case, readAdmission(f, person))
		return err
	})
	if err != nil {
		return err
	}
	if f.Bad() {
		return v.showArrivalBeds(f)
	}
	next, err := v.pageAfterBeds()
	if err != nil {
		return err
	}
	return v.FormDone(f, next, v.N("arrivals.saved", saved))
}

// pageAfterBeds leads on to the medicines if the reader has any to compare. Otherwise it shows who still has no bed.
func (v *pageRequest) pageAfterBeds() (string, error) {
	page, err := v.readArrivals(awaitsComparison)
	if len(page.people) > 0 {
		return v.arrivalPath(tasklist.ArrivalMedicinesPath), err
	}
	return v.arrivalPath(tasklist.ArrivalBedsPath), err
}

package batchui

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/batch"
	"serasi/node/web"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/ui"
)

// A recordForm has those fields of a single case's form that can be the same for many people.
type recordForm struct {
	prefix string // of the field names, as in batch.BatchInput
	rows   [][]careparts.Input
}

func (r recordForm) inputs() []careparts.Input { return slices.Concat(r.rows...) }

var recordForms = map[string]recordForm{
	batch.RecordService: {"service.", [][]careparts.Input{
		{{Name: "day", Kind: careparts.InDay}},
		{{Name: "component", Kind: careparts.InPick, List: "component", Codes: care.Components}},
		{{Name: "base", Kind: careparts.InPick, List: "base", Codes: care.Bases}},
		{{Name: "activity"}, {Name: "item", Label: "service.item", Optional: true}},
		{{Name: "amount", Kind: careparts.InNumber, Label: "each.amount", Optional: true}, {Name: "unit", Optional: true}},
		{{Name: "value", Kind: careparts.InNumber, Label: "each.value", Optional: true}, {Name: "provider", Optional: true}},
	}},
	batch.ScheduleVisit: {"visit.", [][]careparts.Input{
		{{Name: "what"}},
		{{Name: "due", Kind: careparts.InDay, Label: "day"}, {Name: "at", Kind: careparts.InTime, Optional: true}},
		{{Name: "place", Optional: true}, {Name: "for", Kind: careparts.InUser, Optional: true}},
	}},
	batch.Close: {"closure.", [][]careparts.Input{
		{{Name: "reason", Kind: careparts.InPick, List: "reason", Codes: endingsButDeath()}},
		{{Name: "outcome", Kind: careparts.InPick, List: "outcome", Label: "outcome.all", Codes: care.Outcomes}},
		{{Name: "day", Kind: careparts.InDay, Label: "leftday"}, {Name: "destination"}},
		{{Name: "after", Optional: true}, {Name: "noAfter", Optional: true}},
	}},
}

func endingsButDeath() []string {
	return slices.DeleteFunc(slices.Clone(domain.Endings), func(reason string) bool { return reason == care.EndedByDeath })
}

func readRecord[T any](f *ui.Form, action string) (*T, error) {
	form := recordForms[action]
	record, err := careparts.Read[T](f.Under(form.prefix), form.inputs())
	faults := domain.FieldErrors(err)
	for i := range faults {
		faults[i].Field = form.prefix + faults[i].Field
	}
	return &record, err
}

func (v *pageRequest) readInput(f *ui.Form, action string) (in batch.BatchInput, err error) {
	switch action {
	case batch.Assign:
		in.Workers = ui.Chosen[domain.UserID](f, "workers")
	case batch.RecordService:
		in.Service, err = readRecord[care.Service](f, action)
	case batch.ScheduleVisit:
		in.Visit, err = readRecord[batch.PlannedVisit](f, action)
		if err == nil {
			err = careparts.DoubtsDay(v.PageRequest, v.Care, f, "visit.due", in.Visit.Due, in.Visit.At)
		}
	case batch.Propose:
		in.Proposal = new(ui.Read[batch.ProposalTerms](f.Under("proposal.")))
	case batch.Review:
		in.Meeting = &batch.ReviewMeeting{Day: domain.Day(f.Date("meeting.day")), Staff: ui.Chosen[domain.UserID](f, "meeting.staff")}
	case batch.Enrol:
		in.Course = care.ID(f.Value("course"))
	case batch.Close:
		in.Closure, err = readRecord[care.Discharge](f, action)
	}
	return in, err
}

// fieldsOf returns the texts of an input by the names of their form fields.
func fieldsOf(in batch.BatchInput) map[string]string {
	fields := map[string]string{"course": string(in.Course)}
	for prefix, record := range map[string]any{"service.": in.Service, "visit.": in.Visit, "proposal.": in.Proposal, "closure.": in.Closure} {
		for name, value := range web.FlatFields(record) {
			fields[prefix+name] = value
		}
	}
	return fields
}

// fillInput is the reverse of readInput.
func fillInput(f *ui.Form, in batch.BatchInput) {
	f.Values["workers"] = domain.StringsOf(in.Workers...)
	if in.Meeting != nil {
		f.Values["meeting.staff"] = domain.StringsOf(in.Meeting.Staff...)
		f.SetDate("meeting.day", string(in.Meeting.Day))
	}
	for name, value := range fieldsOf(in) {
		f.Set(name, value)
		if domain.Day(value).Valid() {
			f.SetDate(name, value)
		}
	}
}

func (v *pageRequest) fillDefaults(f *ui.Form) {
	f.SetDate("service.day", string(v.Today()))
	f.SetDate("closure.day", string(v.Today()))
	f.SetDate("meeting.day", string(v.Today()))
	f.Set("meeting.staff", string(v.By.User))
	f.Set("visit.what", v.T("batch.visit.what"))
	f.Set("course", f.Value("untuk"))
	f.Set("proposal.programme", f.Value("untuk"))
}

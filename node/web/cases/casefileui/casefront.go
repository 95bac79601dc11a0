package casefileui

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/ui"
)

// How much the first page of a case shows; links lead to the rest.
const (
	frontEvents = 8
	frontTasks  = 4
)

func (v *pageRequest) casePage() error {
	if v.Cases.Assistance().ReplacesFile(v.By, v.CaseID()) {
		return v.Redirect(paths.Brief(v.CaseID()))
	}
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	if f.Initials != "" {
		late, err := v.Cases.Notes(v.Ctx, v.By, v.CaseID(), v.Query("dari"), web.PerPage)
		if err != nil {
			return err
		}
		return v.Show(ui.PageProps{Title: v.T("casefile.title"), OwnHead: true}, goneBody(v, f, late))
	}
	if v.AsksForHistory() {
		return v.historyPage(f)
	}
	if f, err = v.CaseFileWithTasks(); err != nil {
		return err
	}
	if f.Situation, err = v.Cases.Situation(v.Ctx, v.By, v.CaseID(), v.Lang); err != nil {
		return err
	}
	if f.ShortPath, err = v.ShortPathOf(f); err != nil {
		return err
	}
	if v.Query("lanjut") != "" {
		return v.toStageWork(f)
	}
	note := v.DraftForm(noteDraft(""), v.CaseID())
	note.Action = v.CasePath("catatan")
	return v.Show(ui.PageProps{Title: v.T("casefile.title"), OwnHead: true}, caseBody(v, f, note))
}

func stopAt(progress ui.Progress, place, note string) referralparts.RouteStop {
	return referralparts.RouteStop{Progress: progress, Title: place, Note: note}
}

// journey is how the person came, which balai were responsible, and where the person is to go.
func (v *pageRequest) journey(f web.CaseFile) []referralparts.RouteStop {
	c := f.Case
	var stops []referralparts.RouteStop
	var offeredTo domain.BalaiCode
	since := ""
	if c.Source != domain.FromBalai {
		since = i18n.ShortDate(v.Ctx, c.Opened)
		if c.Source != "" {
			stops = append(stops, stopAt(ui.Done, format.Capitalize(v.Code("source", c.Source)), since))
		}
	}
	until := func(end time.Time) string {
		if since == "" {
			return v.T("front.until", "day", i18n.ShortDate(v.Ctx, end))
		}
		return v.T("care.span", "from", since, "until", i18n.ShortDate(v.Ctx, end))
	}
	for _, m := range slices.Backward(f.MomentsOf("step")) {
		switch s := m.Step; s.What {
		case domain.WasOffered:
			offeredTo = s.Other
		case domain.WasReceived:
			stops = append(stops, stopAt(ui.Done, v.BalaiName(s.Other), until(s.At)))
			since = i18n.ShortDate(v.Ctx, s.At)
		}
	}
	here := stopAt(ui.Now, v.SiteName, v.T("front.since", "day", cmp.Or(since, i18n.ShortDate(v.Ctx, c.Opened))))
	left := stopAt(ui.Done, v.SiteName, until(c.Ended))
	switch c.State {
	case domain.Arriving:
		here.Progress, here.Note = ui.Later, v.T("front.expected")
		return append(stops, stopAt(ui.Now, v.BalaiName(c.From), v.T("front.responsible")), here)
	case domain.OnOffer:
		return append(stops, here, stopAt(ui.Later, v.BalaiName(offeredTo), v.T("front.offered")))
	case domain.HandedOver:
		return slices.Concat(stops, []referralparts.RouteStop{left}, v.stopsElsewhere(f))
	case domain.Closed:
		return append(stops, left)
	}
	return append(stops, here)
}

// stopsElsewhere are the balai that a case went to from here, and the one that has it now.
func (v *pageRequest) stopsElsewhere(f web.CaseFile) []referralparts.RouteStop {
	if !f.HasMovedOn() {
		return []referralparts.RouteStop{stopAt(ui.Now, v.BalaiName(f.Case.To), "")}
	}
	now := cmp.Or(v.BalaiName(f.Stub.Now), v.T("casefile.movedon"))
	return []referralparts.RouteStop{stopAt(ui.Done, v.BalaiName(f.Case.To), ""), stopAt(ui.Now, now, "")}
}

// readerOptions are the colleagues whom a note may be for.
func (v *pageRequest) readerOptions(f web.CaseFile) []ui.Option {
	options := []ui.Option{{Label: v.T("front.for.nobody")}}
	for _, c := range f.Colleagues {
		if slices.Contains(f.Readers, c.ID) {
			options = append(options, ui.Option{Value: string(c.ID), Label: v.T("front.for", "name", c.Name)})
		}
	}
	return options
}

// carriedNoteFields are those fields of a draft that only the long form of a note shows. The
// note box sends them along, so that a note begun as confidential stays so.
func carriedNoteFields(note *ui.Form) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(note.Values)), func(name string) bool {
		return note.Value(name) == "" || slices.Contains([]string{"text", "kind", "for", "addendum"}, name)
	})
}

func (v *pageRequest) beneficiaryStatus(f web.CaseFile) string {
	if f.Beneficiary {
		return v.T("casefile.beneficiary")
	}
	return v.T("casefile.prospective")
}

// caseChanges are the links that change how a case stands.
func (v *pageRequest) caseChanges(f web.CaseFile) (links parts.NavLinks) {
	c := f.Case
	ended := c.State == domain.Closed || c.State == domain.HandedOver
	registers := f.Can(domain.AddToCase) && v.May(domain.Register) && c.State != domain.Arriving
	mother := !ended && f.Person.Value(domain.DetailSex) == "P" && forms.Childbearing.To(forms.TraitsOf(c, f.Person, v.Now()))
	links.Add(f.MayEdit(), v.CasePath("tahap"), v.T("casefile.stage"))
	links.Add(f.MayAddLate(), v.CasePath("catatan"), v.T("mistake.note"))
	links.Add(f.MayCorrect(), v.CasePath("ubah"), v.T("front.edit"))
	links.Add(f.Can(domain.Assign) && !ended, v.CasePath("tugaskan"), v.T("casefile.assign"))
	links.Add(f.MayEdit() && c.Died == "" && c.Stage < domain.Implementation, v.CasePath("selesai"), v.T("care.settle"))
	links.Add(registers && ended, "/kasus/baru?lagi="+string(c.ID), v.T("casefile.newepisode"))
	links.Add(registers && mother, "/kasus/baru?ibu="+string(c.ID), v.T("casefile.newborn"))
	return links
}

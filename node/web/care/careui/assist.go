package careui

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func assistRoutes(r router) {
	r.Page("GET /dampingan", (*pageRequest).assistedPage, "listAssisted listAssistedCSV", access.Assist)
	r.Page("GET /dampingan/{id}", (*pageRequest).briefPage, "getBrief", access.Assist)
	r.Page("POST /dampingan/{id}", (*pageRequest).addOwnNote, "addOwnNote", access.Assist)
	r.Page("POST /dampingan/{id}/tugas/{row}", (*pageRequest).finishOwnTask, "finishOwnTask", access.Assist)
	ownPartRoutes(r)
	r.Page("GET /ekspedisi", (*pageRequest).dispatchPage, "listDispatches listDispatchesCSV", domain.KeepLetters)
	r.Page("POST /ekspedisi", (*pageRequest).noteDispatch, "noteDispatch", domain.KeepLetters)
}

func (v *pageRequest) assistedPage() error {
	people, err := v.Cases.Assistance().People(v.Ctx, v.By)
	if err != nil {
		return err
	}
	places, err := v.Cases.Assistance().Workplaces(v.Ctx, v.By)
	if err != nil {
		return err
	}
	busy := slices.DeleteFunc(slices.Clone(people), func(p caseload.Assisted) bool { return len(p.Tasks) == 0 })
	onlyBusy := v.Query("saring") == "tugas"
	chips := []ui.NavItem{
		{Href: paths.Assisted, Label: v.T("assist.all"), Count: len(people), Current: !onlyBusy},
		{Href: paths.Assisted + "?saring=tugas", Label: v.T("assist.busy"), Count: len(busy), Current: onlyBusy},
	}
	if onlyBusy {
		people = busy
	}
	if v.WantsTable() {
		return v.TakeAway(caseload.AssistedTable(people, v.Lang), nil)
	}
	if !onlyBusy {
		people = slices.DeleteFunc(people, func(p caseload.Assisted) bool { return careparts.LivesAt(places, p) })
	}
	page, rest := parts.PageOf(v.PageRequest, people, func(p caseload.Assisted) string { return string(p.Case) })
	return v.Show(ui.PageProps{Title: v.T("assist.nav")}, assistedBody(v, chips, places, page, rest))
}

// ownPart is what a profession does beside its notes.
type ownPart struct {
	session   *ui.Form
	medicines *medicineDay // nil: not of a nurse
}

// ownNoteDraft names the draft of a colleague's note. Each correction has its own.
func ownNoteDraft(corrects string) string {
	if !domain.IsID(corrects) {
		return "own note"
	}
	return "own note " + corrects
}

func (v *pageRequest) briefPage() error {
	return v.showBrief(v.DraftForm(ownNoteDraft(v.Query("perbaiki")), v.CaseID()))
}

func (v *pageRequest) showBrief(f *ui.Form) error {
	b, err := careparts.ReadBrief(v.PageRequest, v.Cases)
	if err != nil {
		return err
	}
	part, sent := ownPart{session: v.sessionFormOf(f, b.Sessions)}, f
	if part.session == f {
		f = web.FormTo(paths.Brief(b.Case))
		f.Draft, f.Case = ownNoteDraft(""), b.Case
	}
	leadsDuringSuspension := v.By.Suspended && v.May(domain.WriteCase) // the review page has led them here for the chart
	if b.As == staffing.Nurse || b.GivesDoses || b.ReplacesFile || leadsDuringSuspension {
		if part.medicines, err = v.medicinesIfAllowed(); err != nil {
			return err
		}
	}
	for _, n := range b.Notes {
		if n.Own && string(n.ID) == v.Query("perbaiki") {
			ui.Fill(f, caseload.OwnNote{Kind: n.Kind, Text: n.Text, Corrects: n.ID}, "kind", "text", "corrects")
		}
	}
	f.Set("kind", cmp.Or(f.Value("kind"), caseload.OwnNoteKinds[0]))
	props := ui.PageProps{Title: i18n.Dotted(v.T("assist.nav"), b.Number), OwnHead: true, Form: sent}
	props = careparts.InBrief(v.PageRequest, props, b)
	return v.Show(props, briefBody(v, f, b, part))
}

// bedStep is the step by which the reader of a brief that replaces the file gives a bed, or another one.
func bedStep(b caseload.Brief) stayStep {
	step, _ := domain.First(staySteps, func(s stayStep) bool { return s.living == (b.House != "") })
	return step
}

func (v *pageRequest) correctionLink(n caseload.BriefNote) []ui.NavItem {
	if !n.Own {
		return nil
	}
	q := v.Request.URL.Query()
	q.Set("perbaiki", string(n.ID))
	return []ui.NavItem{{Href: paths.WithQuery(v.Request.URL.Path, q), Label: v.T("assist.correct")}}
}

func (v *pageRequest) addOwnNote() error {
	f := v.DraftForm(ownNoteDraft(v.Form().Value("corrects")), v.CaseID())
	note := ui.Read[caseload.OwnNote](f, "kind", "tellWorker", "corrects")
	note.Text, note.Danger = parts.LongText(f, "text"), danger.Urgent(f.Value("urgent") != "")
	_, err := v.Cases.Assistance().AddNote(v.Ctx, v.By, v.CaseID(), note)
	return v.Finish(f, err, v.showBrief, paths.Brief(v.CaseID()), v.T("casefile.noted", "person", ui.SavedName))
}

func (v *pageRequest) finishOwnTask() error {
	err := v.Cases.Assistance().FinishTask(v.Ctx, v.By, v.CaseID(), care.ID(v.Part("row")))
	back := paths.Local(cmp.Or(v.Form().Value("kembali"), paths.Brief(v.CaseID())))
	return v.Pressed(err, back, v.T("assist.task.finished"))
}

func (v *pageRequest) dispatchPage() error { return v.showDispatches(v.FilterForm("surat")) }

// showDispatches shows the book, or the form for the letter that f names.
func (v *pageRequest) showDispatches(f *ui.Form) error {
	all, err := v.Letters.Dispatches(v.Ctx, v.By)
	if err != nil {
		return err
	}
	waiting, sent := careparts.DispatchesThat(all, false), v.Query("saring") == "terkirim"
	if i := slices.IndexFunc(waiting, func(d letter.Dispatch) bool { return string(d.ID) == f.Value("surat") }); i >= 0 {
		number, line := careparts.DispatchLine(v.PageRequest, waiting[i])
		props := ui.PageProps{Title: v.T("dispatch.do"), Lead: i18n.Dotted(number, line.What), Form: f}
		return v.Show(props, dispatchForm(v, f))
	}
	if v.WantsTable() {
		return v.TakeAway(letter.DispatchTable(careparts.DispatchesThat(all, sent), v.Lang), nil)
	}
	chips := []ui.NavItem{
		{Href: paths.Dispatch, Label: v.T("dispatch.waiting"), Count: len(waiting), Current: !sent},
		{Href: paths.Dispatch + "?saring=terkirim", Label: v.T("dispatch.sent"), Count: len(all) - len(waiting), Current: sent},
	}
	page, rest := parts.PageOf(v.PageRequest, careparts.DispatchesThat(all, sent), func(d letter.Dispatch) string { return string(d.ID) })
	return v.Show(ui.PageProps{Title: v.T("dispatch.title")}, dispatchBody(v, chips, page, rest))
}

func (v *pageRequest) noteDispatch() error {
	f := v.Form()
	_, err := v.Letters.NoteDispatch(v.Ctx, v.By, letter.ID(f.Value("surat")), f.Value("note"))
	return v.Finish(f, err, v.showDispatches, paths.Dispatch, v.T("dispatch.done"))
}

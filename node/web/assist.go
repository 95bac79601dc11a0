package web

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/letter"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const (
	assistedPath = "/dampingan"
	dispatchPath = "/ekspedisi"
)

func (s *Site) assistRoutes() {
	s.page("GET /dampingan", (*visit).assistedPage, "listAssisted listAssistedCSV", access.Assist)
	s.page("GET /dampingan/{id}", unfilled((*visit).showBrief), "getBrief", access.Assist)
	s.page("POST /dampingan/{id}", (*visit).addOwnNote, "addOwnNote", access.Assist)
	s.page("POST /dampingan/{id}/tugas/{row}", (*visit).finishOwnTask, "finishOwnTask", access.Assist)
	s.ownPartRoutes()
	s.page("GET /ekspedisi", (*visit).dispatchPage, "listDispatches listDispatchesCSV", casework.KeepLetters)
	s.page("POST /ekspedisi", (*visit).noteDispatch, "noteDispatch", casework.KeepLetters)
}

func (v *visit) onlyAssists() bool { return v.may(access.Assist) && !v.may(casework.ReadCase) }
func (v *visit) onlyDispatches() bool {
	return v.may(casework.KeepLetters) && !v.may(casework.ReadCase)
}

func briefPath(id casework.CaseID) string { return assistedPath + "/" + string(id) }

// ownDay is what the first page holds for somebody who reads no files.
type ownDay struct {
	people  []caseload.Assisted
	tasks   []ownTask
	letters []letter.Dispatch
}

type ownTask struct {
	caseload.BriefTask
	of caseload.Assisted
}

func (v *visit) ownDay() (day ownDay, err error) {
	if v.onlyAssists() {
		day.people, err = v.cfg.Cases.Assistance().People(v.ctx, v.by)
	}
	if v.onlyDispatches() && err == nil {
		day.letters, err = v.cfg.Letters.Dispatches(v.ctx, v.by)
	}
	day.letters, day.tasks = dispatchesThat(day.letters, false), tasksOf(day.people...)
	return day, err
}

func tasksOf(people ...caseload.Assisted) (list []ownTask) {
	for _, p := range people {
		for _, t := range p.Tasks {
			list = append(list, ownTask{t, p})
		}
	}
	slices.SortStableFunc(list, func(a, b ownTask) int { return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.At, b.At)) })
	return list
}

func (v *visit) ownTaskLine(t ownTask, withName bool) (string, ui.LineProps) {
	p := ui.LineProps{
		When:     words.ShortDate(v.ctx, t.Due.In(v.cfg.Zone)),
		WhenNote: t.At,
		Late:     t.Late > 0,
		Act:      ui.PostTo(briefPath(t.of.Case)+"/tugas/"+string(t.ID), v.t("assist.task.finish")),
	}
	if p.Late {
		p.WhenNote = v.t("assist.task.late")
	}
	if !withName {
		return t.What, p
	}
	p.Href, p.What = briefPath(t.of.Case), t.What
	return t.of.Name, p
}

func (v *visit) assistedPage() error {
	people, err := v.cfg.Cases.Assistance().People(v.ctx, v.by)
	if err != nil {
		return err
	}
	busy := slices.DeleteFunc(slices.Clone(people), func(p caseload.Assisted) bool { return len(p.Tasks) == 0 })
	onlyBusy := v.query("saring") == "tugas"
	chips := []ui.NavItem{
		{Href: assistedPath, Label: v.t("assist.all"), Count: len(people), Current: !onlyBusy},
		{Href: assistedPath + "?saring=tugas", Label: v.t("assist.busy"), Count: len(busy), Current: onlyBusy},
	}
	if onlyBusy {
		people = busy
	}
	if v.wantsTable() {
		return v.takeAway(caseload.AssistedTable(people, v.display.Lang), nil)
	}
	page, next := pageOf(v, people, func(p caseload.Assisted) string { return string(p.Case) })
	return v.show(ui.PageProps{Title: v.t("assist.nav")}, assistedBody(v, chips, page, next))
}

// ownPart is what a profession does beside its notes.
type ownPart struct {
	session   *ui.Form
	medicines *medicineDay // nil: not of a nurse
}

// whereabouts is the bed or the address, or where somebody is who is not in their bed.
func (v *visit) whereabouts(p caseload.Assisted) string {
	if p.Away != nil {
		return v.t("assist.away", "where", v.absence(*p.Away), "bed", p.Where)
	}
	return p.Where
}

func (v *visit) showBrief(f *ui.Form) error {
	b, err := v.readBrief()
	if err != nil {
		return err
	}
	part, sent := ownPart{session: v.sessionFormOf(f, b.Sessions)}, f
	if part.session == f {
		f = formTo(briefPath(b.Case))
	}
	if b.As == access.Nurse {
		if part.medicines, err = v.medicinesIfAllowed(); err != nil {
			return err
		}
	}
	for _, n := range b.Notes {
		if n.Own && string(n.ID) == v.query("perbaiki") {
			ui.Fill(f, caseload.OwnNote{Kind: n.Kind, Text: n.Text, Corrects: n.ID}, "kind", "text", "corrects")
		}
	}
	f.Set("kind", cmp.Or(f.Value("kind"), caseload.OwnNoteKinds[0]))
	props := ui.PageProps{Title: words.Dotted(v.t("assist.nav"), b.Number), OwnHead: true, Form: sent, Frame: briefFrame(v, b)}
	return v.show(props, briefBody(v, f, b, part))
}

func (v *visit) briefHead(b caseload.Brief) ui.PersonProps {
	initials := []rune(strings.NewReplacer(".", "", " ", "").Replace(b.Initials))
	return ui.PersonProps{
		Initials: string(firstItems(initials, 2)),
		About:    words.Sentences(withCapital(joinNonEmpty(v.code("sex", b.Sex), v.yearsOld(b.Age))), excerpt(b.Need, frontNeedLetters)),
		Care:     b.Alert,
		Details:  words.Dotted(b.Number, v.whereabouts(b.Assisted), v.ledBy(b.Worker)),
		Acts:     slices.DeleteFunc([]ui.Act{ui.GoTo(ownIncidentPath(b.Case), v.t("front.incident"))}, func(a ui.Act) bool { return a.LeadsTo(v.r.URL.Path) }),
	}
}

func (v *visit) briefFacts(b caseload.Brief) []ui.Fact {
	facts := []ui.Fact{
		{Label: v.t("assist.language"), Value: b.Language},
		{Label: v.t("assist.phone"), Value: b.Phone},
	}
	if excerpt(b.Need, frontNeedLetters) != b.Need { // the head has only its beginning
		facts = append(facts, ui.Fact{Label: v.t("assist.need"), Value: b.Need})
	}
	for _, f := range b.Facts {
		facts = append(facts, ui.Fact{Label: f.Label, Value: f.Value})
	}
	return where(facts, func(f ui.Fact) bool { return f.Value != "" })
}

func (v *visit) correctionLink(n caseload.BriefNote) []ui.NavItem {
	if !n.Own {
		return nil
	}
	q := v.r.URL.Query()
	q.Set("perbaiki", string(n.ID))
	return []ui.NavItem{{Href: address(v.r.URL.Path, q), Label: v.t("assist.correct")}}
}

func (v *visit) addOwnNote() error {
	f := v.plain()
	note := ui.Read[caseload.OwnNote](f, "kind", "tellWorker", "corrects")
	note.Text = longText(f, "text")
	_, err := v.cfg.Cases.Assistance().AddNote(v.ctx, v.by, v.caseID(), note)
	return v.finish(f, err, v.showBrief, briefPath(v.caseID()), v.t("assist.saved"))
}

func (v *visit) finishOwnTask() error {
	err := v.cfg.Cases.Assistance().FinishTask(v.ctx, v.by, v.caseID(), care.ID(v.part("row")))
	return v.pressed(err, briefPath(v.caseID()), v.t("assist.task.finished"))
}

func dispatchesThat(all []letter.Dispatch, wereSent bool) []letter.Dispatch {
	return where(all, func(d letter.Dispatch) bool { return d.Sent == wereSent })
}

func (v *visit) dispatchLine(d letter.Dispatch) (string, ui.LineProps) {
	p := ui.LineProps{
		What: words.Dotted(v.code("letter.kind", string(d.Kind)), strings.TrimPrefix(d.To, letter.NotTold), d.Note),
		When: words.ShortDate(v.ctx, casework.Day(d.Date).In(v.cfg.Zone)),
	}
	if !d.Sent {
		p.Act = ui.GoTo(dispatchPath+"?surat="+string(d.ID), v.t("dispatch.do"))
	}
	return d.Number, p
}

func (v *visit) dispatchPage() error { return v.showDispatches(v.filterForm("surat")) }

// showDispatches shows the book, or the form for the letter that f names.
func (v *visit) showDispatches(f *ui.Form) error {
	all, err := v.cfg.Letters.Dispatches(v.ctx, v.by)
	if err != nil {
		return err
	}
	waiting, sent := dispatchesThat(all, false), v.query("saring") == "terkirim"
	if i := slices.IndexFunc(waiting, func(d letter.Dispatch) bool { return string(d.ID) == f.Value("surat") }); i >= 0 {
		number, line := v.dispatchLine(waiting[i])
		props := ui.PageProps{Title: v.t("dispatch.do"), Lead: words.Dotted(number, line.What), Form: f}
		return v.show(props, dispatchForm(v, f))
	}
	if v.wantsTable() {
		return v.takeAway(letter.DispatchTable(dispatchesThat(all, sent), v.display.Lang), nil)
	}
	chips := []ui.NavItem{
		{Href: dispatchPath, Label: v.t("dispatch.waiting"), Count: len(waiting), Current: !sent},
		{Href: dispatchPath + "?saring=terkirim", Label: v.t("dispatch.sent"), Count: len(all) - len(waiting), Current: sent},
	}
	page, next := pageOf(v, dispatchesThat(all, sent), func(d letter.Dispatch) string { return string(d.ID) })
	return v.show(ui.PageProps{Title: v.t("dispatch.title")}, dispatchBody(v, chips, page, next))
}

func (v *visit) noteDispatch() error {
	f := v.plain()
	_, err := v.cfg.Letters.NoteDispatch(v.ctx, v.by, letter.ID(f.Value("surat")), f.Value("note"))
	return v.finish(f, err, v.showDispatches, dispatchPath, v.t("dispatch.done"))
}

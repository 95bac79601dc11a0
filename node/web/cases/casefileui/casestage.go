package casefileui

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/ui"
)

func (v *pageRequest) stagePage() error { return v.showStage(v.DraftForm("tahap", v.CaseID())) }

func (v *pageRequest) showStage(form *ui.Form) error {
	ready, err := v.Forms.Readiness(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	form.SetVersion(ready.Version)
	return v.Show(ui.PageProps{Title: v.T("casefile.stage"), Form: form}, stageBody(v, form, ready))
}

func (v *pageRequest) moveStage() error {
	form := v.DraftForm("tahap", v.CaseID())
	if form.Value("stage") == "" {
		form.FieldErrors = []domain.FieldError{{Field: "stage", Words: v.T("ui.chooseone")}}
		return v.showStage(form)
	}
	to, err := strconv.ParseUint(form.Value("stage"), 10, 8)
	if err != nil {
		to = 0 // the use case says which there are
	}
	move := v.Cases.MoveStage
	if seen, err := strconv.ParseUint(form.Value("dari"), 10, 8); err == nil && to < seen {
		move = v.Cases.MoveBack
	}
	_, err = move(v.Ctx, v.By, v.CaseID(), v.Version(), domain.Stage(to), parts.LongText(form, "reason"), domain.Day(form.Date("day")))
	if forms.LacksOf(err) != nil {
		form.Words = v.ErrorText(err)
		return v.showStage(form)
	}
	return v.Finish(form, err, v.showStage, v.CasePath(), v.T("casefile.moved"))
}

// stageWays are the stages that may follow, to choose from.
func (v *pageRequest) stageWays(ready forms.Readiness) (out []ui.Option) {
	for _, way := range ready.Ways {
		hint := v.T("casefile.ready")
		switch n := len(way.Missing); {
		case way.Stage == domain.Termination && ready.Stage < domain.Termination-1:
			hint = v.T("typed.stage.end") // nothing is missing to end early, and yet it is no next step
		case way.Stage < ready.Stage && n == 0:
			hint = v.T("casefile.again")
		case n > 0:
			hint = v.N("casefile.lacks", n)
		}
		out = append(out, ui.Option{Value: strconv.Itoa(int(way.Stage)), Label: parts.StageName(v.PageRequest, way.Stage), Hint: hint})
	}
	return out
}

// needHref is where a need of a case is met.
func (v *pageRequest) needHref(n domain.Need) string {
	if n.Of == domain.Conferred {
		return v.CasePath(n.Page, "baru")
	}
	return v.CasePath(n.Page)
}

// claimsPage takes more of what is said of the person.
func (v *pageRequest) claimsPage() error {
	form := v.DraftForm("klaim", v.CaseID())
	form.Set("kind", v.Query("hal"))
	return v.showClaims(form)
}

func (v *pageRequest) showClaims(form *ui.Form) error {
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	if !f.MayEdit() && !form.Bad() {
		return v.Redirect(v.CasePath("berkas#orang"))
	}
	return v.Show(ui.PageProps{Title: v.T("casefile.claims.add"), Lead: v.T("casefile.claims.intro"), Form: form}, claimForm(v, form))
}

func (v *pageRequest) addClaim() error {
	if v.Form().Value("sebelumnya") != "" {
		return v.takeEarlierIdentity()
	}
	form := v.DraftForm("klaim", v.CaseID())
	c := ui.Read[domain.IdentityDetail](form, "kind", "value", "standing", "source", "village")
	_, warnings, err := v.Cases.AddClaims(v.Ctx, v.By, v.CaseID(), []domain.IdentityDetail{c})
	if v.MarkFaults(form, err) {
		for i, x := range form.FieldErrors {
			form.FieldErrors[i].Field = strings.TrimPrefix(x.Field, "claims.0.")
		}
		return v.showClaims(form)
	}
	if err != nil {
		return err
	}
	told := []string{v.T("casefile.claimed")}
	for _, w := range warnings {
		told = append(told, v.Say(w.Words)+".")
	}
	return v.FormDone(form, v.CasePath("berkas#orang"), strings.Join(told, " "))
}

// notePage takes a progress note (form F6).
func (v *pageRequest) notePage() error {
	old, err := v.toCorrect(v.Query("perbaiki"))
	if err != nil {
		return err
	}
	form := v.DraftForm(noteDraft(old.ID), v.CaseID())
	form.Action = v.Request.URL.RequestURI()
	if old.ID != "" {
		at := old.At.In(v.Zone)
		form.SetDate("at", at.Format(time.DateOnly))
		form.Set("at.t", at.Format("15.04"))
		ui.Fill(form, old, "kind", "text", "place", "profession", "activity", "response", "followUp", "event", "confidential")
	}
	form.Set("kind", "progress")
	if colleague := v.Query("untuk"); colleague != "" {
		form.Values.Set("for", colleague)
	}
	return v.showNote(form)
}

// noteDraft is the name of the draft of a note, or of the correction of one.
func noteDraft(corrects domain.NoteID) string {
	return strings.TrimSpace("catatan " + string(corrects))
}

// toCorrect finds a note of this case; without an id it is an empty one.
func (v *pageRequest) toCorrect(id string) (domain.Note, error) {
	for next := ""; id != ""; {
		page, err := v.Cases.Notes(v.Ctx, v.By, v.CaseID(), next, web.PerPage)
		if err != nil {
			return domain.Note{}, err
		}
		if i := slices.IndexFunc(page.Items, func(n domain.Note) bool { return string(n.ID) == id }); i >= 0 {
			return page.Items[i], nil
		}
		if next = page.Next; next == "" {
			return domain.Note{}, domain.NotFound.Because("there is no such note")
		}
	}
	return domain.Note{}, nil
}

func (v *pageRequest) showNote(form *ui.Form) error {
	f, err := caseparts.FileWithSituation(v.PageRequest, v.Cases)
	if err != nil {
		return err
	}
	title := v.T("casefile.note")
	if v.Query("perbaiki") != "" {
		title = v.T("note.correct.title")
	}
	return v.Show(ui.PageProps{Title: title, Form: form}, noteBody(v, form, f))
}

func (v *pageRequest) addNote() error {
	corrects := domain.NoteID(v.Query("perbaiki"))
	form := v.DraftForm(noteDraft(corrects), v.CaseID())
	form.Action = v.Request.URL.RequestURI()
	n := ui.Read[domain.Note](form, "kind", "for", "place", "profession", "activity", "event", "confidential", "addendum")
	n.Corrects = corrects
	n.Text, n.Response, n.FollowUp = parts.LongText(form, "text"), parts.LongText(form, "response"), parts.LongText(form, "followUp")
	var err error
	if n.At, err = v.Moment(form, "at"); err == nil {
		_, err = v.Cases.Alarms().AddNote(v.Ctx, v.By, v.CaseID(), n, danger.Urgent(form.Value("urgent") != ""))
	}
	if errors.Is(err, domain.Frozen) && !n.Addendum {
		form.Words = v.ErrorText(err)
		return v.showNote(form) // which offers to add it as an addendum
	}
	if err != nil {
		return v.ShowFaults(form, err, v.showNote)
	}
	if corrects != "" {
		return v.FormDone(form, v.CasePath(), v.T("note.corrected"))
	}
	if n.For != "" {
		return v.FormDone(form, v.CasePath(), v.T("front.told", "person", ui.SavedName, "name", v.NameOf(n.For)))
	}
	return v.FormDone(form, v.CasePath(), v.T("casefile.noted", "person", ui.SavedName))
}

func (v *pageRequest) noteKinds() []ui.Option {
	return v.Options("note", caseparts.PlainNoteKinds(v.PageRequest, domain.NoteKinds)...)
}

package web

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (v *visit) stagePage() error { return v.showStage(v.form("tahap", v.caseID())) }

func (v *visit) showStage(form *ui.Form) error {
	ready, err := v.cfg.Forms.Readiness(v.ctx, v.by, v.caseID())
	if err != nil {
		return err
	}
	form.SetVersion(ready.Version)
	return v.show(ui.PageProps{Title: v.t("casefile.stage"), Form: form}, stageBody(v, form, ready))
}

func (v *visit) moveStage() error {
	form := v.form("tahap", v.caseID())
	if form.Value("stage") == "" {
		form.Faults = []casework.Fault{{Field: "stage", Words: v.t("ui.chooseone")}}
		return v.showStage(form)
	}
	to, err := strconv.ParseUint(form.Value("stage"), 10, 8)
	if err != nil {
		to = 0 // the use case says which there are
	}
	move := v.cfg.Cases.MoveStage
	if seen, err := strconv.ParseUint(form.Value("dari"), 10, 8); err == nil && to < seen {
		move = v.cfg.Cases.MoveBack
	}
	_, err = move(v.ctx, v.by, v.caseID(), v.version(), casework.Stage(to), longText(form, "reason"), casework.Day(form.Date("day")))
	if forms.LacksOf(err) != nil {
		form.Words = v.say(err)
		return v.showStage(form)
	}
	return v.finish(form, err, v.showStage, v.casePath(), v.t("casefile.moved"))
}

// stageWays are the stages that may follow, to choose from.
func (v *visit) stageWays(ready forms.Readiness) (out []ui.Option) {
	for _, way := range ready.Ways {
		hint := v.t("casefile.ready")
		switch n := len(way.Missing); {
		case way.Stage == casework.Termination && ready.Stage < casework.Termination-1:
			hint = v.t("typed.stage.end") // nothing is missing to end early, and yet it is no next step
		case way.Stage < ready.Stage && n == 0:
			hint = v.t("casefile.again")
		case n > 0:
			hint = v.n("casefile.lacks", n)
		}
		out = append(out, ui.Option{Value: strconv.Itoa(int(way.Stage)), Label: v.stageName(way.Stage), Hint: hint})
	}
	return out
}

func (v *visit) stageName(s casework.Stage) string { return v.t("stage." + strconv.Itoa(int(s))) }

// needHref is where a need of a case is met.
func (v *visit) needHref(n casework.Need) string {
	if n.Of == casework.Conferred {
		return v.casePath(n.Page, "baru")
	}
	return v.casePath(n.Page)
}

// claimsPage takes more of what is said of the person.
func (v *visit) claimsPage() error { return v.showClaims(v.form("klaim", v.caseID())) }

func (v *visit) showClaims(form *ui.Form) error {
	f, err := v.file()
	if err != nil {
		return err
	}
	if !f.mayEdit() && !form.Bad() {
		return v.to(v.casePath("berkas#orang"))
	}
	return v.show(ui.PageProps{Title: v.t("casefile.claims.add"), Lead: v.t("casefile.claims.intro"), Form: form}, claimForm(v, form))
}

func (v *visit) addClaim() error {
	form := v.form("klaim", v.caseID())
	c := ui.Read[casework.Claim](form, "kind", "value", "standing", "source")
	_, warnings, err := v.cfg.Cases.AddClaims(v.ctx, v.by, v.caseID(), []casework.Claim{c})
	if v.markFaults(form, err) {
		for i, x := range form.Faults {
			form.Faults[i].Field = strings.TrimPrefix(x.Field, "claims.0.")
		}
		return v.showClaims(form)
	}
	if err != nil {
		return err
	}
	told := []string{v.t("casefile.claimed")}
	for _, w := range warnings {
		told = append(told, v.display.Lang.Words(w.Words)+".")
	}
	return v.done(form, v.casePath("berkas#orang"), strings.Join(told, " "))
}

// standingOptions are how sure something can be, the usual one first.
func (v *visit) standingOptions() []ui.Option {
	all := []casework.Standing{
		casework.Stated, casework.Documented, casework.Estimated, casework.Verified, casework.Recording, casework.NotKnown,
	}
	return v.options("standing", stringsIn(all)...)
}

// notePage takes a progress note (form F6).
func (v *visit) notePage() error {
	old, err := v.toCorrect(v.query("perbaiki"))
	if err != nil {
		return err
	}
	form := v.form(noteDraft(old.ID), v.caseID())
	form.Action = v.r.URL.RequestURI()
	if old.ID != "" {
		at := old.At.In(v.cfg.Zone)
		form.SetDate("at", at.Format(time.DateOnly))
		form.Set("at.t", at.Format("15.04"))
		ui.Fill(form, old, "kind", "text", "place", "profession", "activity", "response", "followUp", "event", "confidential")
	}
	form.Set("kind", "progress")
	if colleague := v.query("untuk"); colleague != "" {
		form.Values.Set("for", colleague)
	}
	return v.showNote(form)
}

// noteDraft is the name of the draft of a note, or of the correction of one.
func noteDraft(corrects casework.NoteID) string {
	return strings.TrimSpace("catatan " + string(corrects))
}

// toCorrect finds a note of this case; without an id it is an empty one.
func (v *visit) toCorrect(id string) (casework.Note, error) {
	for next := ""; id != ""; {
		page, err := v.cfg.Cases.Notes(v.ctx, v.by, v.caseID(), next, perPage)
		if err != nil {
			return casework.Note{}, err
		}
		if i := slices.IndexFunc(page.Items, func(n casework.Note) bool { return string(n.ID) == id }); i >= 0 {
			return page.Items[i], nil
		}
		if next = page.Next; next == "" {
			return casework.Note{}, casework.NotFound.Because("there is no such note")
		}
	}
	return casework.Note{}, nil
}

func (v *visit) showNote(form *ui.Form) error {
	f, err := v.fileWithSituation()
	if err != nil {
		return err
	}
	title := v.t("casefile.note")
	if v.query("perbaiki") != "" {
		title = v.t("note.correct.title")
	}
	return v.show(ui.PageProps{Title: title, Form: form}, noteBody(v, form, f))
}

func (v *visit) addNote() error {
	corrects := casework.NoteID(v.query("perbaiki"))
	form := v.form(noteDraft(corrects), v.caseID())
	form.Action = v.r.URL.RequestURI()
	n := ui.Read[casework.Note](form, "kind", "for", "place", "profession", "activity", "event", "confidential", "addendum")
	n.Corrects = corrects
	n.Text, n.Response, n.FollowUp = longText(form, "text"), longText(form, "response"), longText(form, "followUp")
	var err error
	if n.At, err = v.moment(form, "at"); err == nil {
		_, err = v.cfg.Cases.AddNote(v.ctx, v.by, v.caseID(), n)
	}
	if errors.Is(err, casework.Frozen) && !n.Addendum {
		form.Words = v.say(err)
		return v.showNote(form) // which offers to add it as an addendum
	}
	if err != nil {
		return v.showFaults(form, err, v.showNote)
	}
	if corrects != "" {
		return v.done(form, v.casePath(), v.t("note.corrected"))
	}
	if n.For != "" {
		return v.done(form, v.casePath(), v.t("front.told", "name", v.nameOf(n.For)))
	}
	return v.done(form, v.casePath(), v.t("casefile.noted"))
}

// longText is a long text as it is stored.
func longText(form *ui.Form, name string) string {
	return strings.ReplaceAll(form.Trim(name), "\r\n", "\n")
}

// moment reads a day and a time of day, in the zone of the node. Without a day
// it is zero: now. The error is Invalid and names the field.
func (v *visit) moment(form *ui.Form, name string) (time.Time, error) {
	day, clock := form.Date(name), strings.ReplaceAll(form.Trim(name+".t"), ".", ":")
	if day == "" && clock == "" {
		return time.Time{}, nil
	}
	day, clock = cmp.Or(day, string(v.thisDay())), cmp.Or(clock, "12:00")
	t, err := time.ParseInLocation("2006-01-02 15:04", day+" "+clock, v.cfg.Zone)
	if err != nil {
		return t, casework.Faulty(casework.Fault{Field: name, Words: "is not a day and a time such as 14.30"})
	}
	if now := v.now(); form.Trim(name+".t") == "" && t.After(now) && casework.Left(now, t) < 12*time.Hour {
		t = now.UTC() // today, though it is not noon yet
	}
	return t, nil
}

func (v *visit) noteKinds() []ui.Option {
	return v.options("note", v.plainNoteKinds(casework.NoteKinds)...)
}

// ageWords is an age as far as it is known.
func (v *visit) ageWords(b casework.Born) string {
	young, old := b.Age(v.now().In(v.cfg.Zone))
	if old != young {
		return v.t("claim.between", "young", young, "old", old)
	}
	return v.n("claim.years", young)
}

// bornWords is a birth date as far as it is known.
func (v *visit) bornWords(s string) string {
	b, err := casework.ParseBorn(s)
	if err != nil {
		return s
	}
	age := v.ageWords(b)
	if b.First.Equal(b.Last) {
		return words.Date(v.ctx, b.First) + ", " + age
	}
	return strings.ReplaceAll(s, "..", "–") + ", " + age
}

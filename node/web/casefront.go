package web

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// How much the first page of a case shows; links lead to the rest.
const (
	frontNotes       = 4
	frontEvents      = 8
	frontTasks       = 4
	frontNeedLetters = 120
)

func (v *visit) casePage() error {
	f, err := v.file()
	if err != nil {
		return err
	}
	if f.Initials != "" {
		late, err := v.cfg.Cases.Notes(v.ctx, v.by, v.caseID(), "", perPage)
		if err != nil {
			return err
		}
		return v.show(ui.PageProps{Title: v.t("casefile.title"), OwnHead: true}, goneBody(v, f, late.Items))
	}
	if v.asksForHistory() {
		return v.historyPage(f)
	}
	if f, err = v.fileWithWaits(); err != nil {
		return err
	}
	if f.Situation, err = v.cfg.Cases.Situation(v.ctx, v.by, v.caseID(), v.display.Lang); err != nil {
		return err
	}
	if f.short, err = v.shortPathOf(f); err != nil {
		return err
	}
	note := v.form(noteDraft(""), v.caseID())
	note.Action = v.casePath("catatan")
	return v.show(ui.PageProps{Title: v.t("casefile.title"), OwnHead: true}, caseBody(v, f, note))
}

func (v *visit) asksForHistory() bool {
	q := v.r.URL.Query()
	return v.r.URL.Path == v.casePath() && (q.Has("jenis") || q.Has("dari") || q.Has("semua"))
}

// fileWithSituation reads the case of this visit, and how it stands.
func (v *visit) fileWithSituation() (caseFile, error) {
	f, err := v.file()
	if err == nil && f.Initials == "" {
		f.Situation, err = v.cfg.Cases.Situation(v.ctx, v.by, v.caseID(), v.display.Lang)
	}
	return f, err
}

func (f caseFile) mayEdit() bool { return f.Can(casework.WriteCase) && f.Editable() }

func (f caseFile) mayAdd() bool {
	return f.Can(casework.AddToCase) && f.Case.State != casework.HandedOver && f.Case.State != casework.Closed
}

// where returns the wanted items, and leaves the list as it is.
func where[T any](list []T, wanted func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(item T) bool { return !wanted(item) })
}

func firstItems[T any](list []T, n int) []T { return list[:min(n, len(list))] }

func excerpt(text string, letters int) string {
	all := []rune(casework.Visible(text))
	if len(all) <= letters {
		return string(all)
	}
	return string(all[:letters]) + "…"
}

func withCapital(text string) string {
	_, size := utf8.DecodeRuneInString(text)
	return strings.ToUpper(text[:size]) + text[size:]
}

func stopAt(progress ui.Progress, place, note string) routeStop {
	return routeStop{progress: progress, title: place, note: note}
}

// journey is how the person came, which balai were responsible, and where the person is to go.
func (v *visit) journey(f caseFile) []routeStop {
	c := f.Case
	var stops []routeStop
	var offeredTo casework.BalaiCode
	since := ""
	if c.Source != casework.FromBalai {
		since = words.ShortDate(v.ctx, c.Opened)
		if c.Source != "" {
			stops = append(stops, stopAt(ui.Done, withCapital(v.code("source", c.Source)), since))
		}
	}
	until := func(end time.Time) string {
		if since == "" {
			return v.t("front.until", "day", words.ShortDate(v.ctx, end))
		}
		return v.t("care.span", "from", since, "until", words.ShortDate(v.ctx, end))
	}
	for _, m := range slices.Backward(f.momentsOf("step")) {
		switch s := m.Step; s.What {
		case casework.WasOffered:
			offeredTo = s.Other
		case casework.WasReceived:
			stops = append(stops, stopAt(ui.Done, balaiWords(s.Other), until(s.At)))
			since = words.ShortDate(v.ctx, s.At)
		}
	}
	here := stopAt(ui.Now, v.cfg.Name, v.t("front.since", "day", cmp.Or(since, words.ShortDate(v.ctx, c.Opened))))
	left := stopAt(ui.Done, v.cfg.Name, until(c.Ended))
	switch c.State {
	case casework.Arriving:
		here.progress, here.note = ui.Later, v.t("front.expected")
		return append(stops, stopAt(ui.Now, balaiWords(c.From), v.t("front.responsible")), here)
	case casework.OnOffer:
		return append(stops, here, stopAt(ui.Later, balaiWords(offeredTo), v.t("front.offered")))
	case casework.HandedOver:
		return append(stops, left, stopAt(ui.Now, balaiWords(c.To), ""))
	case casework.Closed:
		return append(stops, left)
	}
	return append(stops, here)
}

// readerOptions are the colleagues whom a note may be for.
func (v *visit) readerOptions(f caseFile) []ui.Option {
	options := []ui.Option{{Label: v.t("front.for.nobody")}}
	for _, c := range f.all {
		if slices.Contains(f.Readers, c.ID) {
			options = append(options, ui.Option{Value: string(c.ID), Label: v.t("front.for", "name", c.Name)})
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

func (v *visit) beneficiaryStatus(f caseFile) string {
	if f.Beneficiary {
		return v.t("casefile.beneficiary")
	}
	return v.t("casefile.prospective")
}

// caseChanges are the links that change how a case stands.
func (v *visit) caseChanges(f caseFile) (links navLinks) {
	c := f.Case
	ended := c.State == casework.Closed || c.State == casework.HandedOver
	registers := f.Can(casework.AddToCase) && v.may(casework.Register) && c.State != casework.Arriving
	mother := !ended && f.Person.Value(casework.ClaimSex) == "P" && forms.Childbearing.To(forms.TraitsOf(c, f.Person, v.now()))
	links.add(f.mayEdit(), v.casePath("tahap"), v.t("casefile.stage"))
	links.add(f.mayEdit(), v.casePath("ubah"), v.t("front.edit"))
	links.add(f.Can(casework.Assign) && !ended, v.casePath("tugaskan"), v.t("casefile.assign"))
	links.add(f.mayEdit() && c.Died == "" && c.Stage < casework.Implementation, v.casePath("selesai"), v.t("care.settle"))
	links.add(registers && ended, "/kasus/baru?lagi="+string(c.ID), v.t("casefile.newepisode"))
	links.add(registers && mother, "/kasus/baru?ibu="+string(c.ID), v.t("casefile.newborn"))
	return links
}

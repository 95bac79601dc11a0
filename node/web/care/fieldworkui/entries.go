package fieldworkui

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"serasi/node/care/fieldwork"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/ui"
)

// somebodyNew is the answer that none of the possible duplicates is the person.
const somebodyNew = "baru"

func entryPath(id string) string { return entriesPath + "/" + id }

func (v *pageRequest) entriesPage() error {
	cursor, limit := v.Paging()
	page, err := v.Fieldwork.Waiting(v.Ctx, v.By, cursor, limit)
	return v.Present(err, ui.PageProps{Title: v.T("fieldwork.entries")}, entriesBody(v, page))
}

func (v *pageRequest) entryTitle(e fieldwork.WaitingEntry) string {
	return i18n.Dotted(v.kindName(e.Kind), e.Name, e.Number)
}

// confirmable returns the hidden fields for the entries that can be filed together, each with the reason that the page showed.
func confirmable(entries []fieldwork.WaitingEntry) (pairs []string) {
	for _, e := range entries {
		if e.Reason.IsAboutPhone() {
			pairs = append(pairs, "entry", e.ID+" "+string(e.Reason))
		}
	}
	return pairs
}

func (v *pageRequest) fileSeveral() error {
	if !v.May(domain.AddToCase) {
		return errRole
	}
	filed := 0
	for _, value := range v.Form().Values["entry"] {
		id, reason, _ := strings.Cut(value, " ")
		receipt, err := v.Fieldwork.File(v.Ctx, v.By, id, fieldwork.FieldDecision{Accept: fieldwork.Reason(reason)})
		if err != nil && !errors.Is(err, domain.NotFound) { // else a colleague came first
			return err
		}
		if receipt.Filed {
			filed++
		}
	}
	return v.Done(entriesPath, v.T("fieldwork.filed.count", "count", filed))
}

func (v *pageRequest) showEntry(f *ui.Form) error {
	content, err := v.Fieldwork.Content(v.Ctx, v.By, v.Part("entry"))
	if err != nil {
		return err
	}
	f.SetDate("day", string(v.DayOf(content.At)))
	return v.Show(ui.PageProps{Title: v.T("fieldwork.entry"), Lead: v.entryTitle(content.WaitingEntry), Form: f}, entryBody(v, f, content))
}

func (v *pageRequest) fileEntry() error {
	f := v.Form()
	var receipt fieldwork.FieldReceipt
	decision, err := v.readDecision(f)
	if err == nil {
		receipt, err = v.Fieldwork.File(v.Ctx, v.By, v.Part("entry"), decision)
	}
	told := v.T("fieldwork.filed")
	if !receipt.Filed {
		told = v.T("fieldwork.stillwaits")
	}
	return v.Finish(f, err, v.showEntry, entriesPath, told)
}

func (v *pageRequest) readDecision(f *ui.Form) (fieldwork.FieldDecision, error) {
	d := fieldwork.FieldDecision{Accept: fieldwork.Reason(f.Value("accept")), Day: domain.Day(f.Date("day"))}
	switch chosen := f.Value("case"); {
	case f.Trim("number") != "":
		d.Case = v.Cases.Assistance().CaseNumbered(v.By, f.Trim("number"))
		if d.Case == "" {
			return d, domain.JoinFieldErrors(domain.FieldError{Field: "number", Words: "is not in the list"})
		}
	case chosen == "" && d.Accept == fieldwork.Duplicate:
		return d, domain.JoinFieldErrors(domain.FieldError{Field: "case", Words: "is missing"})
	case chosen != somebodyNew:
		d.Case = domain.CaseID(chosen)
	}
	return d, nil
}

func (v *pageRequest) discardEntry() error {
	return v.Pressed(v.Fieldwork.Discard(v.Ctx, v.By, v.Part("entry")), entriesPath, v.T("fieldwork.discarded"))
}

func (v *pageRequest) entryPicture() error {
	content, err := v.Fieldwork.Content(v.Ctx, v.By, v.Part("entry"))
	if err != nil || len(content.Entry.Picture) == 0 {
		return cmp.Or(err, web.ErrNoPage)
	}
	return v.SendBytes("image/jpeg", content.Entry.Picture)
}

func (v *pageRequest) duplicateOptions(content fieldwork.WaitingContent) (options []ui.Option) {
	for _, d := range content.Duplicates {
		name := i18n.Dotted(caseparts.CardName(d.Card), d.Card.Number)
		options = append(options, ui.Option{Value: string(d.Card.ID), Label: name, Hint: v.AgeAndSex(d.Card)})
	}
	return append(options, ui.Option{Value: somebodyNew, Label: v.T("fieldwork.same.no")})
}

func (v *pageRequest) entryFacts(content fieldwork.WaitingContent) []ui.Fact {
	e := content.Entry
	facts := []ui.Fact{
		{Label: v.T("fieldwork.writer"), Value: content.Writer},
		{Label: v.T("fieldwork.phoneday"), Value: i18n.Date(v.Ctx, e.At)},
	}
	form, answers := v.entryForms(), map[string]forms.Values{string(e.Kind): e.Values}
	if content.Form.Code != "" {
		form, answers = content.Form, e.Answers
		facts = append(facts, ui.Fact{Label: v.kindName(e.Kind), Value: form.Title.In(v.Lang)})
	} else {
		facts = append(facts, rawAnswers(e.Answers)...)
	}
	for _, section := range form.Sections {
		for _, field := range section.Fields {
			if answer := form.Read(field, answers[section.Key], v.Lang); answer != "" {
				facts = append(facts, ui.Fact{Label: field.Label.In(v.Lang), Body: ui.Text(answer)})
			}
		}
	}
	return facts
}

// rawAnswers shows the answers to a form that this node has lost in a restore.
func rawAnswers(answers map[string]forms.Values) (facts []ui.Fact) {
	for _, section := range slices.Sorted(maps.Keys(answers)) {
		for _, key := range slices.Sorted(maps.Keys(answers[section])) {
			facts = append(facts, ui.Fact{Label: key, Value: strings.Join(answers[section][key], ", ")})
		}
	}
	return facts
}

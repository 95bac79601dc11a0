package caseload

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
)

// This file says for each table what staff see as one entry, and who may see it.

func (f *caseTx) ownPerson() (domain.Person, error) {
	return domain.PersonsTable.Row(f.tx, f.c.ID, f.c.Person)
}

func claimEntries(f *caseTx) (list []FileEntry, _ error) {
	own, err := f.ownPerson()
	for _, c := range own.Claims {
		e := rowStamp{At: c.At, By: c.By, Balai: c.Balai}.entry(revocation.RefOfClaim(c))
		e.Claim, e.Text = c.Kind, c.Value
		list = append(list, e)
	}
	return list, err
}

// noteEntries gives each version of a note its earlier versions.
func noteEntries(f *caseTx) ([]FileEntry, error) {
	notes, err := domain.NotesTable.Rows(f.tx, f.c.ID)
	if err != nil {
		return nil, err
	}
	corrected := domain.Corrections(notes)
	return entriesOf(f, domain.NotesTable, func(n domain.Note, e *FileEntry) bool {
		e.Text, e.Movable, e.visibility.Specific = n.Text, corrected[n.ID] == "", n.Confidential
		if n.Kind == incidentNote {
			e.Of = table.CareIncidents
		}
		for _, id := range earlierVersions(notes, n) {
			e.rows = append(e.rows, revocation.RefOf(table.Notes, string(id)))
		}
		return e.Movable || n.Text != omittedVersion
	})
}

func documentEntries(f *caseTx) ([]FileEntry, error) {
	return entriesOf(f, domain.DocumentsTable, func(d domain.Document, e *FileEntry) bool {
		e.Text, e.Movable = d.Title, !lostdocs.IsLost(d)
		return true
	})
}

func consentEntries(f *caseTx) ([]FileEntry, error) {
	return entriesOf(f, domain.ConsentsTable, func(c domain.Consent, e *FileEntry) bool {
		e.Text = joinFilled(", ", c.Purpose, string(c.Recipient))
		if c.Refused {
			e.Change = ChangeRefusal
		}
		return c.Purpose != retractedLabel || c.Withdrawn.IsZero()
	})
}

// stepEntries are the words of the history. The newest line about the alert is left out, because programs read it.
func stepEntries(f *caseTx) ([]FileEntry, error) {
	steps, err := domain.StepsTable.Rows(f.tx, f.c.ID)
	if err != nil {
		return nil, err
	}
	_, alertAt, _ := alertInWords(steps)
	return entriesOf(f, domain.StepsTable, func(s domain.HistoryEntry, e *FileEntry) bool {
		e.Text = s.Words
		setsAlert := strings.HasPrefix(s.Words, alertLead) && s.At.Equal(alertAt)
		return s.Words != "" && s.What != domain.FormSigned && !setsAlert && !tellsOfRetraction(s)
	})
}

func letterEntries(f *caseTx) ([]FileEntry, error) {
	return entriesOf(f, letter.LettersTable, func(l letter.Letter, e *FileEntry) bool {
		e.Text = joinFilled(", ", l.Subject, l.Number)
		return !isRetractedLetter(l)
	})
}

// answerEntries has one entry for each section, with all its versions: a save repeats the answers of the one before.
func answerEntries(f *caseTx) (list []FileEntry, _ error) {
	answers, err := forms.FormAnswersTable.Rows(f.tx, f.c.ID)
	if err != nil {
		return nil, err
	}
	answers = slices.DeleteFunc(answers, func(a forms.SavedSection) bool { return len(a.Values) == 0 })
	for i, a := range answers {
		sheet, form, err := caseforms.SheetOf(f.tx, f.c.ID, a.Sheet)
		if err != nil {
			return nil, err
		}
		row := revocation.RefOf(table.FormAnswers, a.RowID())
		if i == 0 || answers[i-1].Sheet != a.Sheet || answers[i-1].Section != a.Section {
			list = append(list, rowStamp{At: a.At, By: a.By, Balai: a.Balai, Handoff: sheet.Handoff}.entry(row))
		}
		section, _ := form.Section(a.Section)
		e := &list[len(list)-1]
		e.Text, e.rows = form.Title.ID+": "+section.Title.ID, union(e.rows, []revocation.RowRef{row})
		e.include(form, section, a)
	}
	return list, nil
}

func (e *FileEntry) include(form forms.Classified, section forms.Section, a forms.SavedSection) {
	e.hasOthers = e.hasOthers || a.By != e.By
	if p := form.SectionProtection(section, a); p.Specific {
		e.visibility.needs(p.Groups...)
	}
}

func sheetEntries(f *caseTx) ([]FileEntry, error) {
	answers, failed := forms.FormAnswersTable.Rows(f.tx, f.c.ID)
	list, err := entriesOf(f, forms.FormSheetsTable, func(s forms.FormInstance, e *FileEntry) bool {
		form, err := forms.ClassifiedOfCase(f.tx, f.c.ID, s.Form)
		failed = cmp.Or(failed, err)
		e.Text = form.Title.ID
		for _, a := range answers {
			if a.Sheet == s.ID && len(a.Values) > 0 {
				section, _ := form.Section(a.Section)
				e.include(form, section, a)
			}
		}
		return true
	})
	return list, cmp.Or(err, failed)
}

// medicineEntries gives each step of a medicine its later steps, which repeat it.
func medicineEntries(f *caseTx) ([]FileEntry, error) {
	steps, err1 := care.RecordsOf(f.tx, care.MedicinesTable, f.c.ID)
	rounds, err2 := care.RecordsOf(f.tx, care.RoundsTable, f.c.ID)
	list, err3 := entriesOf(f, care.MedicinesTable, func(r care.Record[care.Medicine], e *FileEntry) bool {
		e.Text, e.Medicine = r.Data.InWords(), new(r.Data)
		e.Medicine.Prescription = r.Data.Decoded()
		e.visibility.needs(groupsOfMedicine(steps, r.Data.Line)...)
		e.hasOthers = beginsLine(r, steps) && slices.ContainsFunc(rounds, func(round roundRecord) bool {
			isOfColleague := round.By != r.By && e.takesAlong(round.Balai, f.cfg.Balai)
			return isOfColleague && slices.ContainsFunc(round.Data.Doses, func(d care.Dose) bool { return d.Medicine == r.Data.Line })
		})
		for _, next := range steps {
			isLater := next.Data.Line == r.Data.Line && next.Data.Step > r.Data.Step
			if isLater && e.takesAlong(next.Balai, f.cfg.Balai) {
				e.rows = append(e.rows, revocation.RefOf(table.Medicines, string(next.ID)))
				e.hasOthers = e.hasOthers || next.By != r.By
			}
		}
		return true
	})
	return list, cmp.Or(err1, err2, err3)
}

func groupsOfMedicine(steps []care.Record[care.Medicine], line care.ID) (groups []domain.ConfidentialityGroup) {
	for _, step := range steps {
		if step.Data.Line == line {
			groups = append(groups, step.Data.Confidentiality)
		}
	}
	return groups
}

func roundEntries(f *caseTx) ([]FileEntry, error) {
	steps, err1 := care.RecordsOf(f.tx, care.MedicinesTable, f.c.ID)
	list, err2 := entriesOf(f, care.RoundsTable, func(r care.Record[care.Round], e *FileEntry) bool {
		e.Text = strconv.Itoa(len(r.Data.Doses)) + " dosis, " + r.Data.InWords() // the count survives the cut to an excerpt
		for _, dose := range r.Data.Doses {
			e.Doses = append(e.Doses, EntryDose{Day: r.Data.Day, Dose: dose.Decoded()})
			e.visibility.needs(groupsOfMedicine(steps, dose.Medicine)...)
		}
		return true
	})
	return list, cmp.Or(err1, err2)
}

// circleEntries names people as the case's page does, which keeps a reporter unnamed.
func circleEntries(f *caseTx) ([]FileEntry, error) {
	rows, err1 := care.RecordsOf(f.tx, care.CircleTable, f.c.ID)
	intake, err2 := intakePeopleOf(f.tx, f.c, domain.Indonesian, seesAll)
	circle := Circle{People: intake.with(f.c, rows)}
	list, err3 := entriesOf(f, care.CircleTable, func(r care.Record[care.RelatedPerson], e *FileEntry) bool {
		shown, _ := circle.find(r.ID)
		e.Text, e.visibility.Specific = shown.Name, true
		return true
	})
	return list, cmp.Or(err1, err2, err3)
}

// recordEntries lists any other table of records.
func recordEntries(f *caseTx, t table.Name) (list []FileEntry, _ error) {
	all, err1 := care.Read(f.tx, f.c.ID, t)
	notes, err2 := stored.IDs(f.tx, table.Notes, string(f.c.ID))
	for _, rows := range all.All() {
		for _, r := range rows {
			e := rowStamp{Written: r.Written, By: r.By, Balai: r.Balai, Handoff: r.Handoff}.entry(revocation.RefOf(t, string(r.ID)))
			e.Text, e.visibility, e.Changed = recordText(r.Data), recordVisibility(r), showsChange(r.Data)
			mark, _ := r.Data.(danger.Entry)
			if mark.Handled != nil {
				e.Of = table.CareIncidents
			}
			_, asksToReadNote := slices.BinarySearch(notes, e.ID)
			if mark.Reported == "" && !asksToReadNote { // these two go with their note
				list = append(list, e)
			}
		}
	}
	return list, cmp.Or(err1, err2)
}

func recordVisibility(r care.Record[care.Checked]) visibility {
	v := visibility{Specific: isPrivate(r)}
	switch data := r.Data.(type) {
	case danger.Entry:
		if data.Private() {
			v.needs(data.Group())
		}
	case care.ReportedFact:
		for _, group := range domain.ConfidentialityGroups {
			if data.Tells(func(g domain.ConfidentialityGroup) bool { return g == group }) {
				v.needs(group)
			}
		}
	case care.Allergies:
		for _, group := range domain.ConfidentialityGroups {
			shown := care.AllergiesWithout([]care.Record[care.Allergies]{{Data: data}},
				func(g domain.ConfidentialityGroup) bool { return g == group })
			if len(shown) == 0 || shown[0].Data.To != data.To {
				v.needs(group)
			}
		}
	}
	return v
}

// recordText is enough to recognise a record.
func recordText(data care.Checked) string {
	if worded, is := data.(care.Worded); is {
		return worded.InWords()
	}
	text, _ := json.Marshal(data) // it was read as JSON
	return strings.Join(textsAt(text, "day", "name", "what", "activity", "item", "topic", "account", "goals.aim", "destination",
		"condition", "place", "code", "kind"), ", ")
}

// textsAt returns the strings that a row has at some paths.
func textsAt(row json.RawMessage, paths ...string) (texts []string) {
	var decoded any
	_ = json.Unmarshal(row, &decoded) // what is no JSON has no texts
	for _, path := range paths {
		for _, value := range valuesAt(decoded, path) {
			if text, _ := value.(string); text != "" {
				texts = append(texts, text)
			}
		}
	}
	return texts
}

// valuesAt returns what decoded JSON has at a path, through all lists on the way.
func valuesAt(v any, path string) (all []any) {
	switch v := v.(type) {
	case nil:
	case []any:
		for _, item := range v {
			all = append(all, valuesAt(item, path)...)
		}
	default:
		if path == "" {
			return []any{v}
		}
		object, _ := v.(map[string]any)
		first, rest, _ := strings.Cut(path, ".")
		return valuesAt(object[first], rest)
	}
	return all
}

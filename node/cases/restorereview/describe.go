package restorereview

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/table"
)

// The values of SetAsideEntry.Code that no other list has.
const (
	codeStopped   = "stopped"
	codeWithdrawn = "withdrawn"
)

// careTables may hold a dose, an allergy or a danger. An answer in a form can be any of the last two.
var careTables = []table.Name{
	table.Rounds, table.Medicines, table.Allergies, table.Dangers, table.Protections, table.CareIncidents, table.FormAnswers,
	table.ReportedFacts,
}

// describe returns the saves in a row that differs, or nothing if the row is older than the parting.
// isNew says that the restored node lacks the row. Otherwise it is an edit, which is not taken over.
func (c *comparison) describe(t table.Name, id string, text json.RawMessage, isNew bool) ([]save, error) {
	if t == table.Rounds {
		return c.doses(text)
	}
	var row any
	if err := json.Unmarshal(text, &row); err != nil {
		return nil, err
	}
	e := restorestate.SetAsideEntry{Kind: string(t), At: lastWritten(row), Care: slices.Contains(careTables, t)}
	if e.At.Before(c.since) {
		return nil, nil
	}
	fields, _ := row.(map[string]any)
	author, _ := fields["by"].(string)
	e.By = domain.UserID(author)
	var err error
	if add := details[t]; add != nil {
		err = add(&e, text)
	}
	s := save{entry: e}
	if isNew && slices.Contains(caseload.TakenOverTables, t) {
		s.id, s.row = id, slices.Clone(text)
	}
	return []save{s}, err
}

// timesOfWriting are the fields in which rows say when something was saved.
var timesOfWriting = []string{"written", "at", "changed", "created", "since", "withdrawn", "asked"}

func lastWritten(value any) time.Time {
	times := []time.Time{{}}
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			times = append(times, lastWritten(item))
		}
	case map[string]any:
		for name, field := range value {
			text, _ := field.(string)
			at, err := time.Parse(time.RFC3339Nano, text)
			if err != nil || !slices.Contains(timesOfWriting, name) {
				at = lastWritten(field)
			}
			times = append(times, at)
		}
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

type entry = restorestate.SetAsideEntry

// details add what staff need to enter a save again.
var details = map[table.Name]func(*entry, json.RawMessage) error{
	table.Notes: decoding(func(e *entry, n domain.Note) {
		e.Text = joined(n.Text, n.Activity, n.Response, n.FollowUp)
	}),
	table.Documents: decoding(func(e *entry, d domain.Document) { e.Text = d.Title }),
	table.Allergies: decoding(func(e *entry, r care.Record[care.Allergies]) { e.Text = r.Data.To }),
	table.Circle:    decoding(func(e *entry, r care.Record[care.RelatedPerson]) { e.Care = r.Data.Barred }),
	table.Consents: decoding(func(e *entry, c domain.Consent) {
		if !c.Withdrawn.IsZero() {
			e.Code = codeWithdrawn
		}
	}),
	table.Medicines: decoding(func(e *entry, r care.Record[care.Medicine]) {
		e.Text, e.Confidentiality = joined(r.Data.Name, r.Data.Dose, strings.Join(r.Data.Times, ", ")), groupOf(r.Data)
		if r.Data.Stopped != "" {
			e.Code = codeStopped
		}
	}),
	table.Dangers: decoding(func(e *entry, r care.Record[danger.Entry]) {
		e.Confidentiality = r.Data.Confidentiality
		if sign := r.Data.Raised; sign != nil {
			e.Code, e.Confidentiality = string(sign.Kind), sign.Confidentiality
		}
	}),
}

func decoding[T any](add func(*entry, T)) func(*entry, json.RawMessage) error {
	return func(e *entry, text json.RawMessage) error {
		var row T
		if err := json.Unmarshal(text, &row); err != nil {
			return err
		}
		add(e, row)
		return nil
	}
}

func (c *comparison) doses(text json.RawMessage) (saves []save, _ error) {
	var round care.Record[care.Round]
	if err := json.Unmarshal(text, &round); err != nil {
		return nil, err
	}
	steps, err := care.MedicinesTable.Rows(c.former, round.Case)
	if err != nil {
		return nil, err
	}
	groups := map[care.ID]domain.ConfidentialityGroup{}
	for _, step := range steps {
		groups[step.Data.Line] = cmp.Or(groups[step.Data.Line], groupOf(step.Data))
	}
	for _, d := range round.Data.Doses {
		if d.At.Before(c.since) {
			continue
		}
		s := save{id: string(round.ID), entry: entry{
			Kind: string(table.Rounds), At: d.At, By: round.By, Code: d.Outcome, Care: true,
			Text:            joined(d.What, string(round.Data.Day)+" "+d.Time, d.Remark),
			Confidentiality: cmp.Or(groups[d.Medicine], care.ConfidentialityOfMedicine(d.What)),
		}}
		if round.Balai == c.balai { // another balai sends its own rounds again, whole
			alone := round
			alone.Data.Doses = []care.Dose{d}
			s.row, err = json.Marshal(alone)
			if err != nil {
				return nil, err
			}
		}
		saves = append(saves, s)
	}
	return saves, nil
}

func groupOf(m care.Medicine) domain.ConfidentialityGroup {
	return cmp.Or(m.Confidentiality, care.ConfidentialityOfMedicine(m.Name))
}

func joined(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " · ")
}

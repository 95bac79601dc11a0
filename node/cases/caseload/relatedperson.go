package caseload

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/platform/feature"
)

// indexNumbers lets a search for a number that somebody was given find the case.
func indexNumbers(tx domain.Tx, id domain.CaseID, s care.RelatedPerson) (err error) {
	for _, number := range s.Numbers {
		if err := IndexSenderNumber(tx, id, number); err != nil {
			return err
		}
	}
	return nil
}

// withoutReporters takes out of the person's own copy who asked from home, as its confidential note
// is left out too, and who reported them and asked to stay unnamed.
func (b Bundle) withoutReporters() Bundle {
	var rows []care.Record[care.RelatedPerson]
	_ = json.Unmarshal(b.Care.More[table.Circle], &rows) // what cannot be read is left out
	reporters, sheets := []Contact{}, map[forms.InstanceID]bool{}
	for _, a := range b.Filled.Answers {
		if a.Section == sectionReporter && a.Values.One(fieldUnnamed) == forms.Yes {
			reporters, sheets[a.Sheet] = append(reporters, reporterIn(a.Values)), true
		}
	}
	b.Filled.Answers = clearedCopy(b.Filled.Answers, func(a *forms.SavedSection) {
		if a.Section == sectionReporter && sheets[a.Sheet] {
			a.Values = forms.Values{fieldUnnamed: {forms.Yes}}
		}
	})
	rows = slices.DeleteFunc(rows, func(r care.Record[care.RelatedPerson]) bool {
		is := func(c Contact) bool { return mayBe(r.Data, c) }
		return r.Data.Came == care.ByRequest || r.Data.Unnamed || r.Data.Came != "" && slices.ContainsFunc(reporters, is)
	})
	b.Care.More = maps.Clone(b.Care.More)
	if delete(b.Care.More, table.Circle); len(rows) > 0 {
		b.Care.More[table.Circle], _ = json.Marshal(rows) // they were read as JSON
	}
	return b
}

// samePhone does not mind gaps, nor +62 for 0.
func samePhone(a, b string) bool {
	digits := func(s string) string {
		s = strings.Join(strings.FieldsFunc(s, func(r rune) bool { return r < '0' || r > '9' }), "")
		return strings.TrimPrefix(strings.TrimPrefix(s, "62"), "0")
	}
	return digits(a) != "" && digits(a) == digits(b)
}

func mayBe(s care.RelatedPerson, c Contact) bool {
	return feature.SameName(s.Name, c.Name) || samePhone(s.Phone, c.Phone)
}

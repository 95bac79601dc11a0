package caseload

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
)

// A QuotingLetter is a signed letter that quotes an entry which was entered in error.
type QuotingLetter struct {
	ID     letter.ID        `json:"id"`
	Number string           `json:"number"`
	Balai  domain.BalaiCode `json:"balai" doc:"That wrote it, and alone can replace it"`
	Valid  bool             `json:"valid,omitempty" doc:"It has been neither replaced nor revoked"`
}

// IsQuotedBy reports whether a signed letter quotes the entry, as long as that is marked.
func (row RetractionRow) IsQuotedBy(l letter.Letter) bool {
	return row.InForce() && row.Includes(l)
}

// distinctiveClaims are the identity details that do not stand in a text by chance, as the name of a town may.
var distinctiveClaims = []domain.DetailKind{
	domain.DetailNIK, domain.DetailKK, domain.DetailBPJS, domain.DetailPhone, domain.DetailAddress, domain.DetailMother,
}

// findQuotes notes in row which signed letters quote what was taken out, and returns the phrases that
// reveal a quote. shared are those of the same entry in another case of the person.
func (r *removal) findQuotes(row *RetractionRow, shared []string) (phrases []string, _ error) {
	row.QuotedBy = []letter.ID{}
	if row.Reason == revocation.Duplicate { // what it says is true
		return nil, nil
	}
	person, err1 := r.ownPerson()
	letters, err2 := signedLetters(r.tx, r.c.ID)
	claims := slices.DeleteFunc(slices.Clone(r.claims), func(gone domain.IdentityDetail) bool {
		return slices.ContainsFunc(person.Claims, func(c domain.IdentityDetail) bool { return c.Kind == gone.Kind && c.Value == gone.Value })
	})
	phrases = slices.Clone(shared)
	for _, h := range r.held {
		phrases = append(phrases, r.phrasesOf(h)...)
	}
	for _, c := range claims {
		if slices.Contains(distinctiveClaims, c.Kind) {
			phrases = append(phrases, c.Value)
		}
	}
	for _, l := range letters {
		if !l.Signed().Before(row.Origin.Written) && l.Quotes(phrases, claims) {
			row.QuotedBy = append(row.QuotedBy, l.ID)
		}
	}
	return phrases, cmp.Or(err1, err2)
}

// phrasesOf returns the texts of a row that show in a quote of it.
func (r *removal) phrasesOf(h heldRow) []string {
	switch h.Table {
	case table.Medicines: // their names count however short they are
		return textsAt(h.Row, "data.name")
	case table.Allergies:
		return textsAt(h.Row, "data.to")
	case table.ReportedFacts:
		return textsAt(h.Row, "data.allergy.substance", "data.medicine.name")
	case table.FormAnswers:
		return r.typedAnswers(h)
	}
	return append(h.quotableTexts(), textsAt(h.Row, "data.goals.problem")...)
}

// typedAnswers leaves out the choices of a section, whose codes are everyday words, unless a referral spells them out.
func (r *removal) typedAnswers(h heldRow) (phrases []string) {
	var answer forms.SavedSection
	if json.Unmarshal(h.Row, &answer) != nil {
		return nil
	}
	sheet, _ := forms.FormSheetsTable.Row(r.tx, r.c.ID, answer.Sheet)
	for _, other := range r.held { // the sheet may be taken out with its answers
		if other.Table == table.FormSheets && other.ID == string(answer.Sheet) {
			_ = json.Unmarshal(other.Row, &sheet)
		}
	}
	form, err := forms.OfCase(r.tx, r.c.ID, sheet.Form)
	if err != nil { // a false alarm is better than a missed quote
		return h.quotableTexts()
	}
	section, _ := form.Section(answer.Section)
	phrases = slices.DeleteFunc(h.quotableTexts(), func(text string) bool {
		return slices.ContainsFunc(section.Fields, func(f forms.Field) bool {
			return (f.Kind == forms.FieldChoice || f.Kind == forms.FieldMulti) && slices.Contains(answer.Values[f.Key], text)
		})
	})
	alone := forms.FilledForms{Forms: []forms.Form{form}, Sheets: []forms.FormInstance{sheet}, Answers: []forms.SavedSection{answer}}
	return append(phrases, strings.Split(alone.Health(), ". ")...)
}

// quotingLetters are for readers of the case. That a letter quotes a sensitive entry says nothing of its content.
func (u entryUser) quotingLetters(row RetractionRow) (list []QuotingLetter, _ error) {
	if !u.reads || len(row.QuotedBy)+len(row.Origin.Letters) == 0 {
		return nil, nil
	}
	letters, err := letter.LettersTable.Rows(u.tx, u.c.ID)
	for _, l := range letters {
		if row.IsQuotedBy(l) {
			list = append(list, QuotingLetter{ID: l.ID, Number: l.Number, Balai: l.Balai, Valid: l.IsValid()})
		}
	}
	slices.SortFunc(list, func(a, b QuotingLetter) int { return strings.Compare(a.Number, b.Number) })
	return list, err
}

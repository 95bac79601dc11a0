package report

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// A measure is one assessment of social functioning.
type measure struct {
	at    time.Time
	score float64 // percent
	basis string  // see forms.Form.ScoreBasis
}

// Where form F3 asks for it.
const (
	functioningSection = "keberfungsian"
	functioningScore   = "fungsi"
)

// FunctioningScore is the key of the score of form F3 that the reports read.
const FunctioningScore = functioningScore

// measures reads the social functioning of a person in signed assessments, oldest
// first. One assessment alone says nothing of a change and is not looked at. A report is the same
// for every reader, so it leaves out a score that counts a confidential answer.
func measures(tx domain.Tx, id domain.CaseID, own ownWork, history forms.History) ([]measure, error) {
	sheets, err := forms.FormSheetsTable.Rows(tx, id)
	if err != nil {
		return nil, err
	}
	sheets = slices.DeleteFunc(sheets, func(s forms.FormInstance) bool {
		code, _, _, _ := s.Form.Split()
		return code != forms.Assessment || !own.finished(s)
	})
	if len(sheets) < 2 {
		return nil, nil
	}
	answers, err := forms.FormAnswersTable.Rows(tx, id)
	if err != nil {
		return nil, err
	}
	var out []measure
	for _, s := range sheets {
		form, err := forms.OfCase(tx, id, s.Form)
		if err != nil && !errors.Is(err, domain.NotFound) {
			return nil, err
		}
		a, answered := forms.Latest(answers, s.ID)[functioningSection]
		if err != nil || !answered {
			continue
		}
		classified := forms.Classified{Form: form, History: history}
		for _, score := range classified.OpenScores(a, functioningSection, forms.WithoutGrants) {
			if score.Key == functioningScore && score.Known {
				out = append(out, measure{s.At, score.Value, form.ScoreBasis(functioningScore)})
			}
		}
	}
	slices.SortFunc(out, func(a, b measure) int { return cmp.Or(a.at.Compare(b.at), cmp.Compare(a.score, b.score)) })
	return out, nil
}

// functioningIsProtected reports whether any version of the assessment scores a question that is not ordinary data.
func functioningIsProtected(tx domain.Tx) (bool, error) {
	versions, err := forms.Available(tx)
	if err != nil {
		return false, err
	}
	history, err := forms.HistoryOf(tx, forms.Assessment)
	return slices.ContainsFunc(versions, func(f forms.Form) bool {
		classified := forms.Classified{Form: f, History: history}
		return f.Code == forms.Assessment && classified.ScoreProtection(functioningScore, forms.SavedSection{}).Specific
	}), err
}

// gains weighs how far the social functioning of somebody has risen since it was first assessed with the same questions.
func (k *marker) gains() {
	for i, m := range k.functioning {
		if first, found := domain.First(k.functioning[:i], func(earlier measure) bool { return earlier.basis == m.basis }); found {
			month := k.month(m.at)
			k.put(mark{kind: latest, code: "functioning", first: month, last: month, value: oneDecimal(m.score - first.score)})
		}
	}
}

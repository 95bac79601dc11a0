package report

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// A measure is one assessment of social functioning.
type measure struct {
	at    time.Time
	score float64 // percent
}

// Where form F3 asks for it.
const (
	functioningSection = "keberfungsian"
	functioningScore   = "fungsi"
)

// measures reads how the social functioning of a person was assessed, oldest
// first. One assessment alone says nothing of a change and is not looked at.
func measures(tx casework.Tx, id casework.CaseID) ([]measure, error) {
	sheets, err := stored.Rows[forms.Sheet](tx, table.FormSheets, id)
	if err != nil {
		return nil, err
	}
	sheets = slices.DeleteFunc(sheets, func(s forms.Sheet) bool {
		code, _, balai, _ := s.Form.Split()
		return code != forms.Assessment || balai != ""
	})
	if len(sheets) < 2 {
		return nil, nil
	}
	answers, err := stored.Rows[forms.Answer](tx, table.FormAnswers, id)
	if err != nil {
		return nil, err
	}
	var out []measure
	for _, s := range sheets {
		form, err := forms.OfCase(tx, id, s.Form)
		if err != nil && !errors.Is(err, casework.NotFound) {
			return nil, err
		}
		known := err == nil && !form.IsOwn() // a balai's own score need not mean the same
		a, answered := forms.Latest(answers, s.ID)[functioningSection]
		if !known || !answered {
			continue
		}
		for _, score := range form.ScoresOf(functioningSection, a.Values) {
			if score.Key == functioningScore && score.Known {
				out = append(out, measure{s.At, score.Value})
			}
		}
	}
	slices.SortFunc(out, func(a, b measure) int { return cmp.Or(a.at.Compare(b.at), cmp.Compare(a.score, b.score)) })
	return out, nil
}

// gains weighs how far the social functioning of somebody has risen since it was first assessed, by
// the last assessment of each month.
func (k *marker) gains() {
	for i, m := range k.functioning {
		if i > 0 && (i+1 == len(k.functioning) || k.month(k.functioning[i+1].at) != k.month(m.at)) {
			k.weigh("functioning", k.month(m.at), oneDecimal(m.score-k.functioning[0].score))
		}
	}
}

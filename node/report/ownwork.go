package report

import (
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// ownWork decides which rows of one case count at this balai. A file travels whole, so it also holds the work of other
// balai, which their reports count.
type ownWork struct {
	balai     casework.BalaiCode
	cancelled []casework.HandoffID // transfers to this balai with which the person did not come
}

func ownWorkOf(balai casework.BalaiCode, c casework.Case, steps []casework.Step) ownWork {
	own := ownWork{balai: balai}
	if c.State == casework.Arriving {
		own.cancelled = append(own.cancelled, c.Handoff)
	}
	for _, s := range steps {
		if s.Balai == balai && s.What == casework.WentBack {
			own.cancelled = append(own.cancelled, s.Handoff)
		}
	}
	return own
}

// counts reports whether a row is this balai's work. during is the transfer that was under way when it was written.
func (o ownWork) counts(writer casework.BalaiCode, during casework.HandoffID) bool {
	isOwn := writer == o.balai || writer == ""
	return isOwn && (during == "" || !slices.Contains(o.cancelled, during))
}

// finished is false for a draft, which may still hold the answers of the form before it.
func (o ownWork) finished(s forms.Sheet) bool {
	return !s.Ended().IsZero() && o.counts(s.Balai, s.Handoff)
}

func ownRecords[T any](o ownWork, all []care.Record[T]) []care.Record[T] {
	return slices.DeleteFunc(slices.Clone(all), func(r care.Record[T]) bool { return !o.counts(r.Balai, r.Handoff) })
}

func isInError(c casework.Case) bool {
	c.State = casework.Closed // a merger moves closed cases away, with their reason
	return c.RegisteredInError()
}

// cameHere reports whether the person of a case was ever with this balai under it. Otherwise nothing of the case counts.
func cameHere(tx casework.Tx, c casework.Case, balai casework.BalaiCode) (bool, error) {
	if isInError(c) {
		return false, nil
	}
	if c.State != casework.Arriving && c.State != casework.HandedOver {
		return true, nil
	}
	steps, err := stored.Rows[casework.Step](tx, table.Steps, c.ID)
	return slices.ContainsFunc(steps, func(s casework.Step) bool { return s.Balai == balai && s.Dated() }), err
}

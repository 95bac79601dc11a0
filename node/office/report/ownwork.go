package report

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
)

// ownWork decides which rows of one case count at this balai. A file travels whole, so it also holds the work of other
// balai, which their reports count.
type ownWork struct {
	balai     domain.BalaiCode
	cancelled []domain.HandoffID // transfers to this balai with which the person did not come
}

func ownWorkOf(balai domain.BalaiCode, c domain.Case, steps []domain.HistoryEntry) ownWork {
	own := ownWork{balai: balai}
	if c.State == domain.Arriving {
		own.cancelled = append(own.cancelled, c.Handoff)
	}
	for _, s := range steps {
		if s.Balai == balai && s.What == domain.WentBack {
			own.cancelled = append(own.cancelled, s.Handoff)
		}
	}
	return own
}

// counts reports whether a row is this balai's work. during is the transfer that was under way when it was written.
func (o ownWork) counts(writer domain.BalaiCode, during domain.HandoffID) bool {
	isOwn := writer == o.balai || writer == ""
	return isOwn && (during == "" || !slices.Contains(o.cancelled, during))
}

// finished is false for a draft, which may still hold the answers of the form before it.
func (o ownWork) finished(s forms.FormInstance) bool {
	return !s.Ended().IsZero() && o.counts(s.Balai, s.Handoff)
}

func ownRecords[T any](o ownWork, all []care.Record[T]) []care.Record[T] {
	return slices.DeleteFunc(slices.Clone(all), func(r care.Record[T]) bool { return !o.counts(r.Balai, r.Handoff) })
}

func isInError(c domain.Case) bool {
	c.State = domain.Closed // a merger moves closed cases away, with their reason
	return c.RegisteredInError()
}

// cameHere reports whether the person of a case was ever with this balai under it. Otherwise nothing of the case counts.
func cameHere(tx domain.Tx, c domain.Case, balai domain.BalaiCode) (bool, error) {
	if isInError(c) {
		return false, nil
	}
	if c.State != domain.Arriving && c.State != domain.HandedOver {
		return true, nil
	}
	steps, err := domain.StepsTable.Rows(tx, c.ID)
	return slices.ContainsFunc(steps, func(s domain.HistoryEntry) bool { return s.Balai == balai && s.Dated() }), err
}

package caseload

import (
	"slices"

	"serasi/node/cases/caseload/internal/withdrawals"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

func (f *caseTx) withdrawals() withdrawals.Recorder {
	isForNews := func(c domain.Consent) bool {
		_, news := ProgressRecipient(c)
		return news
	}
	return withdrawals.Recorder{File: f, Facts: f.cfg.Facts, IsForNews: isForNews, HoldsData: f.holdsData}
}

// holdsData reports whether a balai is told by a transfer that is under way, and
// whether it holds data of the case at all.
func (f *caseTx) holdsData(balai domain.BalaiCode) (told, holds bool, err error) {
	if balai == "" {
		return false, false, nil
	}
	if proposed, err := f.proposedTo(balai); err != nil || proposed {
		return false, proposed, err
	}
	list, err := handoffsOf(f.tx, f.c.ID)
	if err != nil {
		return false, false, err
	}
	theirs := slices.DeleteFunc(list, func(h referral.Handoff) bool { return h.To != balai && h.From != balai })
	under := f.c.State == domain.OnOffer || f.c.State == domain.Arriving
	told = under && slices.ContainsFunc(theirs, func(h referral.Handoff) bool { return h.ID == f.c.Handoff })
	holds = slices.ContainsFunc(theirs, func(h referral.Handoff) bool { return h.Stage != "queued" && h.Stage != "" })
	return told, holds, nil
}

// keepConsents runs a change that ends consents, and keeps them as they were.
func (f *caseTx) keepConsents(kind ChangeKind, end func() error) error {
	return versions{f}.keep(kind, allRowsOf(table.Consents, table.Circle, table.Tasks), end)
}

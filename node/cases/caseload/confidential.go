package caseload

import (
	"errors"

	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
)

// notesFor reads some notes of a case as by may read them. A confidential note that by may not read
// is listed without its text: a gap nobody can see would mislead whoever decides about the case.
func (cs *Cases) notesFor(
	tx domain.Tx, by domain.Actor, c domain.Case, index *noteindex.List, some []*noteindex.Outline,
) ([]domain.Note, error) {
	list, err := index.Read(tx, some...)
	if err != nil {
		return nil, err
	}
	var went domain.BalaiCode
	if cs.cfg.LateEntriesReceiver != nil && c.State == domain.HandedOver {
		went = cs.cfg.LateEntriesReceiver(tx, c)
	}
	for i, n := range list {
		if n.Addendum && n.Balai == cs.cfg.Balai {
			list[i].Went = went
		}
		if !n.Confidential || n.By == by.User {
			continue
		}
		switch err := cs.authorizer.MaySee(tx, by, c, domain.Secret, ""); {
		case errors.Is(err, domain.Forbidden):
			list[i] = n.Veiled()
		case err != nil:
			return nil, err
		}
	}
	return list, nil
}

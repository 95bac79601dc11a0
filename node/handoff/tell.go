package handoff

import (
	"serasi/node/access"
	"serasi/node/casework"
)

// tellRefused tells who took a step that it does not count: they prepare a bed, or
// believe that somebody is on the way.
func (svc *Service) tellRefused(tx casework.Tx, r outRow) error {
	if r.By == "" || r.Handoff == "" || svc.cfg.Tell == nil {
		return nil
	}
	rec, err := needRecord(tx, r.Handoff)
	if err != nil {
		return err
	}
	n := access.Notice{
		Kind:  access.NoticeRefused + r.Act,
		Case:  rec.Case,
		About: string(rec.ID),
		By:    string(rec.other()),
	}
	if rec.Case != "" {
		c, err := casework.CaseOf(tx, rec.Case)
		if err != nil {
			return err
		}
		n.Number = c.Number
	}
	return svc.cfg.Tell(tx, n, r.By)
}

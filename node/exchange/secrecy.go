package exchange

import (
	"slices"

	"serasi/node/casework"
)

// may reports whether by may do act with a case. A case that cannot be read allows nothing.
func (svc *Service) may(tx casework.Tx, by casework.Actor, act casework.Action, id casework.CaseID) bool {
	c, err := casework.CaseOf(tx, id)
	return err == nil && svc.cfg.Gate.Check(tx, by, act, &c) == nil
}

// hideClosedRows empties the rows of a colleague's upload that by may not read: those of a secret
// category without its grant, and those for a case that is closed to by.
func (svc *Service) hideClosedRows(tx casework.Tx, by casework.Actor, u Upload, rows []ImportRow) {
	if u.By == by.User {
		return
	}
	reader := svc.reader(u)
	lacksGrant := func(g casework.Secrecy) bool { return !slices.Contains(by.Grants, g) }
	for i, r := range rows {
		if len(r.Cells) == 0 || r.Aside != "" && r.Aside != AsideSheet {
			continue
		}
		secret := slices.ContainsFunc(casework.SecrecyOf(reader.read(r).legacy.Intake.PPKS), lacksGrant)
		if secret || r.For != "" && !svc.may(tx, by, casework.ReadCase, r.For) {
			closed := CellFault{Column: -1, Words: "you may not read this row; whoever uploaded the file can"}
			rows[i] = ImportRow{No: r.No, State: r.State, Faults: []CellFault{closed}}
		}
	}
}

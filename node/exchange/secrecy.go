package exchange

import (
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
)

// may reports whether by may do act with a case. A case that cannot be read allows nothing.
func (svc *Service) may(tx casework.Tx, by casework.Actor, act casework.Action, id casework.CaseID) bool {
	c, err := casework.UnopenedCase(tx, id)
	return err == nil && c.May(tx, svc.cfg.Gate, by, act) == nil
}

// workerOf returns in whose name an import runs, with the grants that hold now. They count only for
// one's own upload: the uploader knows every row, and would learn from the findings who is secret here.
func (svc *Service) workerOf(tx casework.Tx, u Upload) (by casework.Actor, err error) {
	if by = u.Worker.Actor(); by.User != "" && by.User == u.By {
		by.Grants, err = access.GroupsGranted(tx, by.User, svc.now())
	}
	return by, err
}

// hideClosedRows empties the rows of a colleague's upload that by may not read: those of a secret
// category without its grant, and those for or like a case that is closed to by.
func (svc *Service) hideClosedRows(tx casework.Tx, by casework.Actor, u Upload, rows []ImportRow) {
	if u.By == by.User {
		return
	}
	reader := svc.reader(u)
	lacksGrant := func(g casework.Secrecy) bool { return !slices.Contains(by.Grants, g) }
	hidden := func(id casework.CaseID) bool { return !svc.may(tx, by, casework.Find, id) }
	for i, r := range rows {
		if r.Aside != "" && r.Aside != AsideSheet {
			continue
		}
		secret := slices.ContainsFunc(reader.read(r).legacy.Intake.Case().Secrecy, lacksGrant) ||
			r.Case != "" && slices.ContainsFunc(r.Signs, func(s string) bool { return lacksGrant(casework.Secrecy(s)) })
		if secret || slices.ContainsFunc(r.Twins, hidden) || r.For != "" && !svc.may(tx, by, casework.ReadCase, r.For) {
			closed := CellFault{Column: -1, Words: "you may not read this row; whoever uploaded the file can"}
			rows[i] = ImportRow{No: r.No, State: r.State, Faults: []CellFault{closed}}
		}
	}
}

// mayOpenSecrets keeps a colleague from making rows ordinary, and so readable, that are closed to them.
func mayOpenSecrets(by casework.Actor, u Upload, after []ImportQuestion) error {
	for i, q := range after {
		lacksGrant := slices.ContainsFunc(q.Groups, func(g casework.Secrecy) bool { return !slices.Contains(by.Grants, g) })
		was := u.Questions[i].Answer
		opens := q.Answer == answerNo && was != answerNo && lacksGrant ||
			q.About == AskRemarks && q.Answer != was && namesSecrecy(was) && !slices.Contains(by.Grants, casework.Secrecy(was))
		if opens && u.By != by.User {
			return casework.Forbidden.Because("only whoever uploaded the file, or has the grant, can say that these cases are not confidential")
		}
	}
	return nil
}

// mayCheckAgain keeps a colleague with fewer grants from repeating the uploader's dry run. The rows that
// then open would be those of the people who are secret here.
func (svc *Service) mayCheckAgain(tx casework.Tx, by casework.Actor, u Upload) error {
	if u.By == by.User || u.State != ImportChecked {
		return nil
	}
	groups, err := access.GroupsGranted(tx, u.By, u.Changed)
	if slices.ContainsFunc(groups, func(g casework.Secrecy) bool { return !slices.Contains(by.Grants, g) }) {
		return casework.Forbidden.Because("this file was checked with a grant that you do not have; upload it yourself")
	}
	return err
}

package access

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// A new lead, unit or confidentiality group takes a case away from somebody, but the case only says who has it now.
// So each such change also writes a row that says who has lost it, and that row is a revocation.
// A restored node takes the case from them again. It gives it to nobody, because the thief of an old disk can forge a record.

// LostAccessTopic is the topic of the revocations of table.LostAccess. The word is stored.
const LostAccessTopic = "lost access"

// LostUnitOfCase replaces a unit that a case had left in work which a restore has lost. No account has this unit.
const LostUnitOfCase = "Unit kasus hilang saat pemulihan"

// The ids of the rows of table.LostAccess. They are stored.
const (
	lostByLead   = "lead " // and the id of the account
	lostByUnit   = "unit " // and a hash of its name
	lostByOpener = "opener"
	lostByGroup  = "groups" // the row exists once the case has left a group
)

// A LostAccess is one row of table.LostAccess.
type LostAccess struct {
	// Says is revocation.Ended, or empty if the access was given back. For the groups it is a random word that changes
	// whenever the case joins one, because a revocation never names a group.
	Says string `json:"says,omitempty"`
}

var lostAccessTable = stored.Table[LostAccess]{Name: table.LostAccess}

func rowOfLead(c domain.Case) string { return lostByLead + string(c.Lead) }
func rowOfUnit(c domain.Case) string { return lostByUnit + hashOfUnit(c.Unit) }

func isGroupChange(e revocation.Effect) bool {
	id, _ := e.Case()
	return e.Subject() == revocation.CaseSubject(LostAccessTopic, id, lostByGroup)
}

// ReadLostAccess is the Read of the rule with LostAccessTopic.
func ReadLostAccess(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	var row LostAccess
	known, err = lostAccessTable.Get(tx, e.Owner, e.ID, &row)
	return row.Says, known, err
}

// setLostAccess writes a row unless it says that already. It makes no row only to give access back.
func setLostAccess(tx domain.Tx, id domain.CaseID, row, says string) error {
	was, err := lostAccessTable.Row(tx, id, row)
	if err != nil {
		return err
	}
	if was.Says == says {
		return nil
	}
	return lostAccessTable.Put(tx, id, row, LostAccess{Says: says})
}

// NoteLostAccess records who loses a stored case by a change, and who gets it back. by is empty for the node.
func NoteLostAccess(tx domain.Tx, was, now domain.Case, by domain.UserID) error {
	for _, note := range []func(domain.Tx, domain.Case, domain.Case) error{noteNewLead, noteNewUnit, noteNewGroups} {
		if err := note(tx, was, now); err != nil {
			return err
		}
	}
	switch {
	case excludesOpener(now) && !excludesOpener(was):
		return setLostAccess(tx, now.ID, lostByOpener, revocation.Ended)
	case excludesOpener(was) && !excludesOpener(now) && by != "":
		return setLostAccess(tx, now.ID, lostByOpener, "")
	}
	return nil
}

// excludesOpener reports whether whoever opened c needs a grant for it, which they do not while it has no lead.
func excludesOpener(c domain.Case) bool {
	hasOtherLead := c.Lead != "" && c.Lead != c.By
	return c.NeedsGrant() && c.By != "" && hasOtherLead
}

func noteNewLead(tx domain.Tx, was, now domain.Case) error {
	if was.Lead == now.Lead {
		return nil
	}
	if was.Lead != "" {
		if err := setLostAccess(tx, now.ID, rowOfLead(was), revocation.Ended); err != nil {
			return err
		}
	}
	return setLostAccess(tx, now.ID, rowOfLead(now), "")
}

func noteNewUnit(tx domain.Tx, was, now domain.Case) error {
	if was.Unit == now.Unit {
		return nil
	}
	supervisors, err := supervisorsAnd(tx, was, func(account) bool { return false })
	if err != nil {
		return err
	}
	if len(supervisors) > 0 {
		if err := setLostAccess(tx, now.ID, rowOfUnit(was), revocation.Ended); err != nil {
			return err
		}
	}
	return setLostAccess(tx, now.ID, rowOfUnit(now), "")
}

// noteNewGroups is for a case that joins a group after it has left one. Until then the number of its groups, which
// readConfidentiality gives, tells a restored node whether it lacks one.
func noteNewGroups(tx domain.Tx, was, now domain.Case) error {
	leaves, joins := !was.OpensTo(now.Groups()), !now.OpensTo(was.Groups())
	if !leaves && !joins {
		return nil
	}
	var row LostAccess
	hasLeftBefore, err := lostAccessTable.Get(tx, now.ID, lostByGroup, &row)
	switch {
	case err != nil:
		return err
	case !leaves && !hasLeftBefore:
		return nil
	case joins:
		row.Says = newID()
	case !now.NeedsGrant():
		row.Says = ""
	}
	return lostAccessTable.Put(tx, now.ID, lostByGroup, row)
}

// RepeatLostAccess carries out a revocation of table.LostAccess. save stores the case with another lead or unit.
func RepeatLostAccess(tx domain.Tx, c domain.Case, e revocation.Effect, cases CaseRevocations, save func(domain.Case) error) error {
	says, _, err := ReadLostAccess(tx, e)
	if err != nil {
		return err
	}
	switch {
	case says == e.Says:
		return nil
	case e.ID == lostByGroup:
		err = hideInAllGroups(tx, c, cases)
	case e.ID == rowOfLead(c):
		err = removeLead(tx, c, save)
	case e.ID == rowOfUnit(c):
		c.Unit = LostUnitOfCase
		err = save(c)
	}
	if err != nil {
		return err
	}
	return setLostAccess(tx, c.ID, e.ID, e.Says)
}

func hideInAllGroups(tx domain.Tx, c domain.Case, cases CaseRevocations) error {
	if len(c.Groups()) == len(domain.ConfidentialityGroups) {
		return nil
	}
	if err := noteHiddenAgain(tx, c); err != nil {
		return err
	}
	return cases.Hide(tx, c.ID)
}

// removeLead also shuts out whoever opened the case, who needs no grant for a case without a lead.
func removeLead(tx domain.Tx, c domain.Case, save func(domain.Case) error) error {
	c.Lead = ""
	if err := save(c); err != nil {
		return err
	}
	return setLostAccess(tx, c.ID, lostByOpener, revocation.Ended)
}

// withoutLostAccess returns c without the lead and the unit whose loss is pending, and without an opener who has lost it.
func withoutLostAccess(tx domain.Tx, by domain.Actor, c *domain.Case, pending revocation.PendingList) (*domain.Case, error) {
	mayBeOpenerOnly := c.Lead == "" && c.By == by.User
	if len(pending) == 0 && !mayBeOpenerOnly {
		return c, nil
	}
	isPending := func(row string) bool {
		return slices.ContainsFunc(pending, func(p revocation.Pending) bool {
			return p.Subject() == revocation.CaseSubject(LostAccessTopic, c.ID, row)
		})
	}
	opener, err := lostAccessTable.Row(tx, c.ID, lostByOpener)
	if err != nil {
		return c, err
	}
	judged := *c
	if isPending(rowOfLead(*c)) {
		judged.Lead, judged.By = "", ""
	}
	if isPending(rowOfUnit(*c)) {
		judged.Unit = LostUnitOfCase
	}
	if isPending(lostByOpener) || opener.Says != "" {
		judged.By = ""
	}
	return &judged, nil
}

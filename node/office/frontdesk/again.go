package frontdesk

import (
	"strings"

	"serasi/node/domain"
)

// issueOnce is issue, unless the visitor has a number today that is open or has missed its call. Then
// t becomes that ticket, with all that is more pressing now.
func (svc *Service) issueOnce(tx domain.Tx, by domain.Actor, t *Ticket, desk Desk, row visitorRow) error {
	if t.State != Waiting {
		return svc.issue(tx, by, t, desk, row)
	}
	held, said, err := svc.heldToday(tx, row)
	if err != nil {
		return err
	}
	if held.ID == "" {
		return svc.issue(tx, by, t, desk, row)
	}
	if held.State == Left {
		err = undoMiss(tx, &held)
		if err != nil {
			return err
		}
		held.enqueue(desk, svc.now())
	}
	if held.Priority = held.Priority || t.Priority; t.Urgency.Rank() < held.Urgency.Rank() {
		held.Urgency = t.Urgency
	}
	said.Need, said.Alert = addLine(said.Need, row.Need), addLine(said.Alert, row.Alert)
	*t = held
	if err := saveTicket(tx, held); err != nil {
		return err
	}
	return saveVisitor(tx, held.ID, said)
}

// heldToday returns the ticket of the same case or request as row, if it can still be called.
func (svc *Service) heldToday(tx domain.Tx, row visitorRow) (held Ticket, said visitorRow, err error) {
	if row.Case == "" && row.Earlier == "" && row.Request == "" {
		return held, said, nil
	}
	tickets, err := ticketsTable.WithPrefix(tx, domain.NodeOwner, string(svc.cfg.Today()))
	for _, t := range tickets {
		if !t.Open() && t.State != Left {
			continue
		}
		other, err := loadVisitor(tx, t.ID)
		if err != nil || other.Case == row.Case && other.Earlier == row.Earlier && other.Request == row.Request {
			return t, other, err
		}
	}
	return held, said, err
}

func addLine(text, line string) string {
	if strings.Contains(text, line) {
		return text
	}
	return strings.TrimPrefix(text+"\n"+line, "\n")
}

package frontdesk

import (
	"context"
	"errors"
	"fmt"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
)

// Register opens a case from all that a visitor said. A visitor who still waits keeps the place in
// the queue. The error is Conflict if the visit has a case already, or one of caseload's Register.
func (svc *Service) Register(
	ctx context.Context, by domain.Actor, id TicketID, confidentiality []domain.ConfidentialityGroup,
) (opened caseload.Registered, err error) {
	var t Ticket
	var row visitorRow
	err = svc.peek(ctx, by, func(tx *domain.GuardedTx) error {
		t, row, err = loadWithoutCase(tx, id)
		return err
	})
	if err != nil {
		return opened, err
	}
	return svc.openCase(ctx, by, t, row, confidentiality, func(tx domain.Tx, c domain.CaseID) error {
		return svc.link(tx, by, id, c)
	})
}

// RegisterAs is Register for a registration that somebody began from the visit, and then corrected
// and completed. The visitor is its first person.
func (svc *Service) RegisterAs(
	ctx context.Context, by domain.Actor, id TicketID, r caseload.Registration,
) ([]caseload.Registered, error) {
	return svc.cfg.Cases.Forms().RegisterWith(ctx, by, r, func(tx domain.Tx, opened []caseload.Registered) error {
		return svc.link(tx, by, id, opened[0].Case.ID)
	})
}

// Attach says that a visitor has a case that goes on, and tells its worker. The case gets a note
// with text or, if that is empty, with what the visitor said.
func (svc *Service) Attach(
	ctx context.Context, by domain.Actor, id TicketID, c domain.CaseID, text string,
) (card domain.Card, err error) {
	err = svc.cfg.Write(ctx, by, access.ServeCounter, id.auditWords(), func(tx *domain.GuardedTx) error {
		t, row, err := loadWithoutCase(tx, id)
		if err != nil {
			return err
		}
		if text == "" {
			text = visitorRow{Visitor: row.Visitor}.noteText()
		}
		if card, err = svc.tellWorker(tx, by, c, text, t.Urgency); err != nil {
			return err
		}
		return svc.link(tx, by, id, c)
	})
	return card, err
}

func loadWithoutCase(tx domain.Tx, id TicketID) (t Ticket, row visitorRow, err error) {
	if t, err = loadTicket(tx, id); err != nil {
		return t, row, err
	}
	if t.HasCase {
		return t, row, domain.Conflict.Because("the visitor with number %s has a case already", t.Number)
	}
	if row, err = loadVisitor(tx, id); row.Request != "" {
		err = domain.Conflict.Because("this visitor has sent a public request; open the case from that request")
	}
	return t, row, err
}

// link gives a stored ticket its case. That ends the visit of somebody who is at the desk.
func (svc *Service) link(tx domain.Tx, by domain.Actor, id TicketID, c domain.CaseID) error {
	if err := svc.cfg.Authorizer.Check(tx, by, access.ServeCounter, nil); err != nil {
		return err
	}
	t, row, err := loadWithoutCase(tx, id)
	if err != nil {
		return err
	}
	if row, err = svc.moveIntoCase(tx, by, row, c); err != nil {
		return err
	}
	if t.HasCase, t.FollowUp = true, false; t.State == Called {
		err = svc.finish(tx, &t, Registered)
		if err != nil {
			return err
		}
	}
	if err := saveVisitor(tx, id, row); err != nil {
		return err
	}
	return saveTicket(tx, t)
}

// moveIntoCase notes in a case what a registration has no field for, and returns what stays of row.
func (svc *Service) moveIntoCase(tx domain.Tx, by domain.Actor, row visitorRow, c domain.CaseID) (visitorRow, error) {
	row.Visitor = Visitor{Disabled: row.Disabled}
	return visitorRow{Case: c}, svc.cfg.Cases.KeepMessage(tx, by, c, caseload.Message{Text: row.noteText(), Confidential: true})
}

// noteInCase adds the end of a visit to its case, unless that is gone or takes no more notes.
// Whoever ends the visit need not be allowed to know of the case, and learns nothing of it.
func (svc *Service) noteInCase(tx domain.Tx, by domain.Actor, row visitorRow) error {
	if row.Case == "" {
		return nil
	}
	err := svc.cfg.Cases.KeepMessage(tx, by, row.Case, caseload.Message{Text: row.noteText(), Confidential: true})
	if errors.Is(err, domain.NotFound) || errors.Is(err, domain.Conflict) {
		return nil
	}
	return err
}

// openCase registers a visitor, and runs also in the same transaction.
func (svc *Service) openCase(
	ctx context.Context, by domain.Actor, t Ticket, row visitorRow, confidentiality []domain.ConfidentialityGroup,
	also func(domain.Tx, domain.CaseID) error,
) (none caseload.Registered, err error) {
	library, err := svc.cfg.Cases.Forms().Library(ctx, by)
	if err != nil {
		return none, err
	}
	desks, err := svc.Desks(ctx, by)
	if err != nil {
		return none, err
	}
	desk, _ := desks.Desk(t.Desk)
	intakeForm, _ := forms.Current(library, forms.Intake, svc.cfg.Now())
	r := caseload.Registration{
		Intake: domain.Intake{
			Again:           row.Earlier,
			Confidentiality: confidentiality,
			Urgency:         t.Urgency,
			Basis:           IntakeBasis("", t.Urgency),
			Need:            row.Need,
			Alert:           row.Alert,
		},
		People: []caseload.Newcomer{{Claims: row.claims(t.Came.In(svc.cfg.Zone).Year())}},
	}
	r.AnswerIfAsked(intakeForm, "penerimaan", "loket", desk.Name)
	r.AnswerIfAsked(intakeForm, "pelapor", "nama", row.BroughtBy)
	opened, err := svc.cfg.Cases.Forms().RegisterWith(ctx, by, r, func(tx domain.Tx, opened []caseload.Registered) error {
		return also(tx, opened[0].Case.ID)
	})
	if err != nil {
		return none, err
	}
	return opened[0], nil
}

// IntakeBasis returns the legal basis of a new case. chosen may be empty. An emergency cannot wait for
// a consent, so it rests on vital interest, which gives the consent a deadline.
func IntakeBasis(chosen domain.Basis, urgency domain.Urgency) domain.Basis {
	if chosen != "" && chosen != domain.ByConsent {
		return chosen
	}
	if urgency == domain.Within24h {
		return domain.ByVitalInterest
	}
	return domain.ByConsent
}

// claims are what v said of the person in a year.
func (v Visitor) claims(year int) (claims []domain.IdentityDetail) {
	if domain.Visible(v.Name) != "" {
		claims = append(claims, domain.IdentityDetail{Kind: domain.DetailName, Value: v.Name})
	}
	if v.Sex != "" {
		claims = append(claims, domain.IdentityDetail{Kind: domain.DetailSex, Value: v.Sex})
	}
	if v.Born != "" {
		claims = append(claims, domain.IdentityDetail{Kind: domain.DetailBorn, Value: v.Born})
	} else if v.Age != nil {
		years := fmt.Sprintf("%d..%d", year-*v.Age-1, year-*v.Age)
		claims = append(claims, domain.IdentityDetail{Kind: domain.DetailBorn, Value: years, Standing: domain.Estimated})
	}
	return claims
}

package web

import (
	"net/url"
	"regexp"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/counter"
	"serasi/node/web/ui"
)

var ticketShape = regexp.MustCompile(counter.TicketPattern)

// intakeTicket is the visit to the counter that this intake goes on from, or "".
func (v *visit) intakeTicket() counter.TicketID {
	return counter.TicketID(ticketShape.FindString(v.query("tiket")))
}

// intakeDraftName gives each visit a draft of its own, so that nobody else's answers get into it.
func (v *visit) intakeDraftName() string {
	if id := v.intakeTicket(); id != "" {
		return intakeDraft + " " + strings.ToLower(string(id)) // the name of a draft has no capitals
	}
	return intakeDraft
}

// showIntakeOfTicket opens the full form with all that the visitor said at the counter.
func (v *visit) showIntakeOfTicket(form *ui.Form) error {
	t, err := v.cfg.Counter.Ticket(v.ctx, v.by, v.intakeTicket())
	if err != nil {
		return err
	}
	if t.Visitor == nil || t.Request != "" {
		return v.to(ticketPath(t.Ticket))
	}
	return v.showIntakeWith(form, counter.Arrival{Visitor: *t.Visitor, Urgency: t.Urgency, Desk: t.Desk, Case: t.Earlier})
}

// showIntakeOfArrival leads from the form of the counter to the full form, without a number. That
// form looks for the person again, and offers all ways on with somebody who is known.
func (v *visit) showIntakeOfArrival(a counter.Arrival) error {
	form := ui.NewForm(url.Values{"age": {v.plain().Value("age")}, "secrecy": stringsIn(a.Secrecy)})
	form.Action, form.Draft, a.Case = "/kasus/baru", intakeDraft, ""
	return v.showIntakeWith(form, a)
}

func (v *visit) showIntakeWith(form *ui.Form, a counter.Arrival) error {
	desks, err := v.cfg.Counter.Desks(v.ctx, v.by)
	if err != nil {
		return err
	}
	desk, _ := desks.Desk(a.Desk)
	ui.Fill(form, a, "name", "sex", "need", "alert", "urgency")
	form.Set("age", a.Years())
	form.Set("f1.penerimaan.loket", desk.Name)
	if a.BroughtBy != "" {
		form.Set(broughtByField, a.BroughtBy)
	}
	form.Set("_lagi", string(a.Case))
	setIntakeDefaults(form)
	return v.showIntake(form, nil)
}

// registerIntake also gives the visit at the counter its case, if there is a visit.
func (v *visit) registerIntake(r caseload.Registration) ([]caseload.Registered, error) {
	if id := v.intakeTicket(); id != "" {
		return v.cfg.Counter.RegisterAs(v.ctx, v.by, id, r)
	}
	return v.cfg.Forms.Register(v.ctx, v.by, r)
}

// tellWorker leaves the visit alone without a text: the known person is then one of a group.
func (v *visit) tellWorker(c casework.CaseID, m caseload.Message) (casework.Card, error) {
	if id := v.intakeTicket(); id != "" && m.Text != "" {
		return v.cfg.Counter.Attach(v.ctx, v.by, id, c, m.Text)
	}
	return v.cfg.Cases.TellWorker(v.ctx, v.by, c, m)
}

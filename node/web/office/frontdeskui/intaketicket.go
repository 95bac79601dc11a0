package frontdeskui

import (
	"cmp"
	"net/url"
	"regexp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

var ticketShape = regexp.MustCompile(frontdesk.TicketPattern)

// intakeTicket is the visit to the counter that this intake goes on from, or "".
func (v *pageRequest) intakeTicket() frontdesk.TicketID {
	return frontdesk.TicketID(ticketShape.FindString(v.Query("tiket")))
}

// showIntakeOfTicket opens the full form with all that the visitor said at the counter.
func (v *pageRequest) showIntakeOfTicket(form *ui.Form) error {
	t, err := v.FrontDesk.Ticket(v.Ctx, v.By, v.intakeTicket())
	if err != nil {
		return err
	}
	if t.Visitor == nil || t.Request != "" {
		return v.Redirect(ticketPath(t.Ticket))
	}
	form.Set("_lagi", string(t.Earlier))
	if err := v.fillIntake(form, frontdesk.Arrival{Visitor: *t.Visitor, Urgency: t.Urgency, Desk: t.Desk}, true); err != nil {
		return err
	}
	return v.showIntake(form, nil)
}

// Fields of an intake that began at the counter. They say where the person waits afterwards.
const (
	fieldDesk     = "_meja"
	fieldDisabled = "_dahulukan"
)

// intakeOfArrival goes on from the form of the counter: it opens the case, or shows the full form.
// The full form looks for the person again, and offers all ways on with somebody who is known.
func (v *pageRequest) intakeOfArrival(typed *ui.Form, a frontdesk.Arrival) error {
	form := ui.NewForm(url.Values{"age": {typed.Value("age")}, "secrecy": sliceutil.Strings(a.Confidentiality)})
	form.Action, form.Draft = "/kasus/baru", typed.Draft
	form.Set(fieldDesk, a.Desk)
	form.Set(fieldDisabled, typed.Value("disabled"))
	full := typed.Value("lengkap") != ""
	if err := v.fillIntake(form, a, full); err != nil {
		return err
	}
	if full {
		return v.showIntake(form, nil)
	}
	if a.Case != "" {
		cards, err := v.Cases.Cards(v.Ctx, v.By, []domain.CaseID{a.Case})
		if err != nil {
			return err
		}
		if slices.ContainsFunc(cards, caseparts.IsActive) {
			form.Set("sini", string(a.Case))
		} else {
			form.Set("lanjut", string(a.Case))
		}
	}
	return v.intakeOf(form)
}

// fillIntake puts what a visitor said into an intake. The desk is an answer of the full form only.
func (v *pageRequest) fillIntake(form *ui.Form, a frontdesk.Arrival, full bool) error {
	ui.Fill(form, a, "name", "sex", "need", "alert", "urgency")
	form.Set("urgency", string(domain.NotUrgent)) // as the counter takes a blank
	form.Set("age", cmp.Or(a.BornDayFirst(), a.Years()))
	if a.BroughtBy != "" {
		form.Set(broughtByField, a.BroughtBy)
	}
	setIntakeDefaults(form)
	if !full {
		return nil
	}
	desks, err := v.FrontDesk.Desks(v.Ctx, v.By)
	desk, _ := desks.Desk(a.Desk)
	form.Set("f1.penerimaan.loket", desk.Name)
	return err
}

// seatOf says where the person of an intake waits, if they stand at the counter and have no number yet.
func (v *pageRequest) seatOf(form *ui.Form) (seat frontdesk.Seat, waits bool) {
	seat = frontdesk.Seat{Desk: form.Value(fieldDesk), Disabled: form.Value(fieldDisabled) != ""}
	return seat, v.intakeTicket() == "" && (parts.AtCounter(v.PageRequest) || seat.Desk != "")
}

// registerIntake also gives the visit at the counter its case, or the new case its place in the queue.
func (v *pageRequest) registerIntake(form *ui.Form, r caseload.Registration) (list []caseload.Registered, t frontdesk.Ticket, err error) {
	if seat, waits := v.seatOf(form); waits {
		return v.FrontDesk.RegisterSeated(v.Ctx, v.By, seat, r)
	}
	if id := v.intakeTicket(); id != "" {
		list, err = v.FrontDesk.RegisterAs(v.Ctx, v.By, id, r)
	} else {
		list, err = v.Forms.Register(v.Ctx, v.By, r)
	}
	return list, t, err
}

// tellWorker leaves the visit alone without a text: the known person is then one of a group.
func (v *pageRequest) tellWorker(form *ui.Form, c domain.CaseID, m caseload.Message) (card domain.Card, t frontdesk.Ticket, err error) {
	if seat, waits := v.seatOf(form); waits && parts.AtCounter(v.PageRequest) {
		return v.FrontDesk.AnnounceSeated(v.Ctx, v.By, seat, c, m)
	}
	if id := v.intakeTicket(); id != "" && m.Text != "" {
		card, err = v.FrontDesk.Attach(v.Ctx, v.By, id, c, m.Text)
	} else {
		card, err = v.Cases.TellWorker(v.Ctx, v.By, c, m)
	}
	return card, t, err
}

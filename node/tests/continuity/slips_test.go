package continuity

import (
	"fmt"
	"net/http"
	"slices"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/tests/nodetest"
)

const orderTakenBack = "takes back an order on which the destination has built"

// makeSlip lets staff write, most often while two balai have the case.
func (w *world) makeSlip(p *person) {
	isSettled := p.sleepsAt != nil && p.shownAt == p.sleepsAt && w.nurseMaySee(p, p.sleepsAt)
	if p.isLost || !isSettled || p.death != nil || p.sleepsAt.isOff {
		return
	}
	if x := p.transfer; x != nil && x.lapsed == w.day { // the check of that day is about the deadline alone
		return
	}
	slips, percent := []func(*person){w.replaceOrder, w.barVisitor, w.reportDanger}, 3
	switch isAway := p.sleepsAt != p.responsible; {
	case isAway && w.inTouch(p.transfer):
		slips = append(slips, w.takeBackOrder, w.takeBackOrder, w.stopFromAfar, w.takeBackContact, w.takeBackContact)
		percent = 25
	case isAway && !p.responsible.isOff:
		slips, percent = append(slips, w.stopFromAfar), 50
	case !w.reaches(p.sleepsAt):
		percent = 50
	}
	if w.chance(percent) {
		slips[w.random.IntN(len(slips))](p)
		w.settle()
	}
}

func order(name string, units int) object {
	return object{"name": name, "dose": fmt.Sprint(units, " unit"), "prescriber": "dr. Laksmi", "times": []string{doseTime}}
}

func (w *world) prescribe(p *person, b *balai) {
	b.Must(lead, http.MethodPost, p.path(b, "/medicines"), order("Insulin", 10), nil)
	p.prescriber = b
}

func (b *balai) chart(p *person) (chart medicines.MedicineChart) {
	b.Must(lead, http.MethodGet, p.path(b, "/medicines"), nil, &chart)
	return chart
}

// step sends the next step of a line. action is "/stop" or "/continue".
func (b *balai) step(p *person, line medchart.LineStatus, action string, body any) {
	b.Must(lead, http.MethodPost, p.path(b, "/medicines/"+string(line.Line)+action), nodetest.At{Version: line.Step, Body: body}, nil)
}

// takeBack marks an entry as entered in error. It reports whether there was one.
func (b *balai) takeBack(p *person, id care.ID) bool {
	var entries domain.Page[caseload.FileEntry]
	b.Must(head, http.MethodGet, p.path(b, "/entries?id="+string(id)), nil, &entries)
	if len(entries.Items) == 0 {
		return false
	}
	b.Must(head, http.MethodPost, p.path(b, "/retractions"), object{"entry": id, "reason": "wrong-content"}, nil)
	return true
}

// replaceOrder stops the medicine where the person is. The next round begins a new order.
func (w *world) replaceOrder(p *person) {
	b := p.sleepsAt
	for _, line := range b.chart(p).Status.Lines {
		b.step(p, line, "/stop", object{"why": "diganti dokter"})
		p.decided[item{"order", string(line.Line)}] = true
	}
	w.record(p, b, "stops the medicine")
}

// stopFromAfar is the sender's decision. The destination must be told of it, but the sender need not be if she comes back.
func (w *world) stopFromAfar(p *person) {
	sender := p.responsible
	for _, line := range sender.chart(p).Status.Lines {
		sender.step(p, line, "/stop", object{"why": "hasil laboratorium"})
		if !w.losesDisk(sender) {
			p.stoppedFromAfar[item{"order", string(line.Line)}] = sender
		}
		w.record(p, sender, "stops the medicine from afar")
	}
}

// takeBackOrder is the sender's answer to a phone call: the destination has corrected its amount.
func (w *world) takeBackOrder(p *person) {
	b, sender := p.sleepsAt, p.responsible
	for _, line := range b.chart(p).Status.Lines {
		if p.prescriber != sender {
			continue
		}
		corrected := nodetest.At{Version: line.Step, Body: order("Insulin", 14)}
		b.Must(lead, http.MethodPut, p.path(b, "/medicines/"+string(line.Line)), corrected, nil)
		w.settle()
		if sender.takeBack(p, line.Line) {
			p.prescriber = b
			p.built[item{"order", string(line.Line)}] = true
			w.record(p, sender, orderTakenBack)
			w.followWithdrawal(p)
		}
	}
}

// followWithdrawal ends a second offer that the node has withdrawn, because it held an entry that was taken back.
func (w *world) followWithdrawal(p *person) {
	x := p.transfer
	if !x.isOffered {
		return
	}
	w.settle()
	if x.from.Handoff(x.id).Stage == "withdrawn" {
		w.endOffer(p, "withdrawn")
	}
}

func (w *world) visitor() object {
	return object{"name": fmt.Sprintf("Karto %c%c", 'A'+w.day/26, 'a'+w.day%26), "relation": "tetangga"}
}

func (w *world) barVisitor(p *person) {
	b, visitor := p.sleepsAt, w.visitor()
	visitor["barred"] = true
	b.Must(lead, http.MethodPost, p.path(b, "/people"), visitor, nil)
	w.record(p, b, "bars a visitor")
}

// takeBackContact takes two turns. The sender enters a contact, whom the destination bars. Then the sender takes it back.
func (w *world) takeBackContact(p *person) {
	b, x := p.sleepsAt, p.transfer
	if x.contact != "" {
		if x.from.takeBack(p, x.contact) {
			p.built[item{"ban", string(x.contact)}] = true
			w.record(p, x.from, "takes back a contact whom the destination has barred")
			w.followWithdrawal(p)
		}
		x.contact = ""
		return
	}
	var contact caseload.RelatedPersonView
	visitor := w.visitor()
	x.from.Must(lead, http.MethodPost, p.path(x.from, "/people"), visitor, &contact)
	w.cluster.WaitFor("the contact at the destination", func() bool {
		return slices.ContainsFunc(b.contacts(p), func(a caseload.RelatedPersonView) bool { return a.ID == contact.ID })
	})
	visitor["barred"] = true
	b.Must(lead, http.MethodPut, p.path(b, "/people/"+string(contact.ID)), nodetest.At{Version: contact.Version, Body: visitor}, nil)
	x.contact = contact.ID
	w.record(p, b, "bars the sender's contact")
}

func (w *world) reportDanger(p *person) {
	b := p.sleepsAt
	b.Must(lead, http.MethodPost, p.path(b, "/incident-reports"), object{"event": "kekerasan", "account": "Dipukul tamu"}, nil)
	w.record(p, b, "reports violence")
}

// giveDoses is the round. On some days nobody does it.
func (w *world) giveDoses(p *person) {
	b := p.sleepsAt
	isListed := p.isInCare() && !p.isLost && !b.isOff
	if !isListed || w.chance(15) {
		return
	}
	row, isShown := b.today.residents[p.cases[b]]
	if !isShown {
		return
	}
	status := row.Medicines.Status
	switch {
	case len(status.Lines) == 0:
		w.prescribe(p, b)
		w.record(p, b, "orders the medicine")
	case !status.BackAt.IsZero() || status.Sheet == medchart.SheetAwaited:
		b.Must(nurse, http.MethodPost, p.path(b, "/doses/return"), object{"changed": "no"}, nil)
	case len(status.Lines[0].Holds) > 0:
		b.step(p, status.Lines[0], "/continue", nil)
	}
	if p.transfer == nil && w.reaches(b) && w.day%7 != 0 { // at quiet times, more doses only make the run slower
		return
	}
	for _, dose := range offeredDoses(row) {
		given := medicines.NewDose{Medicine: dose.Medicine, Time: dose.Time, Outcome: care.DoseTaken, IfOffered: true}
		b.Must(nurse, http.MethodPost, p.path(b, "/doses"), given, nil)
		p.shown[item{"dose", string(w.date())}] = true
		b.lastDose = w.day
		w.counts["doses"]++
	}
}

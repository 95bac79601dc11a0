package frontdesk_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/frontdesk"
	"serasi/node/platform/access"
)

var darmi = frontdesk.Visitor{Name: "Darmi", Sex: "P", Age: new(74), Need: "obat habis", BroughtBy: "Joko", Disabled: true, Alert: "kejang"}

func TestOnlyTheNeedIsRequired(t *testing.T) {
	w := newWorld(t)
	_, err := w.Arrive(w.ctx, clerk, frontdesk.Arrival{})
	if faults := domain.FieldErrors(err); len(faults) != 1 || faults[0].Field != "need" {
		t.Errorf("faults: %v", faults)
	}
	w.arrive(frontdesk.Arrival{})
	w.equal(w.store.Count(table.Cases), "0")
}

func TestARegistrationTakesOverAllThatWasSaid(t *testing.T) {
	w := newWorld(t)
	id := w.arrive(frontdesk.Arrival{Visitor: darmi, Urgency: domain.Within3d}).ID
	must(w.End(w.ctx, clerk, id, frontdesk.TicketEnd{State: frontdesk.Referred, To: "Puskesmas Jebres"}))
	opened := must(w.Register(w.ctx, worker, id, nil))
	c, p := opened.Case, opened.Person
	w.equal([]any{p.Name(), p.Value(domain.DetailSex), p.Value(domain.DetailBorn), c.Need, c.Alert, c.Urgency},
		"[Darmi P 1951..1952 obat habis kejang 3d]")
	for text, where := range map[string]table.Name{"Joko": table.FormAnswers, "Jebres": table.Notes, "disabilitas": table.Notes} {
		if !w.store.Holds(where, text) || w.keeps(text) {
			t.Errorf("%q has not moved into the case", text)
		}
	}
	w.is(domain.Conflict, errorOf(w.Register(w.ctx, worker, id, nil)))
	w.equal(must(w.Ticket(w.ctx, worker, id)).Case, string(c.ID))
}

func TestASecretVisitLooksLikeAnyOtherWithACase(t *testing.T) {
	w := newWorld(t)
	secret := w.arrive(frontdesk.Arrival{Visitor: darmi, Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}}).ID
	if w.keeps("Darmi") || w.keeps("obat") || w.keeps("HIV") || !w.store.Holds(table.Cases, `"secrecy":["HIV"]`) {
		t.Error("the secret is at the counter, or not in a secret case")
	}
	plain := w.arrive(frontdesk.Arrival{Visitor: darmi}).ID
	must(w.Register(w.ctx, clerk, plain, nil))
	for _, id := range []frontdesk.TicketID{secret, plain} {
		must(w.End(w.ctx, clerk, id, frontdesk.TicketEnd{State: frontdesk.Referred, To: "Klinik VCT"}))
	}
	for _, reader := range []domain.Actor{clerk, worker} {
		a, b := must(w.Ticket(w.ctx, reader, secret)), must(w.Ticket(w.ctx, reader, plain))
		if a.ID, a.Number = b.ID, b.Number; a != b {
			t.Errorf("%s tells %+v from %+v", reader.Name, a, b)
		}
	}
	w.equal(must(w.Ticket(w.ctx, head, secret)).To, "")
	granted := head
	granted.Grants = domain.ConfidentialityGroups
	file := must(w.Ticket(w.ctx, granted, secret))
	w.equal(file.To, "Klinik VCT")
	w.is(domain.NotFound, errorOf(w.Arrive(w.ctx, clerk, frontdesk.Arrival{Visitor: darmi, Case: file.Case})))
	waiting := w.arrive(frontdesk.Arrival{Visitor: darmi}).ID
	attach := func(id domain.CaseID) error { return errorOf(w.Attach(w.ctx, clerk, waiting, id, "")) }
	w.equal(attach(file.Case), attach("ffffffffffffffffffffffffffffffff").Error())
}

func TestAKnownPersonGetsNoSecondCase(t *testing.T) {
	w := newWorld(t)
	c := must(w.Register(w.ctx, worker, w.arrive(frontdesk.Arrival{Visitor: darmi}).ID, nil)).Case
	ticket := w.arrive(frontdesk.Arrival{Visitor: frontdesk.Visitor{Need: "jatuh"}, Case: c.ID, Urgency: domain.Within24h})
	if !ticket.Priority || w.store.Count(table.Cases) != 1 || !w.store.Holds(table.Notes, "jatuh") || w.keeps("jatuh") {
		t.Errorf("the visit %+v has not reached the case, or ignores the age in it", ticket)
	}
	w.equal(w.told, "["+string(access.NoticeHere)+"]")
	w.equal(w.tasks(supervisor), "[visitor]") // the worker may be away
}

func TestEndedVisitsAreDestroyedAfterTheNextMonth(t *testing.T) {
	w := newWorld(t)
	id := w.arrive(frontdesk.Arrival{Visitor: darmi, State: frontdesk.Served}).ID
	open := w.arrive(frontdesk.Arrival{}).ID
	w.pass(31 * 24 * 60)
	w.is(nil, w.Sweep(w.ctx))
	w.equal(w.keeps("Darmi"), "true")
	w.pass(24 * 60)
	w.is(nil, w.Sweep(w.ctx))
	w.equal(w.keeps("Darmi"), "false")
	w.is(domain.NotFound, errorOf(w.Ticket(w.ctx, clerk, id)))
	w.is(nil, errorOf(w.Ticket(w.ctx, clerk, open)))
	w.equal(must(w.Month(w.ctx, clerk, "2026-11"))[0].Ends, "map[served:1]")
}

func TestASecretOfAKnownPersonStaysOutOfTheOrdinaryCase(t *testing.T) {
	w := newWorld(t)
	ordinary := must(w.Register(w.ctx, worker, w.arrive(frontdesk.Arrival{Visitor: darmi}).ID, nil)).Case
	a := frontdesk.Arrival{
		Visitor: frontdesk.Visitor{Need: "ARV"}, Case: ordinary.ID, Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV},
	}
	id := w.arrive(a).ID
	if w.store.Holds(table.Notes, "ARV") || !w.store.Holds(table.Cases, `"secrecy":["HIV"]`) {
		t.Error("the secret is in a note of the ordinary case, or in no secret case")
	}
	granted := head
	granted.Grants = a.Confidentiality
	a.Case = must(w.Ticket(w.ctx, granted, id)).Case
	must(w.Arrive(w.ctx, granted, a))
	w.equal(w.store.Count(table.Cases), "2") // a case in that group takes it
}

func TestTheEndOfASecretVisitReachesItsCase(t *testing.T) {
	w := newWorld(t)
	a := frontdesk.Arrival{Visitor: darmi, Confidentiality: []domain.ConfidentialityGroup{domain.SecretTPPO}}
	id := must(w.Arrive(w.ctx, worker, a)).ID
	must(w.End(w.ctx, clerk, id, frontdesk.TicketEnd{State: frontdesk.Referred, To: "Rumah aman"}))
	w.equal(w.store.Holds(table.Notes, "Rumah aman"), "true")
	w.is(nil, w.store.View(func(tx domain.Tx) error {
		for _, line := range must(stored.As[domain.AuditEntry](table.Audit).Rows(tx, domain.NodeOwner)) {
			if line.User == clerk.User && line.Case != "" {
				t.Errorf("the clerk's own audit lines name the case: %+v", line)
			}
		}
		return nil
	}))
}

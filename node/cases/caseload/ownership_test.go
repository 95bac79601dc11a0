package caseload_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

// A caseCopy is a case at one end of a transfer. The test decides when each end hears of the other.
type caseCopy struct {
	*desk
	t *testing.T
	c domain.CaseID
}

// arrivedCopies returns both ends of a transfer whose person has arrived.
func arrivedCopies(t *testing.T) (sender, destination caseCopy) {
	srk, mgl := newDesk(t, "SRK", wib), newDesk(t, "MGL", wib)
	c := opened(t, srk, named("Lestari")).ID
	file := offered(t, srk, c, h1, "MGL")
	there := mgl.apply(t, mgl.adopt(file, mgl.arrival(t, srk, file, h1)))
	mgl.apply(t, func(tx domain.Tx) (domain.Case, error) {
		return there, caseload.NoteArrival(tx, there, h1, mgl.now())
	})
	mgl.at(srk.now().Add(time.Hour))
	return caseCopy{srk, t, c}, caseCopy{mgl, t, there.ID}
}

func (c caseCopy) changes() (sent caseload.Addenda) {
	all := surely(stored.In(c.store.View, func(tx domain.Tx) (caseload.Addenda, error) {
		return surely(c.Export(tx, domaintest.Release(tx, c.c))).Addenda(tx, caseload.Owed{Handoff: h1})
	}))
	ok(c.t, json.Unmarshal(surely(json.Marshal(all)), &sent))
	return sent
}

func (c caseCopy) update(change func(domain.Tx) error) {
	c.t.Helper()
	ok(c.t, c.store.Update(ctx, change))
}

func (c caseCopy) hears(from caseCopy) {
	c.t.Helper()
	changes := from.changes()
	c.update(func(tx domain.Tx) error { return c.Attach(tx, c.c, from.conf.Balai, changes, nil) })
}

func (c caseCopy) cancels(to caseCopy) {
	c.apply(c.t, c.thaw(c.c, h1))
	to.apply(c.t, to.release(to.c, h1))
}

func (c caseCopy) refersAgain(to caseCopy) {
	file := offered(c.t, c.desk, c.c, h2, to.conf.Balai)
	to.apply(c.t, to.adopt(file, to.arrival(c.t, c.desk, file, h2)))
	c.hears(to)
}

func rowsAt[T any](c caseCopy, t table.Name) []T {
	return surely(stored.In(c.store.View, func(tx domain.Tx) ([]T, error) { return stored.As[T](t).Rows(tx, c.c) }))
}

func (c caseCopy) contact() care.Record[care.RelatedPerson] {
	return rowsAt[care.Record[care.RelatedPerson]](c, table.Circle)[0]
}

func (c caseCopy) editsContact(to care.RelatedPersonDetails) {
	to.Name = "Warso"
	surely(c.ChangeSomeone(ctx, worker, c.c, c.contact().ID, c.contact().Version, to))
}

func writeAt[T any](c caseCopy, t table.Name, row care.ID, data T) {
	c.putRow(c.t, t, c.c, string(row), care.Record[T]{
		ID: row, Case: c.c, By: worker.User, Balai: c.conf.Balai, Written: c.now(), Handoff: h1, Version: 1, Data: data,
	})
}

func (c caseCopy) orders(row, line care.ID, step uint64) {
	insulin := care.Prescription{Name: "Insulin", Dose: "10 unit", Prescriber: "dokter", From: "2026-03-02", StartsAt: c.now()}
	writeAt(c, table.Medicines, row, care.Medicine{Prescription: insulin, Line: line, Step: step, Format: care.MedicineFormat})
}

func (c caseCopy) gives(row, line care.ID) {
	dose := care.Dose{Medicine: line, Time: "07:00", Outcome: care.DoseTaken, Step: 1, At: c.now()}
	writeAt(c, table.Rounds, row, care.Round{Day: "2026-03-02", Doses: []care.Dose{dose}})
}

// chart has the first digit of the id of each step and each round, and "-" for a stop.
func (c caseCopy) chart() (digits string) {
	for _, t := range []table.Name{table.Medicines, table.Rounds} {
		for _, r := range rowsAt[care.Record[struct{ Stopped string }]](c, t) {
			if r.Data.Stopped != "" {
				r.ID = "-"
			}
			digits += string(r.ID[:1])
		}
	}
	return digits
}

func TestARetractionRemovesOnlyItsAuthorsRowsInEitherOrder(t *testing.T) {
	for _, senderHearsFirst := range []bool{true, false} {
		sender, destination := arrivedCopies(t)
		line := id[care.ID]("1")
		sender.orders(line, line, 1)
		sender.gives(id[care.ID]("6"), line)
		destination.hears(sender)
		destination.orders(id[care.ID]("2"), line, 2)
		destination.gives(id[care.ID]("7"), line)
		sender.passDays(1)
		surely(sender.Retract(ctx, worker, sender.c, inError(line)))
		if senderHearsFirst { // with its own rows, which the destination still has
			sender.hears(destination)
		}
		destination.hears(sender)
		sender.hears(destination)
		same(t, sender.chart()+" "+destination.chart(), "27 27")

		sender.cancels(destination)
		sender.passDays(1)
		sender.orders(id[care.ID]("3"), line, 3)
		sender.gives(id[care.ID]("8"), line)
		sender.refersAgain(destination)
		same(t, sender.chart()+" "+destination.chart(), "2378 2378")
	}
}

func TestAfterTheHandoverOnlyTheResponsibleBalaiRemovesAll(t *testing.T) {
	for marker, want := range map[string]string{"SRK": "27", "MGL": ""} {
		sender, destination := arrivedCopies(t)
		line := id[care.ID]("1")
		sender.orders(line, line, 1)
		destination.hears(sender)
		destination.apply(t, destination.takeOver(destination.c, h1, 2))
		sender.apply(t, sender.handOver(sender.c, h1, "MGL", 2))
		destination.orders(id[care.ID]("2"), line, 2)
		destination.gives(id[care.ID]("7"), line)
		at := map[string]caseCopy{"SRK": sender, "MGL": destination}[marker]
		at.passDays(1)
		surely(at.Retract(ctx, supervisor, at.c, inError(line)))
		destination.hears(sender)
		same(t, destination.chart(), want)
	}
}

func TestAnUndoTakesAwayTheStopThatKeptADose(t *testing.T) {
	sender, destination := arrivedCopies(t)
	line := id[care.ID]("1")
	sender.orders(line, line, 1)
	destination.hears(sender)
	destination.gives(id[care.ID]("7"), line)
	retraction := surely(sender.Retract(ctx, worker, sender.c, inError(line)))
	destination.hears(sender)
	sender.hears(destination)
	same(t, sender.chart()+" "+destination.chart(), "-7 -7")
	sender.bringBack(sender.c, retraction)
	sender.hears(destination)
	destination.hears(sender)
	same(t, sender.chart()+" "+destination.chart(), "17 17")
}

func TestOnlySomebodyWhoHasSeenABanLiftsIt(t *testing.T) {
	edits := []care.RelatedPersonDetails{{Phone: "0812"}, {Phone: "0813"}, {Removed: true}}
	for n := range len(edits) + 1 {
		sender, destination := arrivedCopies(t)
		surely(sender.AddSomeone(ctx, worker, sender.c, care.RelatedPersonDetails{Name: "Warso"}))
		destination.hears(sender)
		sender.editsContact(care.RelatedPersonDetails{Barred: true})
		destination.apply(t, destination.takeOver(destination.c, h1, 2))
		for _, edit := range edits[:n] {
			destination.editsContact(edit)
		}
		seen := destination.contact().Version
		destination.hears(sender)
		now := destination.contact()
		equal(t, now.Data.Barred && !now.Data.Removed, true)
		equal(t, now.Version > seen, true)

		destination.editsContact(care.RelatedPersonDetails{})
		destination.hears(sender)
		equal(t, destination.contact().Data.Barred, false)
	}
}

func TestANewFileLiftsNothingOfTheDestinationsOwn(t *testing.T) {
	sender, destination := arrivedCopies(t)
	lists := []care.ID{id[care.ID]("1"), id[care.ID]("2"), id[care.ID]("3")}
	consent := surely(sender.AddConsent(ctx, worker, sender.c, toBeServed))
	writeAt(sender, table.Allergies, lists[0], care.Allergies{To: "udang", Step: 1})
	destination.hears(sender)
	writeAt(destination, table.Allergies, lists[1], care.Allergies{To: "udang, penisilin", Step: 2, Replaces: lists[:1]})
	surely(destination.AddSomeone(ctx, worker, destination.c, care.RelatedPersonDetails{Name: "Warso", Barred: true}))
	sender.hears(destination)
	surely(destination.WithdrawConsent(ctx, worker, destination.c, consent.ID))
	secret := caseload.Addenda{Handoff: h1, NewGroups: []domain.ConfidentialityGroup{domain.SecretHIV}}
	destination.update(func(tx domain.Tx) error { return destination.Attach(tx, destination.c, "SRK", secret, nil) })
	sender.cancels(destination)

	sender.passDays(1)
	destination.passDays(2)
	sender.editsContact(care.RelatedPersonDetails{})
	writeAt(sender, table.Allergies, lists[2], care.Allergies{Step: 3, Replaces: lists[1:2]})
	slip := surely(sender.WithdrawConsent(ctx, worker, sender.c, consent.ID))
	destination.hearsOfEnd(slip)
	withdrawal := inError(sender.entryOf(sender.c, caseload.ChangeWithdrawal).ID)
	surely(sender.Retract(ctx, worker, sender.c, withdrawal))
	surely(sender.Retract(ctx, supervisor, sender.c, withdrawal))
	sender.refersAgain(destination)

	for _, at := range []caseCopy{sender, destination} {
		equal(t, at.contact().Data.Barred, true)
		equal(t, care.LatestAllergies(rowsAt[care.Record[care.Allergies]](at, table.Allergies)).Data.To, "penisilin")
		equal(t, at.consent().Withdrawn.IsZero(), false)
	}
	equal(t, destination.export(t, destination.c).Case.NeedsGrant(), true)
}

func (c caseCopy) consent() domain.Consent { return rowsAt[domain.Consent](c, table.Consents)[0] }

func (c caseCopy) hearsOfEnd(consent domain.Consent) {
	c.update(func(tx domain.Tx) error {
		_, err := c.TakeWithdrawal(tx, c.c, consent.ID, consent.Withdrawn)
		return err
	})
}

// Release 0.7 also sends a withdrawal for a consent in error.
func TestTheEndOfAConsentIsTheSameInAnyOrder(t *testing.T) {
	for _, hadWithdrawn := range []bool{false, true} {
		for _, order := range []string{"cwr", "crw", "wcr", "wrc", "rcw", "rwc", "rw", "wr", "c"} {
			sender, destination := arrivedCopies(t)
			consent := surely(sender.AddConsent(ctx, worker, sender.c, toBeServed)).ID
			destination.hears(sender)
			if hadWithdrawn {
				surely(sender.WithdrawConsent(ctx, worker, sender.c, consent))
			}
			sender.passDays(1)
			surely(sender.Retract(ctx, worker, sender.c, inError(consent)))
			retraction := sender.changes().Retractions[0]
			for _, route := range order {
				switch route {
				case 'c':
					destination.hears(sender)
				case 'w':
					destination.hearsOfEnd(sender.consent())
				case 'r':
					destination.update(func(tx domain.Tx) error {
						_, err := destination.TakeRetraction(tx, destination.c, retraction)
						return err
					})
				}
				sender.hears(destination)
			}
			for _, got := range []domain.Consent{sender.consent(), destination.consent()} {
				if got.Withdrawn.IsZero() || got.InError == hadWithdrawn {
					t.Errorf("%s, withdrawn %t: %+v", order, hadWithdrawn, got)
				}
			}
		}
	}
}

func TestASignOfDangerIsTheSameInEitherOrder(t *testing.T) {
	for _, messageIsFirst := range []bool{true, false} {
		sender, destination := arrivedCopies(t)
		surely(sender.ReportIncident(ctx, worker, sender.c, caseload.IncidentReport{Event: "kekerasan", Account: "dipukul", Serious: true}))
		signs := surely(sender.Get(ctx, worker, sender.c)).Danger.Signs
		routes := []func(){
			func() { destination.hears(sender) },
			func() {
				destination.update(func(tx domain.Tx) error { return destination.TakeSigns(tx, destination.c, signs) })
			},
		}
		if messageIsFirst {
			slices.Reverse(routes)
		}
		routes[0]()
		routes[1]()
		got := surely(destination.Get(ctx, worker, destination.c)).Danger.Signs
		same(t, string(surely(json.Marshal(got))), string(surely(json.Marshal(signs))))
	}
}

func TestABalaiThatIsNotResponsibleMarksOnlyItsOwnEntries(t *testing.T) {
	sender, destination := arrivedCopies(t)
	line := id[care.ID]("1")
	sender.orders(line, line, 1)
	destination.hears(sender)
	_, err := destination.Retract(ctx, supervisor, destination.c, inError(line))
	kind(t, err, domain.Conflict)

	destination.apply(t, destination.takeOver(destination.c, h1, 2))
	surely(destination.Retract(ctx, supervisor, destination.c, inError(line)))
}

func TestNoFormerHolderUndoesWhatWasRetractedHereSince(t *testing.T) {
	srk, mgl := newDesk(t, "SRK", wib), newDesk(t, "MGL", wib)
	c := opened(t, srk, named("Lestari")).ID
	note := surely(srk.AddNote(ctx, worker, c, domain.Note{Kind: "progress", Text: "Ibu datang"})).ID
	responsible := caseCopy{mgl, t, moved(t, srk, mgl, c, h1, 2)}
	responsible.passDays(1)
	surely(responsible.Retract(ctx, supervisor, responsible.c, inError(note)))
	undone := responsible.changes().Retractions[0]
	undone.Undone = responsible.now()
	responsible.update(func(tx domain.Tx) error {
		_, err := responsible.TakeRetraction(tx, responsible.c, undone)
		return err
	})
	equal(t, len(rowsAt[domain.Note](responsible, table.Notes)), 0)
}

func TestStaffAreToldWhenAnotherBalaiRemovesAnOrder(t *testing.T) {
	sender, destination := arrivedCopies(t)
	isTold := func() bool {
		notices := surely(stored.In(destination.store.View, func(tx domain.Tx) ([]caseload.RemovalNotice, error) {
			return caseload.RemovalNotices(tx, destination.c)
		}))
		return slices.ContainsFunc(notices, func(n caseload.RemovalNotice) bool { return n.Kind == caseload.RemovedMedicine })
	}
	line := id[care.ID]("1")
	sender.orders(line, line, 1)
	destination.hears(sender)
	equal(t, isTold(), false)
	surely(sender.Retract(ctx, worker, sender.c, inError(line)))
	destination.hears(sender)
	equal(t, isTold(), true)
}

package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

// What a row of table.Circle can say, divided by a space. The words are stored.
const (
	saysBarred  = "barred"
	saysUnnamed = "unnamed"
)

// A revocation holds no name. This line stands for a barred person whom the restored file does not have.
const (
	lostContactName = "Nama hilang saat pemulihan"
	lostContactNote = "Ada orang yang tidak boleh dihubungi. Tanyakan lagi siapa, lalu tulis namanya di sini."
)

// RevocationRules returns the rules for entries made in error, for bans on contact, for "do not look for me",
// for a changed lead, unit or confidentiality group, and for cases that have arrived from another balai.
func (cs *Cases) RevocationRules() revocation.Rules {
	applyBans := cs.applyInCase((*caseTx).applyBans)
	applyOptOut := cs.applyInCase((*caseTx).applyOptOut)
	applyLostAccess := cs.applyInCase((*caseTx).applyLostAccess)
	return revocation.Rules{
		{Table: table.Retractions, Read: readRetraction, Apply: cs.applyInCase((*caseTx).repeatRetraction)},
		{Table: table.Circle, Read: readBan, Apply: applyBans},
		{Table: table.FormAnswers, Read: readIntakeBans, Apply: applyBans, PerCase: isFamilyAnswer},
		{Table: table.TracingWishes, Read: readOptOut, Apply: applyOptOut, PerCase: func(string) bool { return true }},
		{Table: table.LostAccess, Topic: access.LostAccessTopic, OfCase: true, Read: access.ReadLostAccess, Apply: applyLostAccess},
		{Table: table.Cases, Topic: revocation.ArrivalTopic, Read: revocation.ReadArrival, Apply: cs.noteLostArrival},
	}
}

func (cs *Cases) applyInCase(apply func(*caseTx, revocation.Effect) error) func(context.Context, revocation.Effect) error {
	return func(ctx context.Context, e revocation.Effect) error {
		return cs.cfg.Store.Update(ctx, func(tx domain.Tx) error {
			f, err := cs.loadCase(tx, domain.CaseID(e.Owner), "")
			if errors.Is(err, domain.NotFound) { // it was opened after the backup, or is erased
				return nil
			}
			if err != nil {
				return err
			}
			return apply(f, e)
		})
	}
}

func readOptOut(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	all, err := care.RecordsOf(tx, care.TracingWishesTable, domain.CaseID(e.Owner))
	if len(all) > 0 && all[len(all)-1].Data.Unwilling {
		says = revocation.Ended
	}
	return says, len(all) > 0, err
}

func (f *caseTx) applyOptOut(revocation.Effect) error {
	all, err := care.RecordsOf(f.tx, care.TracingWishesTable, f.c.ID)
	if err != nil {
		return err
	}
	optOut := newRecord(f, care.TracingWish{Unwilling: true})
	if len(all) > 0 {
		newest := all[len(all)-1]
		if newest.Data.Unwilling {
			return nil
		}
		if !optOut.Written.After(newest.Written) { // a new machine may not know the time yet
			optOut.Written = newest.Written.Add(1)
		}
	}
	if err := saveRecord(f, care.TracingWishesTable, optOut); err != nil {
		return err
	}
	return f.recordAsNode("tracing wish")
}

func readBan(tx domain.Tx, e revocation.Effect) (string, bool, error) {
	var row care.Record[care.RelatedPerson]
	known, err := care.CircleTable.Get(tx, e.Owner, e.ID, &row)
	var says []string
	if row.Data.Barred {
		says = append(says, saysBarred)
	}
	if row.Data.Unnamed {
		says = append(says, saysUnnamed)
	}
	return strings.Join(says, " "), known, err
}

func isFamilyAnswer(id string) bool { return strings.Contains(id, "."+sectionFamily+".") }

// readIntakeBans gives the ids of those whom the intake form bars.
func readIntakeBans(tx domain.Tx, e revocation.Effect) (string, bool, error) {
	if barred, err := everBarredInForm(tx, e.Owner); !barred || err != nil {
		return "", false, err
	}
	c, err := domain.CaseOf(tx, domain.CaseID(e.Owner))
	if err != nil {
		return "", false, err
	}
	people, err := intakePeopleOf(tx, c, domain.Indonesian, seesAll)
	var ids []string
	for _, contact := range people.barred {
		ids = append(ids, string(contactID(c, contact.Name)))
	}
	slices.Sort(ids)
	return strings.Join(ids, " "), true, err
}

// everBarredInForm saves a node that starts from reading all forms of all cases.
func everBarredInForm(tx domain.Tx, owner string) (barred bool, err error) {
	err = forms.FormAnswersTable.Scan(tx, owner, "", func(id string, decode func(*forms.SavedSection) error) (bool, error) {
		if !isFamilyAnswer(id) {
			return true, nil
		}
		var a forms.SavedSection
		err := decode(&a)
		family := familyContacts(forms.Form{}, forms.Section{}, a.Values, domain.Indonesian)
		barred = slices.ContainsFunc(family, func(c Contact) bool { return c.Barred })
		return !barred, err
	})
	return barred, err
}

func contactID(c domain.Case, name string) care.ID { return unstored(c, name, care.RelatedPerson{}).ID }

// A ban is what an effect says of one of the people around the person.
type ban struct {
	id              care.ID
	barred, unnamed bool
}

func bansIn(e revocation.Effect) (bans []ban) {
	words := strings.Fields(e.Says)
	switch e.Table {
	case table.Circle:
		bans = []ban{{id: care.ID(e.ID), barred: slices.Contains(words, saysBarred), unnamed: slices.Contains(words, saysUnnamed)}}
	case table.FormAnswers:
		for _, id := range words {
			bans = append(bans, ban{id: care.ID(id), barred: true})
		}
	}
	return bans
}

// concerns gets the case under each id that it has had, because the id of a contact without a row depends on it.
func (b ban) concerns(asCases []domain.Case, a RelatedPersonView) bool {
	return a.ID == b.id || slices.ContainsFunc(asCases, func(c domain.Case) bool { return contactID(c, a.row.Data.Name) == b.id })
}

// withFormerIDs returns c, and c as it was before a restore lost it, for as long as revocations of that time wait.
func withFormerIDs(tx domain.Tx, c domain.Case) ([]domain.Case, error) {
	deferred, err := revocation.DeferredFor(tx, c.Handle)
	asCases := []domain.Case{c}
	for _, d := range deferred {
		if id, isOfCase := d.Case(); isOfCase {
			asCases = append(asCases, domain.Case{ID: id, Opened: d.Opened})
		}
	}
	return asCases, err
}

func (b ban) onto(d care.RelatedPersonDetails) care.RelatedPersonDetails {
	d.Barred = d.Barred || b.barred
	d.Unnamed = d.Unnamed || b.unnamed
	return d
}

func (f *caseTx) applyBans(e revocation.Effect) error {
	rows, err1 := care.RecordsOf(f.tx, care.CircleTable, f.c.ID)
	consents, err2 := domain.ConsentsTable.Rows(f.tx, f.c.ID)
	intake, err3 := intakePeopleOf(f.tx, f.c, domain.Indonesian, seesAll)
	if err := cmp.Or(err1, err2, err3); err != nil {
		return err
	}
	people := intake.with(f.c, withConsentsOnly(f.c, rows, consents))
	for _, b := range bansIn(e) {
		if err := f.applyBan(b, people); err != nil {
			return err
		}
	}
	return nil
}

// applyBan leaves consents alone: each withdrawal that came with the ban is a revocation of its own.
func (f *caseTx) applyBan(b ban, people []RelatedPersonView) error {
	asCases, err := withFormerIDs(f.tx, f.c)
	if err != nil {
		return err
	}
	concerned := slices.DeleteFunc(slices.Clone(people), func(a RelatedPersonView) bool { return !b.concerns(asCases, a) })
	if len(concerned) == 0 && b.barred {
		lost := care.RelatedPerson{RelatedPersonDetails: care.RelatedPersonDetails{Name: lostContactName, Note: lostContactNote}}
		concerned = []RelatedPersonView{{row: care.Record[care.RelatedPerson]{ID: b.id, Data: lost}}}
	}
	for _, a := range concerned {
		if b.onto(a.RelatedPersonDetails) == a.RelatedPersonDetails {
			continue
		}
		a.row.Data.RelatedPersonDetails = b.onto(a.row.Data.RelatedPersonDetails)
		if err := f.keepSomeone(a.row); err != nil {
			return err
		}
		if err := f.recordAsNode(ofCircle); err != nil {
			return err
		}
	}
	return nil
}

// obeyPendingBans changes people as the bans will that were heard and are not stored yet.
func obeyPendingBans(tx domain.Tx, c domain.Case, people []RelatedPersonView) error {
	pending, err := revocation.PendingFor(tx, c.ID)
	if len(pending) == 0 {
		return err
	}
	asCases, err := withFormerIDs(tx, c)
	for _, p := range pending {
		for _, b := range bansIn(p.Effect) {
			for i, a := range people {
				if b.concerns(asCases, a) {
					a.RelatedPersonDetails = b.onto(a.RelatedPersonDetails)
					people[i] = intakePeople{}.protect(a)
				}
			}
		}
	}
	return err
}

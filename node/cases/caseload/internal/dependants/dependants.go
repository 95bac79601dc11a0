// Package dependants tells staff who relied on a person who has died or moves to another balai.
package dependants

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/disclosure"
)

// Words of the tasks. They go into the file, which is Indonesian.
const (
	AskForThoseLeft = "Pastikan siapa yang kini mengurus orang-orang yang bergantung padanya"
	askAfterLoss    = "%s meninggal dunia. Pastikan siapa yang mengurusnya sekarang"
	askAfterLeaving = "%s pindah ke balai lain. Pastikan siapa yang mengurusnya, dan bagaimana mereka tetap berhubungan"
)

// carerWords has the kinds of relative that may depend on a person, and what that person is to them.
var carerWords = map[string]string{
	"ward":       "Walinya",
	"child":      "Orang tuanya",
	"grandchild": "Kakek atau neneknya",
	"spouse":     "Suami atau istrinya",
	"member":     "Kepala keluarganya",
}

// A Relation says what the person of another case is to the person of this one.
type Relation struct {
	Other domain.CaseID
	Kind  string
	Holds bool // on the day that was asked for
}

// A Notifier tells staff about those who depend on the person of one case.
type Notifier struct {
	casewrite.File
	// RelationsOn returns the relations noted in a case, as they stand on a day.
	RelationsOn func(tx domain.Tx, id domain.CaseID, day domain.Day) ([]Relation, error)
}

// A dependant is somebody in the care or the after-care of this balai who relied on another person.
type dependant struct {
	domain.Case
	kind string
}

// notedIn returns the dependants who were noted in one case of the person, secret ones too.
func (n Notifier) notedIn(own domain.Case) (list []dependant, err error) {
	rows, err := n.RelationsOn(n.Tx(), own.ID, cmp.Or(own.Died, n.Day(n.Now())))
	// A guardian who is a grandmother too is missed as the guardian.
	wards := slices.DeleteFunc(slices.Clone(rows), func(r Relation) bool { return r.Kind != "ward" })
	others := slices.DeleteFunc(rows, func(r Relation) bool { return r.Kind == "ward" })
	for _, r := range slices.Concat(wards, others) {
		if carerWords[r.Kind] == "" || !r.Holds {
			continue
		}
		noted, err := domain.CaseOf(n.Tx(), r.Other)
		if errors.Is(err, domain.NotFound) {
			continue // erased since
		}
		all, also := domain.CasesIncludingConfidential(n.Tx(), noted)
		if err = cmp.Or(err, also); err != nil {
			return nil, err
		}
		if noted.Died != "" || own.Among(all) {
			continue
		}
		now, found := domain.First(all, func(c domain.Case) bool { return casewrite.IsResponsible(c) && n.Knows(c, noted) })
		if !found {
			now, found = noted, n.isInAftercare(noted)
		}
		if found {
			list = append(list, dependant{now, r.Kind})
		}
	}
	return list, err
}

func (n Notifier) isInAftercare(c domain.Case) bool {
	return c.State == domain.Closed && care.NeedsAftercare(c.Reason) &&
		n.Day(n.Now()) <= n.Day(c.Ended).Months(slices.Max(care.AftercareMonths))
}

func (n Notifier) lossMatter() string { return "death of " + string(n.Case().Person) }

// AskAfterDeath tells the worker of each dependant of a death. If that would hint at a secret case,
// and for a household whose members have no case, the worker of the dead is asked instead.
func (n Notifier) AskAfterDeath() error {
	list, err := n.notedIn(*n.Case())
	if err != nil {
		return err
	}
	members, err := care.RecordsOf(n.Tx(), care.MembersTable, n.Case().ID)
	if err != nil {
		return err
	}
	_, people := care.HouseholdOn(n.Case().Died, nil, members)
	untold := people > 1 // one of them is the person
	tasks := casewrite.Of(n.File)
	for _, d := range list {
		if !d.Covers(*n.Case()) {
			untold = true
			continue
		}
		if err := tasks.AskIn(d.ID, n.lossMatter(), fmt.Sprintf(askAfterLoss, carerWords[d.kind])); err != nil {
			return err
		}
	}
	if !untold || n.Case().State == domain.HandedOver {
		return nil
	}
	return tasks.Ask(AskForThoseLeft, AskForThoseLeft)
}

// UndoDeath removes the tasks that AskAfterDeath has put into the cases of the dependants.
func (n Notifier) UndoDeath() error {
	list, err := n.notedIn(*n.Case())
	if err != nil {
		return err
	}
	for _, d := range list {
		if err := casewrite.Of(n.File).Drop(d.Case, n.lossMatter()); err != nil {
			return err
		}
	}
	return nil
}

// AskAfterHandover tells the worker of each dependant that the person has left, and not for where.
// Of a secret case only its own worker knows, whom caseload.Cases.StayBehind has told before.
func (n Notifier) AskAfterHandover() error {
	all, err := domain.CasesIncludingConfidential(n.Tx(), *n.Case())
	if err != nil || n.Case().Died != "" {
		return err
	}
	matter := "handover " + string(n.Case().Handoff)
	for _, episode := range all {
		list, err := n.notedIn(episode)
		if err != nil {
			return err
		}
		for _, d := range list {
			goesAlong := d.State == domain.OnOffer && d.To == n.Case().To
			if !d.Covers(*n.Case()) || !n.Knows(*n.Case(), episode) || goesAlong {
				continue
			}
			if err := casewrite.Of(n.File).AskIn(d.ID, matter, fmt.Sprintf(askAfterLeaving, carerWords[d.kind])); err != nil {
				return err
			}
		}
	}
	return nil
}

// NoteWhoStays writes an addendum for the balai that is offered the case: how many depend on the
// person here, without a name. It counts only those whom the sender may read, and whose case is neither
// secret nor restricted.
func (n Notifier) NoteWhoStays() error {
	sender, asked := n.Tx().(*domain.GuardedTx)
	if !asked { // the node follows an offer that was made before a restore
		return nil
	}
	rows, err := n.RelationsOn(sender, n.Case().ID, n.Day(n.Now()))
	counted := map[domain.CaseID]bool{}
	for _, r := range rows {
		other, readable, also := sender.Listed(domain.ReadCase, r.Other)
		if err = errors.Join(err, also); !readable || carerWords[r.Kind] == "" || !r.Holds {
			continue
		}
		s, also := disclosure.Of(sender, other.ID)
		if err = errors.Join(err, also); casewrite.IsResponsible(other) && other.Died == "" && !s.Secret && !s.Restricted {
			counted[other.ID] = true
		}
	}
	if err != nil || len(counted) == 0 {
		return err
	}
	note := domain.Note{
		ID:   domain.NoteID(casewrite.IDAbout(*n.Case(), "stay behind "+string(n.Case().Handoff))),
		Case: n.Case().ID, At: n.Now(), Written: n.Now(),
		Balai: n.Balai(), Kind: "progress", Addendum: true, Handoff: n.Case().Handoff, Epoch: n.Case().Epoch, Version: 1,
		Text: fmt.Sprintf("Saat kasus ini dirujuk, %d orang yang bergantung padanya dilayani di %s. Bila tidak ikut pindah, tanyakan kondisinya ke sana.",
			len(counted), n.Balai()),
	}
	return casewrite.Put(n, domain.NotesTable, string(note.ID), note)
}

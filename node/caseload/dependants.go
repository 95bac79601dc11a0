package caseload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// carerWords has the kinds of relative that may depend on a person, and what that person is to them.
var carerWords = map[string]string{
	"ward":       "Walinya",
	"child":      "Orang tuanya",
	"grandchild": "Kakek atau neneknya",
	"spouse":     "Suami atau istrinya",
	"member":     "Kepala keluarganya",
}

// A dependant is somebody in the care or the after-care of this balai who relied on another person.
type dependant struct {
	casework.Case
	kind string
}

// dependants returns those who were noted in this case, secret ones too.
func (f *caseTx) dependants() (list []dependant, err error) {
	rows, err := stored.Rows[Relation](f.tx, table.Relations, f.c.ID)
	// A guardian who is a grandmother too is missed as the guardian.
	wards := slices.DeleteFunc(slices.Clone(rows), func(r Relation) bool { return r.Kind != "ward" })
	others := slices.DeleteFunc(rows, func(r Relation) bool { return r.Kind == "ward" })
	for _, r := range slices.Concat(wards, others) {
		if carerWords[r.Kind] == "" || !r.holdsOn(cmp.Or(f.c.Died, f.day(f.now))) {
			continue
		}
		noted, err := casework.CaseOf(f.tx, r.Other)
		if errors.Is(err, casework.NotFound) {
			continue // erased since
		}
		all, also := casework.CasesWithSecret(f.tx, noted)
		if err = cmp.Or(err, also); err != nil {
			return nil, err
		}
		if noted.Died != "" || f.c.Among(all) {
			continue
		}
		now, found := casework.First(all, func(c casework.Case) bool { return isResponsible(c) && f.knows(c, noted) })
		if !found {
			now, found = noted, f.isInAftercare(noted)
		}
		if found {
			list = append(list, dependant{now, r.Kind})
		}
	}
	return list, err
}

// knows reports whether something of one case of a person may show in their case c.
func (f *caseTx) knows(c, other casework.Case) bool {
	own, _ := c.OwnCases(f.tx) // what cannot be read is not known
	return other.Among(own)
}

// isResponsible reports whether this balai answers for a case that has not ended.
func isResponsible(c casework.Case) bool {
	return c.State == casework.Open || c.State == casework.OnOffer
}

func (f *caseTx) isInAftercare(c casework.Case) bool {
	return c.State == casework.Closed && care.NeedsAftercare(c.Reason) && f.day(f.now) <= f.day(c.Ended).Months(slices.Max(care.AftercareMonths))
}

func (f *caseTx) lossMatter() string { return "death of " + string(f.c.Person) }

// askForDependants tells the worker of each dependant of a death. If that would hint at a secret case,
// and for a household whose members have no case, the worker of the dead is asked instead.
func (f *caseTx) askForDependants() error {
	list, err1 := f.dependants()
	members, err2 := records[care.HouseholdMember](f.tx, table.Members, f.c.ID)
	err := cmp.Or(err1, err2)
	_, people := care.HouseholdOn(f.c.Died, nil, members)
	untold := people > 1 // one of them is the person
	for _, d := range list {
		if !d.Covers(f.c) {
			untold = true
			continue
		}
		err = errors.Join(err, f.askIn(d.ID, f.lossMatter(), fmt.Sprintf(askAfterLoss, carerWords[d.kind])))
	}
	if !untold || f.c.State == casework.HandedOver {
		return err
	}
	return errors.Join(err, f.ask(askForThoseLeft, askForThoseLeft))
}

func (f *caseTx) dropAsksForDependants() error {
	list, err := f.dependants()
	for _, d := range list {
		err = errors.Join(err, f.dropAsk(d.Case, f.lossMatter()))
	}
	return err
}

// askForThoseWhoStay tells the worker of each dependant that the person has left, and not for where.
// Of a secret case only its own worker knows, whom StayBehind has told before.
func (f *caseTx) askForThoseWhoStay() error {
	all, err := casework.CasesWithSecret(f.tx, f.c)
	if err != nil || f.c.Died != "" {
		return err
	}
	for _, episode := range all {
		list, also := f.caseIn(f.tx, episode, "").dependants()
		err = errors.Join(err, also)
		for _, d := range list {
			if d.Covers(f.c) && f.knows(f.c, episode) && (d.State != casework.OnOffer || d.To != f.c.To) {
				err = errors.Join(err, f.askIn(d.ID, "handover "+string(f.c.Handoff), fmt.Sprintf(askAfterLeaving, carerWords[d.kind])))
			}
		}
	}
	return err
}

// StayBehind returns the relatives who are in the care of this balai, as far as by may read their
// cases: they stay if the person is handed over.
func (cs *Cases) StayBehind(ctx context.Context, by casework.Actor, id casework.CaseID) ([]Relative, error) {
	list, err := cs.Relatives(ctx, by, id)
	return slices.DeleteFunc(list, func(r Relative) bool { return !r.staysOn(cs.cfg.Today()) }), err
}

func (r Relative) staysOn(day casework.Day) bool {
	return r.Stands == RelativeHere && r.holdsOn(day) // the first kind lasts longest
}

// noteWhoStays writes an addendum for the balai that is offered the case: how many depend on the
// person here, without a name. It counts only those whom the sender may read, and whose case is neither
// secret nor restricted.
func (f *caseTx) noteWhoStays() error {
	sender, asked := f.tx.(*casework.Reader)
	if !asked { // the node follows an offer that was made before a restore
		return nil
	}
	rows, err := stored.Rows[Relation](sender, table.Relations, f.c.ID)
	counted := map[casework.CaseID]bool{}
	for _, r := range rows {
		other, readable, also := sender.Listed(casework.ReadCase, r.Other)
		if err = errors.Join(err, also); !readable || carerWords[r.Kind] == "" || !r.holdsOn(f.day(f.now)) {
			continue
		}
		s, also := standing.Of(sender, other.ID)
		if err = errors.Join(err, also); isResponsible(other) && other.Died == "" && !s.Secret && !s.Restricted {
			counted[other.ID] = true
		}
	}
	if err != nil || len(counted) == 0 {
		return err
	}
	n := casework.Note{
		ID: casework.NoteID(idAbout(f.c, "stay behind "+string(f.c.Handoff))), Case: f.c.ID, At: f.now, Written: f.now,
		Balai: f.cfg.Balai, Kind: "progress", Addendum: true, Handoff: f.c.Handoff, Epoch: f.c.Epoch, Version: 1,
		Text: fmt.Sprintf("Saat kasus ini dirujuk, %d orang yang bergantung padanya dilayani di %s. Bila tidak ikut pindah, tanyakan kondisinya ke sana.",
			len(counted), f.cfg.Balai),
	}
	return put(f.tx, table.Notes, f.c.ID, string(n.ID), n)
}

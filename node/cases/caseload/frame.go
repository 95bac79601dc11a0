package caseload

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A Frame is what stands around every page of a case.
type Frame struct {
	Overview
	Bed     string // house, room and bed in words
	Members []care.Record[care.HouseholdMember]
	Counts  Counts

	ConsentWithdrawn bool        // the consent to be served, and no other holds
	ConsentUnasked   bool        // the file holds no answer about being served
	Withdrawal       *Withdrawal // nil: none waits for a decision
}

// Counts say how much each tab of a case holds.
type Counts struct{ Plan, Services, People, Papers, Privacy int }

// Frame is Get with what the head and the tabs of a case show besides. The error is NotFound or Forbidden.
func (cs *Cases) Frame(ctx context.Context, by domain.Actor, id domain.CaseID) (Frame, error) {
	var f Frame
	err := cs.readOrFollowUp(ctx, by, ofCase, id, func(tx domain.Tx, c domain.Case, whole bool) (err error) {
		if f.Overview, err = cs.overview(tx, by, c, whole); err != nil || !whole {
			return err
		}
		if f.Bed, err = cs.bedInWords(tx, id); err != nil {
			return err
		}
		if f.Members, err = care.RecordsOf(tx, care.MembersTable, id); err != nil {
			return err
		}
		if _, f.ConsentWithdrawn, err = lastWithdrawn(tx, c); err != nil {
			return err
		}
		consents, err := domain.ConsentsTable.Rows(tx, id)
		if err != nil {
			return err
		}
		f.ConsentUnasked = !slices.ContainsFunc(consents, func(one domain.Consent) bool {
			return one.Scope == domain.ForProcessing && !one.IsVoid()
		})
		if f.Withdrawal, err = UndecidedWithdrawal(tx, c); err != nil {
			return err
		}
		f.Counts, err = cs.counts(tx, by, c)
		return err
	})
	return stored.ZeroOnError(f, err)
}

// counts has only rows that every reader of the case is shown: a number must not tell of a hidden one.
func (cs *Cases) counts(tx domain.Tx, by domain.Actor, c domain.Case) (n Counts, err error) {
	for sum, tables := range map[*int][]table.Name{
		&n.Plan:     {table.FormSheets, table.Plans, table.Conferences, table.Visits},
		&n.Services: {table.Services, table.Provisions, table.Programmes},
		&n.People:   {table.Members},
		&n.Papers:   {table.Documents, table.Letters, table.CivilPapers},
		&n.Privacy:  {table.Consents},
	} {
		for _, t := range tables {
			rows, err := count(tx, t, c.ID)
			if err != nil {
				return n, err
			}
			*sum += rows
		}
	}
	relatives, err := cs.relatives(tx, by, c)
	around, also := cs.countPeople(tx, by, c)
	n.People += len(relatives) + around
	incidents, unread := cs.incidentsFor(tx, by, c)
	n.Services += len(incidents)
	return n, cmp.Or(err, also, unread)
}

// bedInWords is "" for somebody who does not live at this balai.
func (cs *Cases) bedInWords(tx domain.Tx, id domain.CaseID) (string, error) {
	stays, err := care.RecordsOf(tx, care.StaysTable, id)
	if err != nil {
		return "", err
	}
	if stay, found := care.CurrentStay(stays, cs.cfg.Balai); found {
		return stay.Data.Place, nil
	}
	return "", nil
}

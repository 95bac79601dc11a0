package restorereview

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// Found is what a former data folder has, and the restored node lacks.
type Found struct {
	Work      []restorestate.SetAsideWork
	Unchecked []restorestate.Unchecked // cases that are better protected there

	candidates map[int]candidate // by their place in Work
}

// A save is an entry of a list, with its row if the node could take it over.
type save struct {
	entry
	id  string
	row json.RawMessage
}

type comparison struct {
	Found
	balai            domain.BalaiCode
	former, restored domain.Tx

	since  time.Time // the two parted then, so an older row that differs was changed on the restored side
	writes map[domain.CaseID][]domain.AuditEntry

	arrivals map[domain.CaseID]referral.Stored // of the former folder

	erasedThere map[domain.CaseID]time.Time // nil if the former folder's erasures cannot be read
}

// Compare finds the work of a former folder. With an error, it returns what it could read.
func Compare(balai domain.BalaiCode, former, restored domain.Tx) (Found, error) {
	shared, lines, err := access.AuditTrail{}.WritesBeyond(former, restored)
	if err != nil {
		return Found{}, err
	}
	c := &comparison{balai: balai, former: former, restored: restored, since: shared.Add(1), writes: map[domain.CaseID][]domain.AuditEntry{}}
	for _, line := range lines {
		c.writes[line.Case] = append(c.writes[line.Case], line)
		if at := line.At.Add(-time.Second); at.Before(c.since) { // a reverted machine may have had a wrong clock
			c.since = at
		}
	}
	c.candidates = map[int]candidate{}
	erased, err := erasedCases(restored)
	if err != nil {
		return Found{}, err
	}
	c.addActsOutsideCases()
	var unreadArrivals error
	c.arrivals, unreadArrivals = arrivalsOf(former)
	unread := c.addErasures()
	err = domain.CasesTable.All(former, func(_, _ string, was domain.Case) error {
		id, failed := c.restoredID(was.ID)
		unread = cmp.Or(unread, failed) // one damaged case must not hide the others
		if _, isErased := erased[id]; !isErased {
			failed = c.addCase(was, id)
			unread = cmp.Or(unread, failed)
		}
		return nil
	})
	return c.Found, cmp.Or(err, unreadArrivals, unread)
}

func erasedCases(tx domain.Tx) (map[domain.CaseID]time.Time, error) {
	erased := map[domain.CaseID]time.Time{}
	err := privacy.ErasuresTable.All(tx, func(_, _ string, e privacy.Erasure) error {
		for _, id := range e.Cases {
			if !e.Confirmed.IsZero() {
				erased[id] = e.Confirmed
			}
		}
		return nil
	})
	return erased, err
}

// addErasures closes each case that was erased only in the former folder, and lists the erasure.
func (c *comparison) addErasures() error {
	erased, err := erasedCases(c.former)
	if err == nil {
		c.erasedThere = erased
	}
	for formerID, at := range erased {
		id, unread := c.restoredID(formerID)
		err = cmp.Or(err, unread)
		if _, err := domain.CaseOf(c.restored, id); err != nil {
			continue
		}
		entry := restorestate.SetAsideEntry{Kind: string(table.Erasures), At: at}
		c.Work = append(c.Work, restorestate.SetAsideWork{Case: id, Entries: []restorestate.SetAsideEntry{entry}})
		c.Unchecked = append(c.Unchecked, restorestate.Unchecked{Case: id})
	}
	return err
}

// addActsOutsideCases lists the last time at which each user did each kind of act.
func (c *comparison) addActsOutsideCases() {
	var entries []restorestate.SetAsideEntry
	for _, line := range slices.Backward(c.writes[""]) {
		isSame := func(e restorestate.SetAsideEntry) bool { return e.Kind == line.Act && e.By == line.User }
		if line.Act != string(domain.ManageNode) && !slices.ContainsFunc(entries, isSame) {
			entries = append(entries, restorestate.SetAsideEntry{Kind: line.Act, At: line.At, By: line.User})
		}
	}
	if len(entries) > 0 {
		c.Work = append(c.Work, restorestate.SetAsideWork{Entries: entries})
	}
}

func (c *comparison) addCase(was domain.Case, id domain.CaseID) error {
	now, err := domain.CasesTable.Row(c.restored, id, id)
	isUntouched := now.ID != "" && now.Revision == was.Revision && len(c.writes[was.ID]) == 0
	if err != nil || isUntouched {
		return err
	}
	saves, unread := c.savesOf(was, now)
	if now.ID != "" && now.ID != was.ID {
		saves = withoutArrival(saves)
	}
	if len(saves) == 0 {
		return unread
	}
	work := restorestate.SetAsideWork{Case: id, Number: was.Number, Lead: was.Lead, Unit: was.Unit, Groups: was.Groups()}
	for _, s := range saves {
		work.Entries = append(work.Entries, s.entry)
	}
	wasUnchecked, err := restorestate.UncheckedOf(c.former, was.ID)
	unread = cmp.Or(unread, err)
	if now.ID == "" {
		person, err := domain.PersonsTable.Row(c.former, was.ID, was.Person)
		work.Handoff = c.arrivals[was.ID].ID
		work.Claims, unread = person.Claims, cmp.Or(unread, err)
	} else if wasUnchecked.IsSet() || wasBetterProtected(work, now) {
		c.Unchecked = append(c.Unchecked, restorestate.Unchecked{Case: id, Source: c.since})
	}
	isStranger := now.ID == "" && work.Handoff == "" // registered there, so no case here will ever be the same
	if unread == nil && !isStranger {                // an unread row may be the one that protects the others
		c.addCandidate(was.ID, saves)
	}
	c.Work = append(c.Work, work)
	return unread
}

// addCandidate is for the list that is appended next.
func (c *comparison) addCandidate(formerID domain.CaseID, saves []save) {
	if _, isErased := c.erasedThere[formerID]; isErased || c.erasedThere == nil {
		return
	}
	var rows []restorestate.SavedRow
	for i, s := range saves {
		if s.row != nil {
			rows = append(rows, restorestate.SavedRow{Entry: i, ID: s.id, Row: s.row})
		}
	}
	if len(rows) > 0 {
		c.candidates[len(c.Work)] = candidate{formerID, rows}
	}
}

// wasBetterProtected reports whether the former folder had a group, a restriction or a withdrawal that the case here may lack.
func wasBetterProtected(work restorestate.SetAsideWork, here domain.Case) bool {
	return !work.StandIn().OpensTo(here.Groups()) || slices.ContainsFunc(work.Entries, isRestriction)
}

func isRestriction(e restorestate.SetAsideEntry) bool {
	return e.Kind == string(table.Limits) || e.Code == codeWithdrawn
}

// byProducts are the tables whose rows only follow from other saves, or from reading.
var byProducts = []table.Name{
	table.Cases, table.Steps, table.AuditByCase, table.DoseDigests, table.Portraits, table.Changes, table.RetractedRows,
	table.FormsThere, table.DangerReadings, table.Reviews, table.MadeConfidential, table.LostAccess,
}

func (c *comparison) savesOf(was, now domain.Case) (saves []save, unread error) {
	for _, t := range table.All() {
		if t.Holds != table.TheCase || slices.Contains(byProducts, t.Name) {
			continue
		}
		err := stored.JSON(t.Name).Each(c.former, was.ID, "", func(id string, text json.RawMessage) error {
			other, err := stored.JSON(t.Name).Row(c.restored, cmp.Or(now.ID, was.ID), id)
			if err != nil || c.isInBoth(was.ID, now.ID, text, other) {
				return err
			}
			some, err := c.describe(t.Name, id, text, other == nil)
			saves = append(saves, some...)
			return err
		})
		unread = cmp.Or(unread, err)
	}
	saves = append(saves, c.changesOfCase(was, now, len(saves) > 0)...)
	slices.SortStableFunc(saves, func(a, b save) int { return a.At.Compare(b.At) })
	return saves, unread
}

// changesOfCase asks the audit trail, because the row of the case does not say which side has changed it, and a
// deleted row says nothing.
func (c *comparison) changesOfCase(was, now domain.Case, hasRows bool) []save {
	for _, line := range slices.Backward(c.writes[was.ID]) {
		mayBeRead := line.Act == string(access.Assist)
		if mayBeRead || hasRows && line.Act == string(domain.AddToCase) {
			continue
		}
		entry := restorestate.SetAsideEntry{Kind: string(table.Cases), At: line.At, By: line.User}
		if was.Alert != now.Alert {
			entry.Text, entry.Care = was.Alert, true
		}
		return []save{{entry: entry}}
	}
	return nil
}

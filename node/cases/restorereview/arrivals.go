package restorereview

import (
	"bytes"
	"encoding/json"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// A node gives an arriving case a random id. If both histories took the same transfer, one case therefore has two ids.

// arrivalsOf returns for each case a transfer that brought it.
func arrivalsOf(tx domain.Tx) (map[domain.CaseID]referral.Stored, error) {
	arrivals := map[domain.CaseID]referral.Stored{}
	err := referral.StoredHandoffsTable.All(tx, func(_, _ string, h referral.Stored) error {
		isArrival := h.Box == referral.In && h.Kind == referral.Transfer && h.Case != ""
		if earlier, found := arrivals[h.Case]; isArrival && (!found || h.Ticks.Committed.Before(earlier.Ticks.Committed)) {
			arrivals[h.Case] = h
		}
		return nil
	})
	return arrivals, err
}

// restoredID returns the id that a case of the former folder has at the restored node.
func (c *comparison) restoredID(id domain.CaseID) (domain.CaseID, error) {
	return restorestate.SetAsideWork{Case: id, Handoff: c.arrivals[id].ID}.CaseHere(c.restored)
}

// isInBoth reports whether the restored case has a row of the former one, or gets it from the balai that wrote it.
func (c *comparison) isInBoth(was, now domain.CaseID, text, other json.RawMessage) bool {
	if now == "" || now == was {
		return bytes.Equal(text, other)
	}
	var row struct{ Balai domain.BalaiCode }
	isForeign := json.Unmarshal(text, &row) == nil && row.Balai != "" && row.Balai != c.arrivals[was].To
	return isForeign || bytes.Equal(bytes.ReplaceAll(text, []byte(was), []byte(now)), other)
}

// withoutArrival drops the rows that the node wrote by itself when the file came. It has written them again.
func withoutArrival(entries []save) []save {
	came, found := domain.First(entries, func(e save) bool { return e.Kind == string(table.CaseHandoffs) })
	return slices.DeleteFunc(entries, func(e save) bool { return found && e.By == "" && !e.Care && e.At.Equal(came.At) })
}

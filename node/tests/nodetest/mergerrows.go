package nodetest

import (
	"encoding/json"
	"slices"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// MergerRows are the rows that a merger must move, by the declarations of the tables.
type MergerRows struct {
	from  *Balai
	cases map[string]string // the handle of each open or closed case, by its id
	rows  map[movingRow]json.RawMessage
	forms map[string]string // the JSON of the balai's own forms, by their reference
}

// A movingRow names a row alike at both balai.
type movingRow struct {
	table  table.Name
	handle string
	id     string
}

// RowsBeforeMerger reads the rows of b's cases. It restarts b.
func (b *Balai) RowsBeforeMerger() MergerRows {
	b.c.T.Helper()
	m := MergerRows{from: b, cases: map[string]string{}, rows: map[movingRow]json.RawMessage{}, forms: map[string]string{}}
	b.Stop()
	b.Inside(m.read)
	b.Start()
	b.WaitLevel()
	return m
}

func (m MergerRows) read(tx domain.Tx) error {
	err := domain.CasesTable.All(tx, func(_, id string, c domain.Case) error {
		if c.State == domain.Open || c.State == domain.Closed {
			m.cases[id] = c.Handle
		}
		return nil
	})
	if err != nil {
		return err
	}
	for _, t := range table.All() {
		if !t.Moves() {
			continue
		}
		err := stored.JSON(t.Name).All(tx, func(owner, id string, row json.RawMessage) error {
			if handle := m.cases[owner]; handle != "" {
				m.rows[movingRow{t.Name, handle, m.commonID(t.Name, id, row)}] = slices.Clone(row)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return stored.JSON(table.Forms).All(tx, func(_, ref string, form json.RawMessage) error {
		m.forms[ref] = string(form)
		return nil
	})
}

// has reports whether a row of another balai is here. A case needs no copy of this balai's own form.
func (m MergerRows) has(name movingRow, row json.RawMessage) bool {
	return m.rows[name] != nil || name.table == table.FormsThere && m.forms[name.id] == string(row)
}

// commonID replaces what each balai names for itself.
func (m MergerRows) commonID(t table.Name, id string, row json.RawMessage) string {
	var h feature.Holding
	if t == table.Holders && json.Unmarshal(row, &h) == nil {
		return h.Way + "/" + h.Ref
	}
	if local, _, _ := strings.Cut(id, " "); m.cases[local] != "" {
		return m.cases[local] + strings.TrimPrefix(id, local)
	}
	return id
}

// CheckMovedTo fails the test for each row that the successor lacks without a declared reason. It returns the
// successor's id of each case, and restarts the successor.
func (m MergerRows) CheckMovedTo(successor *Balai) map[string]string {
	t := successor.c.T
	t.Helper()
	// The merged balai may apply the last receipt from the ledger before the successor does.
	sent := m.from.Merger().Moved
	successor.c.WaitFor("the successor to apply its receipts", func() bool { return successor.Merger().Moved >= sent })
	there := successor.RowsBeforeMerger()
	lost, filled := map[table.Name]int{}, map[table.Name]bool{}
	for name, row := range m.rows {
		filled[name.table] = true
		if !there.has(name, row) && (name.table.Table().Fate.Lost == "" || !m.mayStay(name, row, successor)) {
			lost[name.table]++
		}
	}
	if len(lost) > 0 || len(m.rows) == 0 {
		t.Errorf("of %d rows, the merger lost these without a declared reason: %v", len(m.rows), lost)
	}
	t.Logf("a merger had to move %d rows of %d cases, in %d tables", len(m.rows), len(m.cases), len(filled))
	byHandle, ids := map[string]string{}, map[string]string{}
	for id, handle := range there.cases {
		byHandle[handle] = id
	}
	for id, handle := range m.cases {
		ids[id] = byHandle[handle]
	}
	return ids
}

// mayStay recognises the rows that the fate of their table excepts.
func (m MergerRows) mayStay(name movingRow, row json.RawMessage, successor *Balai) bool {
	switch name.table {
	case table.Letters:
		var l letter.Letter
		return json.Unmarshal(row, &l) == nil && !l.State.Final()
	case table.Holders:
		var h feature.Holding
		return json.Unmarshal(row, &h) == nil && (string(h.Holder) == successor.Code || slices.Contains(fileWays, h.Way))
	case table.Holds:
		type hold struct{ Ended string }
		var others struct{ Holds []hold }
		isList := json.Unmarshal(row, &others) == nil && len(others.Holds) > 0
		return isList && !slices.ContainsFunc(others.Holds, func(h hold) bool { return h.Ended == "" })
	case table.Decisions, table.Relations:
		other, _, _ := strings.Cut(name.id, " ")
		return m.rows[movingRow{table.Cases, other, other}] == nil
	default:
		return false
	}
}

// fileWays are those in which a balai that the ledger lists, or a tracing contact, gets something.
var fileWays = []string{feature.TheFile, "notes", "marks", "resends", "contact"}

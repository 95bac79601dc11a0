package caseload

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/danger"
	"serasi/node/casework/table"
)

// WithSigns returns b with an entry for each of these signs. The other balai could not find those of
// other episodes in the answers, and an older node keeps the words of an entry.
func (b Bundle) WithSigns(signs []danger.Sign) (Bundle, error) {
	if len(signs) == 0 {
		return b, nil
	}
	var list []care.Record[danger.Entry]
	if text := b.Care.More[table.Dangers]; text != nil {
		if err := json.Unmarshal(text, &list); err != nil {
			return b, fmt.Errorf("read the signs of a file: %w", err)
		}
	}
	for _, s := range signs {
		if r := raisedRecord(b.Case.ID, s); !slices.ContainsFunc(list, func(has care.Record[danger.Entry]) bool { return has.ID == r.ID }) {
			list = append(list, r)
		}
	}
	text, err := json.Marshal(list)
	more := map[table.Name]json.RawMessage{}
	maps.Copy(more, b.Care.More)
	more[table.Dangers], b.Care.More = text, more
	return b, err
}

// TakeSigns keeps the signs that the balai before tells of a case whose file is here already. The
// answers behind them follow with the addenda. The same sign twice has no effect. The error is
// NotFound, or Conflict while only an old copy of the case is here.
func (cs *Cases) TakeSigns(tx casework.Tx, id casework.CaseID, signs []danger.Sign) error {
	f, err := cs.loadCase(tx, id, "")
	if err == nil {
		_, err = cs.addition(f.c, true)
	}
	if err != nil {
		return err
	}
	isNew := false
	for _, s := range signs {
		added, err := f.raise(s.Bare())
		if err != nil {
			return err
		}
		isNew = isNew || added
	}
	return cmp.Or(f.enforceRetractions(nil), f.save(isNew))
}

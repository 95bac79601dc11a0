package leaks_test

import (
	"encoding/json"
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/nodetest"
)

// searchRows opens every row of a balai that has stopped, with the node's own key.
func (r round) searchRows(b *nodetest.Balai) {
	disk := &account{name: at("disk", b), balai: b}
	b.Inside(func(tx domain.Tx) error {
		for _, t := range table.All() {
			name := t.Name
			err := tx.All(name, func(owner, id string, decode func(any) error) (bool, error) {
				var row json.RawMessage
				err := decode(&row)
				for _, m := range r.w.markers.inRow(fmt.Appendf(row, " %s %s", owner, id)) {
					r.saw(disk, "table "+string(name), m)
					if m.of.fate != nil && t.Holds != table.TheCase && t.Holds != table.Somebody { // a Reader gives those to anybody
						r.w.hits.add(hit{"erased or not", m.written, "table " + string(name), disk.name})
					}
				}
				return true, err
			})
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
		}
		return nil
	})
}

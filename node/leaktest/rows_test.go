package leaktest_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/nodetest"
)

var tableName = regexp.MustCompile(`Name += "([^"]+)"`)

// searchRows opens every row of a balai that has stopped, with the node's own key.
func (r round) searchRows(b *nodetest.Balai) {
	names := []table.Name{table.OfPartners + table.Users, table.OfPartners + table.Sessions, table.OfPartners + table.Settings}
	files, _ := filepath.Glob(filepath.Join("..", "casework", "table", "*.go")) // the count of tables is checked below
	for _, file := range files {
		src, err := os.ReadFile(file)
		if err != nil {
			r.w.t.Fatal(err)
		}
		for _, m := range tableName.FindAllSubmatch(src, -1) {
			names = append(names, table.Name(m[1]))
		}
	}
	if len(names) < 100 {
		r.w.t.Errorf("only %d tables were found in the source", len(names))
	}
	disk := &account{name: at("disk", b), balai: b}
	b.Inside(func(tx casework.Tx) error {
		for _, name := range names {
			err := tx.All(name, func(owner, id string, decode func(any) error) (bool, error) {
				var row json.RawMessage
				err := decode(&row)
				for _, m := range r.w.markers.inRow(fmt.Appendf(row, " %s %s", owner, id)) {
					r.saw(disk, "table "+string(name), m)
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

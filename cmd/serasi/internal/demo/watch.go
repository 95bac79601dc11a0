package demo

import (
	"cmp"
	"encoding/json"
	"path/filepath"
	"slices"
	"time"

	"serasi/cmd/serasi/internal/files"
	"serasi/cmd/serasi/internal/format"
)

// pastMonths are how the five balai were until yesterday, in the letters of serasi watch: a power cut at one, a line that
// fails in the rain at another.
var pastMonths = []string{
	"...............................",
	"..........mm...................",
	"....G.............GG...........",
	".........................mmmG..",
	"..............m................",
}

// giveAPast leaves a node the days of its own balai, as it would have noted them. The others learn them from its statements.
func (d *Cluster) giveAPast(n *Node) error {
	yesterday := cmp.Or(d.day, time.Now()).In(format.WIB).AddDate(0, 0, -1).Format(time.DateOnly)
	days := map[string]string{yesterday: pastMonths[max(0, slices.Index(d.State.Nodes, n))%len(pastMonths)]}
	body, err := json.Marshal(map[string]any{"v": 1, "balai": map[string]any{n.Code: days}})
	if err != nil {
		return err
	}
	return files.Write(filepath.Join(d.Folder(n.Code), "days.json"), body, 0o600)
}

package directory

import (
	"cmp"
	"strings"

	"serasi/node/casework"
)

// A Nameplate is how people know a balai, and reach it.
type Nameplate struct{ Name, Town, Phone string }

// Nameplates knows each balai as it describes itself, or else by the list of the ministry. It is for the node's
// own work, and shows nobody anything by itself.
func (d *Directory) Nameplates() (map[casework.BalaiCode]Nameplate, error) {
	all, err := d.candidates()
	plates := map[casework.BalaiCode]Nameplate{}
	for _, c := range all {
		p := c.Profile
		plate := Nameplate{Name: strings.TrimPrefix(strings.TrimPrefix(cmp.Or(p.Name, nameOf(p.Code)), "Sentra "), "Terpadu "), Phone: p.Phone}
		if p.Region == "" || strings.HasPrefix(p.Region, c.Region) { // or it has moved
			town, _, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(c.Location, "Kota "), "Kab. "), ",")
			plate.Town, _, _ = strings.Cut(town, " (")
		}
		plates[p.Code] = plate
	}
	return plates, err
}

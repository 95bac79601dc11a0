package importexport

import (
	"regexp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// A RowDormitory is the house in which the person of a row gets a bed.
type RowDormitory struct {
	ID   care.ID `json:"id"`
	Name string  `json:"name"`
}

type dormitoryWithRoom struct {
	care.Dormitory
	vacant int // after the rows so far
}

var (
	houseTitle    = regexp.MustCompile(`(?i)^(\w{1,4}[.)] *)?(wisma|asrama|paviliun|cottage)\b`)
	houseHeadings = []string{"wisma", "asrama", "namawisma", "namaasrama", "kelompok"}
)

// bareDormitoryName makes "A. WISMA MELATI" and "Asrama Melati" alike.
func bareDormitoryName(s string) string { return foldKey(houseTitle.ReplaceAllString(s, "")) }

func (d *dryRun) loadDormitories(tx domain.Tx) error {
	all, err := care.HousesTable.Rows(tx, domain.NodeOwner)
	d.houses = map[string][]*dormitoryWithRoom{}
	for _, h := range all {
		vacant, err := caseload.VacantBeds(tx, h)
		if err != nil {
			return err
		}
		name := bareDormitoryName(h.Name)
		d.houses[name] = append(d.houses[name], &dormitoryWithRoom{h, len(vacant)})
	}
	d.houseColumn = slices.IndexFunc(d.reader.Headings, func(h string) bool { return slices.Contains(houseHeadings, foldKey(h)) })
	if d.houseColumn >= 0 && d.reader.Targets[d.houseColumn] == Ignored {
		d.houseColumn = -1
	}
	return err
}

// findDormitory returns the house that a row's own cell or its group names, if the person can get a bed there.
func (d *dryRun) findDormitory(r *rowReader, reserve bool) *RowDormitory {
	if len(d.houses) == 0 || !r.isStillHere() {
		return nil
	}
	label := clean(cellAt(r.row.Cells, d.houseColumn))
	if r.column = d.houseColumn; label == "" {
		label, r.column = r.row.Group, -1
	}
	saysHouse := houseTitle.MatchString(label) || r.column >= 0 && foldKey(r.heading()) != "kelompok"
	switch found := d.houses[bareDormitoryName(label)]; {
	case !saysHouse:
	case len(found) != 1:
		r.doubt("gets no bed: the name fits no house of this balai, or several")
	case len(found[0].Suits(r.person(), r.today)) > 0:
		r.doubt("gets no bed: the house is for another sex or age")
	case r.comparesPeople() && d.people.ungranted[r.row.No]: // it may have a bed already, and gets one of those that are left
		return &RowDormitory{found[0].ID, found[0].Name}
	case found[0].vacant == 0:
		r.doubt("gets no bed: the house is full")
	default:
		if reserve {
			found[0].vacant--
		}
		return &RowDormitory{found[0].ID, found[0].Name}
	}
	return nil
}

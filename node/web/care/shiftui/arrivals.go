package shiftui

import (
	"net/http"

	"serasi/node/care/shift"
	"serasi/node/office/tasklist"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
)

// arrivalsFor reads the arrivals for the whole round, and for an empty house, which has no link to its round.
func (v *pageRequest) arrivalsFor(h shift.DormitoryShift, part string) (tasklist.Arrivals, error) {
	isWholeList := v.Request.Method == http.MethodGet && v.Query("pm") == ""
	if !isWholeList || part != partRound && len(h.Residents) > 0 {
		return tasklist.Arrivals{}, nil
	}
	return v.Tasks.Arrivals(v.Ctx, v.By, "")
}

// missingFromRound are the arrivals whose doses no round offers, because a round lists beds.
func missingFromRound(arrivals tasklist.Arrivals) []tasklist.ArrivedPerson {
	return sliceutil.Filter(arrivals.People, func(a tasklist.ArrivedPerson) bool { return a.NeedsBed && a.HasMedicines })
}

func toCompare(arrivals tasklist.Arrivals) int {
	return len(sliceutil.Filter(arrivals.People, func(a tasklist.ArrivedPerson) bool { return a.Compare }))
}

func medicinesPath(a tasklist.ArrivedPerson) string {
	if a.ReadsFile {
		return paths.Case(a.Case, "obat")
	}
	return paths.Brief(a.Case) + "/obat"
}

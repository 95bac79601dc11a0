package doseparts

import (
	"net/url"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/parts/paths"
)

// A TapResult is what became of a tap in a round. In the round's address it is the name of a query whose value is the case.
type TapResult string

// The results of a tap.
const (
	Recorded TapResult = "dicatat"
	Refused  TapResult = "ditolak"
	Undone   TapResult = "diurungkan"
	Disputed TapResult = "disanggah"
)

// WantsOneRow reports whether the script of the round has sent the form.
func WantsOneRow(v *web.PageRequest) bool { return v.Query("baris") != "" }

// RoundAfter leads to the row of the visit's case, which then shows the result. day is "" unless a list on paper is entered.
func RoundAfter(v *web.PageRequest, house care.ID, day domain.Day, result TapResult) string {
	id, round := string(v.CaseID()), paths.Dormitory(house)+"/obat"
	query := url.Values{string(result): {id}}
	if day != "" {
		query.Set("hari", string(day))
	}
	if WantsOneRow(v) {
		query.Set("pm", id)
		return paths.WithQuery(round, query)
	}
	return paths.WithQuery(round, query) + "#pm-" + id
}

package casefileui

import (
	"maps"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/ui"
)

func (v *pageRequest) historySearchForm() *ui.Form {
	f := web.FormTo(v.CasePath("cari"))
	f.Set("kind", v.Query("jenis"))
	return f
}

// searchHistory answers a POST, because the words may be a name or a diagnosis and must stay out of addresses.
func (v *pageRequest) searchHistory() error {
	file, err := v.CaseFile()
	if err != nil {
		return err
	}
	f := v.Form()
	page, err := v.Cases.SearchHistory(v.Ctx, v.By, v.CaseID(), caseload.HistorySearch{
		Words: f.Trim("q"), Kind: f.Value("kind"), From: domain.Day(f.Date("from")), Until: domain.Day(f.Date("until")),
		Cursor: f.Value("dari"), Limit: web.PerPage,
	})
	if v.MarkFaults(f, err) {
		err = nil
	}
	return v.Present(err, ui.PageProps{Title: v.T("casefile.history"), Form: f}, historyResults(v, f, file, page))
}

// olderResults sends the same search again, from a cursor on.
func (v *pageRequest) olderResults(f *ui.Form, cursor string) ui.Act {
	fields := []string{"dari", cursor}
	for _, name := range slices.Sorted(maps.Keys(f.Values)) {
		if name != "dari" && !strings.HasPrefix(name, "_") {
			fields = append(fields, name, f.Value(name))
		}
	}
	return ui.PostTo(f.Action, v.T("history.search.older"), fields...)
}

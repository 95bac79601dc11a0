package helpui

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

func helpRoutes(r router) {
	handbookRoutes(r)
	handbookRoutes(r.Public())
	r.Open("GET /bantuan/istilah", (*pageRequest).wordsPage, web.OnlyHelp)
	r.Open("GET /bantuan/dasar", (*pageRequest).lawsPage, web.OnlyHelp)
}

// wordsPage is the glossary, a part at a time. Terms with a definition come first.
func (v *pageRequest) wordsPage() error {
	all := slices.Clone(domain.Glossary())
	slices.SortStableFunc(all, func(a, b domain.Term) int { return min(len(b.Sense.ID), 1) - min(len(a.Sense.ID), 1) })
	page, rest := parts.LongPageOf(v.PageRequest, all, func(t domain.Term) string { return t.ID }, 2*web.PerPage)
	return v.Show(ui.PageProps{Title: v.T("help.words")}, wordsBody(v, page, rest))
}

// lawsPage is every rule the work rests on, those that were replaced too.
func (v *pageRequest) lawsPage() error {
	laws, err := v.Letters.Laws()
	return v.Present(err, ui.PageProps{Title: v.T("help.laws")}, lawsBody(v, laws))
}

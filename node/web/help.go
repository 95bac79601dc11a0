package web

import (
	"slices"

	"serasi/node/casework"
	"serasi/node/letter"
	"serasi/node/web/ui"
)

func (s *Site) helpRoutes() {
	s.handbookRoutes()
	s.public.handbookRoutes()
	s.open("GET /bantuan/istilah", (*visit).wordsPage, onlyHelp)
	s.open("GET /bantuan/dasar", (*visit).lawsPage, onlyHelp)
}

// wordsPage is the glossary, a part at a time. Terms with a definition come first.
func (v *visit) wordsPage() error {
	all := slices.Clone(casework.Glossary())
	slices.SortStableFunc(all, func(a, b casework.Term) int { return min(len(b.Sense.ID), 1) - min(len(a.Sense.ID), 1) })
	page, next := longPageOf(v, all, func(t casework.Term) string { return t.ID }, 2*perPage)
	return v.show(ui.PageProps{Title: v.t("help.words")}, wordsBody(v, page, v.pageURL(next)))
}

// lawsPage is every rule the work rests on, those that were replaced too.
func (v *visit) lawsPage() error {
	laws, err := v.cfg.Letters.Laws()
	return v.present(err, ui.PageProps{Title: v.t("help.laws")}, lawsBody(v, laws))
}

// lawDay writes the date of a law in words. If only its year is known, that stands alone.
func (v *visit) lawDay(day string) string {
	if letter.IsDay(day) {
		return v.day(casework.Day(day))
	}
	return day
}

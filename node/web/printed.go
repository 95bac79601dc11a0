package web

import (
	"cmp"

	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// RepeatedAllergies shortens allergies for the head of each printed sheet. A browser does not repeat a head that is
// higher than a quarter of the sheet, so a long one would leave the later sheets without the name too.
func RepeatedAllergies(words string) string {
	const mostLetters = 160
	return format.Excerpt(words, mostLetters)
}

// ListsMedicines has each printed sheet of a page about one person repeat their allergies beside their name.
func (v *PageRequest) ListsMedicines(allergyWords string) { v.allergies = allergyWords }

// printedAbout is what heads each printed sheet of a page.
func (v *PageRequest) printedAbout(p ui.PageProps) string {
	who := cmp.Or(p.About, i18n.Stored(v.Ctx, v.Subject))
	if who == "" {
		return ""
	}
	return i18n.Dotted(who, RepeatedAllergies(v.allergies))
}

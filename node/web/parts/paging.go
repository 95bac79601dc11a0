package parts

import (
	"serasi/node/domain/data/paging"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// Rest is what a pager needs to know of the other pages.
type Rest struct {
	Next  string
	Total int
}

// PageOf returns the visitor's page of a list that a feature gave whole and in order.
func PageOf[T any](v *web.PageRequest, all []T, id func(T) string) (rows []T, rest Rest) {
	return LongPageOf(v, all, id, web.PerPage)
}

func LongPageOf[T any](v *web.PageRequest, all []T, id func(T) string, length int) (rows []T, rest Rest) {
	page, err := paging.CutSorted(all, id, v.Query("dari"), length)
	if err != nil { // an old bookmark leads to the top
		page, _ = paging.CutSorted(all, id, "", length)
	}
	return page.Items, Rest{Next: page.Next, Total: page.Total}
}

// ChipsOf are the views of a list by one field of its address, behind the view of all.
func ChipsOf[T ~string](v *web.PageRequest, field, all string, views []T, counts map[T]int, label func(T) string) []ui.NavItem {
	chips := []ui.NavItem{v.FilterChip(field, "", all)}
	for _, view := range views {
		chip := v.FilterChip(field, string(view), label(view))
		chip.Count, chips[0].Count = counts[view], chips[0].Count+counts[view]
		chips = append(chips, chip)
	}
	return chips
}

// MostTasks is how many tasks the page of the day shows at once.
const MostTasks = 25

// WithCount adds to the name of a list how many rows it has, unless it has none.
func WithCount(v *web.PageRequest, label string, n int) string {
	if n == 0 {
		return label
	}
	return label + " (" + i18n.Of(v.Ctx).Int(n) + ")"
}

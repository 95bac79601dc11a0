package web

import (
	"cmp"
	"net/url"

	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/web/ui"
)

// perPage is how many rows a page of a list has.
const perPage = 25

// pageOf returns the visitor's page of a list that a room gave whole and in order.
func pageOf[T any](v *visit, all []T, id func(T) string) (rows []T, next string) {
	return longPageOf(v, all, id, perPage)
}

func longPageOf[T any](v *visit, all []T, id func(T) string, length int) (rows []T, next string) {
	page, err := listing.CutSorted(all, id, v.query("dari"), length)
	if err != nil { // an old bookmark leads to the top
		page, _ = listing.CutSorted(all, id, "", length)
	}
	return page.Items, page.Next
}

// filterForm is the filter of a list, with these fields taken from the address.
func (v *visit) filterForm(names ...string) *ui.Form {
	f := v.plain()
	for _, name := range names {
		f.Set(name, v.query(name))
	}
	return f
}

// urlWithout is this address less one field of the filter, and back at the start.
func (v *visit) urlWithout(name string) string {
	q := v.r.URL.Query()
	q.Del(name)
	q.Del("dari")
	return address(v.r.URL.Path, q)
}

// pageURL is this address at another place of the list.
func (v *visit) pageURL(cursor string) string {
	if cursor == "" {
		return ""
	}
	q := v.r.URL.Query()
	q.Set("dari", cursor)
	return address(v.r.URL.Path, q)
}

// pager leads to the first page of the list, and to the one at next.
func (v *visit) pager(next string) templ.Component {
	return ui.Pager(v.firstPageURL(), v.pageURL(next))
}

// firstPageURL is the address of the first page of the list, unless this is it.
func (v *visit) firstPageURL() string {
	if v.query("dari") == "" {
		return ""
	}
	return v.urlWithout("dari")
}

func address(path string, q url.Values) string {
	if len(q) == 0 {
		return path
	}
	return path + "?" + q.Encode()
}

// oneOf picks from a list that a room gave, with err, the one that an address names.
func oneOf[T any](all []T, err, missing error, named func(T) bool) (T, error) {
	one, found := casework.First(all, named)
	if !found {
		err = cmp.Or(err, missing)
	}
	return one, err
}

// mapped is what one makes of each item of a list: its option, its fact, its name.
func mapped[T, U any](list []T, one func(T) U) (all []U) {
	for _, item := range list {
		all = append(all, one(item))
	}
	return all
}

// chipsOf are the views of a list by one field of its address, behind the view of all.
func chipsOf[T ~string](v *visit, field, all string, views []T, counts map[T]int, label func(T) string) []ui.NavItem {
	chips := []ui.NavItem{v.filterChip(field, "", all)}
	for _, view := range views {
		chip := v.filterChip(field, string(view), label(view))
		chip.Count, chips[0].Count = counts[view], chips[0].Count+counts[view]
		chips = append(chips, chip)
	}
	return chips
}

package web

import (
	"net/url"

	"github.com/a-h/templ"

	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// PerPage is how many rows a page of a list has.
const PerPage = 25

// FilterForm is the filter of a list, with these fields taken from the address.
func (v *PageRequest) FilterForm(names ...string) *ui.Form {
	f := v.Form()
	for _, name := range names {
		f.Set(name, v.Query(name))
	}
	return f
}

// UrlWithout is this address less one field of the filter, and back at the start.
func (v *PageRequest) UrlWithout(name string) string {
	q := v.Request.URL.Query()
	q.Del(name)
	q.Del("dari")
	return paths.WithQuery(v.Request.URL.Path, q)
}

// PageURL is this address at another place of the list.
func (v *PageRequest) PageURL(cursor string) string {
	if cursor == "" {
		return ""
	}
	q := v.Request.URL.Query()
	q.Set("dari", cursor)
	return paths.WithQuery(v.Request.URL.Path, q)
}

// Pager leads to the first page of the list, and to the one at next.
func (v *PageRequest) Pager(next string) templ.Component {
	return ui.Pager(v.FirstPageURL(), v.PageURL(next))
}

// CountedPager is Pager with the number of rows that all pages have together.
func (v *PageRequest) CountedPager(next string, total int) templ.Component {
	return ui.CountedPager(v.FirstPageURL(), v.PageURL(next), total)
}

// FirstPageURL is the address of the first page of the list, unless this is it.
func (v *PageRequest) FirstPageURL() string {
	if v.Query("dari") == "" {
		return ""
	}
	return v.UrlWithout("dari")
}

// FilterChip leads to the first page of this list with one filter changed. An empty value clears it.
func (v *PageRequest) FilterChip(name, value, label string) ui.NavItem {
	query := v.Request.URL.Query()
	query.Del("dari")
	query.Del(name)
	if value != "" {
		query.Set(name, value)
	}
	to := url.URL{Path: v.Request.URL.Path, RawQuery: query.Encode()}
	return ui.NavItem{Href: to.String(), Label: label, Current: v.Query(name) == value}
}

// Paging says which page of a list is asked for.
func (v *PageRequest) Paging() (cursor string, limit int) { return v.Query("dari"), PerPage }

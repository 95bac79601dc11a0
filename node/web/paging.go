package web

import (
	"net/url"
	"slices"
	"strconv"

	"serasi/node/web/ui"
)

// perPage is how many rows a page of a list has.
const perPage = 25

// pageAfter cuts a list into pages: those after the one with a mark.
func pageAfter[T any](all []T, after string, mark func(T) string) (page []T, next string) {
	if i := slices.IndexFunc(all, func(x T) bool { return mark(x) == after }); after != "" && i >= 0 {
		all = all[i+1:]
	}
	if len(all) > perPage {
		return all[:perPage], mark(all[perPage-1])
	}
	return all, ""
}

// pageAt returns the page of a list that begins at an offset, and the offset of the next.
func pageAt[T any](all []T, offset string) (page []T, next string) {
	from, _ := strconv.Atoi(offset)
	from = min(max(from, 0), len(all))
	if from+perPage < len(all) {
		return all[from : from+perPage], strconv.Itoa(from + perPage)
	}
	return all[from:], ""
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

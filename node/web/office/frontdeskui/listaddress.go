package frontdeskui

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"

	"serasi/node/office/caselist"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// The pages of the case list.
const (
	listPath   = "/kasus"
	filterPath = "/kasus/saring"
	countPath  = "/kasus/rekap"
	savedPath  = "/kasus/tersimpan"
	exportPath = "/kasus/unduh"
)

// The filter page sends a range as two fields: one of these prefixes, then the attribute.
const fromPrefix, toPrefix = "dari.", "sampai."

// axisFields choose the rows and the columns of a count.
var axisFields = []string{"baris", "kolom"}

// A listAddress is what the query string of these pages says.
type listAddress struct {
	caselist.Query
	alsoEnded      bool   // closed and handed-over cases too
	action, target string // a page sent the user here to choose people for one action
}

// earlierParameters are the filters of released addresses. All but saring listed the ended cases too.
var earlierParameters = map[string]string{
	"saring": caselist.Worklist, "tahap": caselist.Stage, "keadaan": caselist.Status, "petugas": caselist.Worker,
}

func parseListAddress(values url.Values) (a listAddress, err error) {
	a = listAddress{alsoEnded: values.Has("semua"), action: values.Get("aksi"), target: values.Get("untuk")}
	if values.Get("milik") != "" {
		values.Set("petugas", caselist.Me)
	}
	joinDateBoxes(values)
	query := url.Values{"by": {values.Get(axisFields[0]), values.Get(axisFields[1])}}
	for _, key := range slices.Sorted(maps.Keys(values)) {
		if name, earlier := earlierParameters[key]; earlier {
			query.Add(name, values.Get(key))
			a.alsoEnded = a.alsoEnded || name != caselist.Worklist
		} else if name, isRange := strings.CutPrefix(key, fromPrefix); isRange {
			if text := strings.TrimSpace(values.Get(key)) + ".." + strings.TrimSpace(values.Get(toPrefix+name)); text != ".." {
				query.Add(name, text)
			}
		} else if caselist.IsParameter(key) {
			query[key] = append(query[key], values[key]...)
		}
	}
	a.Query, err = caselist.Parse(query.Encode())
	return a, err
}

// joinDateBoxes replaces the three boxes of each end of a range of dates by one value.
func joinDateBoxes(values url.Values) {
	for _, key := range slices.Sorted(maps.Keys(values)) {
		end, isYear := strings.CutSuffix(key, ".y")
		isOfRange := strings.HasPrefix(key, fromPrefix) || strings.HasPrefix(key, toPrefix)
		if !isYear || !isOfRange || !values.Has(end+".d") {
			continue
		}
		values.Set(end, ui.NewForm(values).Date(end))
		for _, box := range []string{".d", ".m", ".y"} {
			values.Del(end + box)
		}
	}
}

func (a listAddress) assumesOpen() bool { return !a.alsoEnded && !a.ChoosesTime() }

// query spells out what the address assumes.
func (a listAddress) query() caselist.Query {
	if a.assumesOpen() {
		return a.With(caselist.Worklist, "all")
	}
	return a.Query
}

// showing returns the address of exactly q.
func (a listAddress) showing(q caselist.Query) listAddress {
	a.Query, a.alsoEnded = q, !q.ChoosesTime()
	return a
}

func (a listAddress) without(attribute string) listAddress {
	if attribute == caselist.Worklist && slices.Equal(a.query().ValuesOf(attribute), []string{"all"}) {
		a.alsoEnded = true
	}
	a.Query = a.Without(attribute)
	return a
}

func (a listAddress) values() url.Values {
	values := a.Values()
	if a.alsoEnded {
		values.Set("semua", "1")
	}
	for key, value := range map[string]string{"aksi": a.action, "untuk": a.target} {
		if value != "" {
			values.Set(key, value)
		}
	}
	return values
}

// on returns the address on one of the pages. pairs are further names and values.
func (a listAddress) on(path string, pairs ...string) string {
	values := a.values()
	for pair := range slices.Chunk(pairs, 2) {
		values.Add(pair[0], pair[1])
	}
	return paths.WithQuery(path, values)
}

// page is the count if the address has one, and else the list.
func (a listAddress) page() string {
	if len(a.By) > 0 || a.Measure != "" {
		return countPath
	}
	return listPath
}

func (a listAddress) onItsPage() string { return a.on(a.page()) }

func (a listAddress) uncounted() listAddress {
	a.By, a.Measure = nil, ""
	return a
}

func (a listAddress) measure() string { return cmp.Or(a.Measure, caselist.People) }

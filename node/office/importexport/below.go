package importexport

import (
	"slices"
	"strings"
)

// showsSomebody reports whether a row has a value that no signature and no count has.
func showsSomebody(u Upload, cells []string) bool {
	for i, t := range u.Targets {
		s := clean(cellAt(cells, i))
		if s != "" && (t == "male" || t == "female") && saysYes(s) ||
			s != "" && t.hasTellingCells() && t != "age" && !isCount(s) && cellFits(t, s) && !strings.HasPrefix(s, "NIP") && !signaturePattern.MatchString(s) {
			return true
		}
	}
	return false
}

// setApart looks at the rows below the end of a list. Those that are plainly counts and signatures are nobody;
// the others stay, and are marked.
func setApart(u Upload, rows []ImportRow) {
	counter := slices.IndexFunc(u.Headings, func(h string) bool { return countingHeadings[foldKey(h)] })
	inList := func(r ImportRow) bool {
		return r.Aside == "" && (isCount(cellAt(r.Cells, counter)) || showsSomebody(u, r.Cells))
	}
	end := len(rows)
	for end > 0 && !inList(rows[end-1]) {
		end--
	}
	for i := range rows {
		// Between numbered rows, one without a number may be the second line of a name.
		r, age := rows[i], slices.Index(u.Targets, "age")
		rows[i].Stray = i > 0 && i < end && r.Aside == "" && !inList(r) && cellAt(r.Cells, age) == "" && filled(r.Cells) > 1 &&
			isCount(cellAt(rows[i-1].Cells, counter)) && showsSomebody(u, rows[i-1].Cells)
	}
	if end == 0 {
		return
	}
	numbered, gap, signed := isCount(cellAt(rows[end-1].Cells, counter)), false, false
	for i := end; i < len(rows); i++ {
		r := &rows[i]
		gap = gap || r.No > rows[i-1].No+1 && !strings.Contains(strings.Join(rows[i-1].Cells, ""), "\n") || rows[i-1].Aside == AsideTotal
		signed = signed || r.Aside == AsideSignature
		switch {
		case r.Aside != "" || len(r.Cells) == 0:
		case gap && slices.ContainsFunc(r.Cells, func(c string) bool { return strings.HasSuffix(strings.TrimSpace(c), ",") }), signed && gap:
			r.Aside, signed = AsideSignature, true
		case slices.ContainsFunc(r.Cells, func(c string) bool { c = strings.TrimSpace(c); return c != "" && (c[0] == ':' || c[0] == '=') }):
			r.Aside = AsideTotal
		default:
			r.Stray = gap || numbered && filled(r.Cells) <= 2
		}
	}
}

package importexport

import (
	"maps"
	"slices"
	"strings"
)

// labelSigns are what the labels above a row speak of, as one goes down a sheet.
type labelSigns struct {
	ofSheet []string            // its name, the file's, and its titles
	ofTable []string            // the last title, until that of another table names another category
	byRank  map[string][]string // a group ends the one before it of its own rank
}

func (l *labelSigns) all() []string {
	signs := withSigns(l.ofSheet, l.ofTable...)
	for _, rank := range slices.Sorted(maps.Keys(l.byRank)) {
		signs = withSigns(signs, l.byRank[rank]...)
	}
	return signs
}

func (l *labelSigns) add(r ImportRow, beginsTable bool) {
	text := singleSpaced(strings.Join(r.Cells, " "))
	signs, rank := signsAbove(text), rankOf(r.Cells)
	categories, _ := matchWords("ppks", strings.Map(withoutDigits, text))
	switch {
	case rank != "":
		l.byRank[rank] = signs
	case r.Aside == AsideTitle:
		l.ofSheet, l.ofTable = withSigns(l.ofSheet, l.ofTable...), signs
	case beginsTable && len(categories) > 0:
		l.ofTable = signs
	default:
		l.ofTable = withSigns(l.ofTable, signs...)
	}
}

func withoutDigits(r rune) rune {
	if r >= '0' && r <= '9' {
		return ' '
	}
	return r
}

// rankOf tells "II. …" from "B. …", "b. …" and "Wisma …". It is empty for a label that shows no rank.
func rankOf(cells []string) string {
	first, _, _ := strings.Cut(strings.TrimSpace(strings.Join(cells, " ")), " ")
	label, _ := groupOf(cells)
	switch count := strings.Trim(first, "(.)"); {
	case !isEnumerator(first):
	case isCount(count):
		return "1"
	case strings.Trim(count, "IVX") == "":
		return "I"
	case count == strings.ToLower(count):
		return "a"
	default:
		return "A"
	}
	if m := groupPattern.FindStringSubmatch(label); m != nil {
		return strings.ToLower(m[2])
	}
	if categoriesOfGroup(label) != nil {
		return "category"
	}
	return ""
}

// handDownSigns gives the rows of one sheet what is said above them, and the secrecy that a remark below them names.
func handDownSigns(u Upload, rows []ImportRow) {
	labels := labelSigns{ofSheet: signsAbove(u.Name), byRank: map[string][]string{}}
	if rows[0].Sheet < len(u.Sheets) {
		labels.ofSheet = withSigns(labels.ofSheet, signsAbove(u.Sheets[rows[0].Sheet].Name)...)
	}
	confidentialityOf := func(r ImportRow) []string { return confidentialityAbove(strings.Join(r.Cells, " ")) }
	end := len(rows)
	for ; end > 0 && rows[end-1].Aside != "" && rows[end-1].Aside != AsideSheet; end-- {
		switch r := rows[end-1]; r.Aside {
		case AsideRemark:
			labels.ofSheet = withSigns(labels.ofSheet, confidentialityOf(r)...)
		case AsideTitle: // see outsideRows
			labels.ofSheet = withSigns(labels.ofSheet, signsAbove(strings.Join(r.Cells, " "))...)
		}
	}
	now := labels.all()
	for i := range rows[:end] {
		r := &rows[i]
		if r.Signs = nil; r.Aside == "" || r.Aside == AsideSheet {
			r.Signs = now
		}
		switch {
		case r.Aside == AsideHeadings || r.Aside == AsideTotal || r.Aside == AsideExample:
		case r.Aside == AsideRemark && i > 0 && rows[i-1].Aside == "" && rows[i-1].No+1 == r.No && filled(r.Cells[:min(2, len(r.Cells))]) == 0:
			rows[i-1].Signs = withSigns(rows[i-1].Signs, signsAbove(strings.Join(r.Cells, " "))...) // its text runs on
			labels.ofTable = withSigns(labels.ofTable, confidentialityOf(*r)...)
			now = labels.all()
		case r.Aside != "" && r.Aside != AsideSheet, filled(r.Cells) == 1 && len(u.Targets) > 2 && len(confidentialityOf(*r)) > 0:
			labels.add(*r, i+1 < end && rows[i+1].Aside == AsideHeadings)
			now = labels.all()
		}
	}
}

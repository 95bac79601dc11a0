package web

import (
	"cmp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// A caseTab is one of the six tabs of a case.
type caseTab struct {
	path  string   // under the case
	words string   // "tab." and this
	pages []string // the other paths that belong to it
	count func(caseFile) int
}

// caseTabs are in the order of the work. A page that none of them names belongs to the first.
var caseTabs = []caseTab{
	{"", "summary", nil, func(caseFile) int { return 0 }},
	{"rencana", "plan", []string{"asesmen", "formulir", "konferensi", "tugas", "terminasi", "pascalayanan", "kematian"}, func(f caseFile) int { return f.Counts.Plan }},
	{"layanan", "services", []string{"hunian", "kejadian", "alat", "program", "obat", "sesi"}, func(f caseFile) int { return f.Counts.Services }},
	{"orang", "people", []string{"anggota", "kerabat", "tim", "kode", "tugaskan", "telusur"}, func(f caseFile) int { return f.Counts.People }},
	{"berkas", "papers", []string{"dokumen", "surat", "adminduk", "klaim", "ganda", "ubah", "tanggal", "arsip"}, func(f caseFile) int { return f.Counts.Papers }},
	{"privasi", "privacy", []string{"persetujuan", "akses", "rahasia"}, func(f caseFile) int { return f.Counts.Privacy }},
}

// unframed are the pages under a case for people who may not know yet whose it is.
var unframed = []string{"darurat", "piket"}

// pageUnderCase is the part of an address that follows the id of a case.
func pageUnderCase(href string) (page string, ok bool) {
	if i := strings.IndexAny(href, "?#"); i >= 0 {
		href = href[:i]
	}
	parts := append(strings.Split(href, "/"), "")
	if len(parts) < 4 || parts[1] != "kasus" {
		return "", false
	}
	return parts[3], true
}

// tabOf is the path of the tab to which a page under a case belongs.
func tabOf(page string) string {
	i := slices.IndexFunc(caseTabs, func(t caseTab) bool { return t.path == page || slices.Contains(t.pages, page) })
	return caseTabs[max(i, 0)].path
}

// leadsTo keeps the address of a list that is now a part of a tab, such as "orang#tim".
func (s *Site) leadsTo(pattern, place, calls string, right casework.Action, or ...casework.Action) {
	tab, part, _ := strings.Cut(place, "#")
	s.page(pattern, func(v *visit) error {
		to := casePath(v.caseID(), tab)
		if query := v.r.URL.RawQuery; query != "" {
			to += "?" + query
		}
		return v.to(strings.TrimSuffix(to+"#"+part, "#"))
	}, calls, right, or...)
}

// showInCase has a page with an address of its own, such as a new letter, stand in the frame of a case.
func (v *visit) showInCase(id casework.CaseID, page string) {
	if id != "" {
		v.r.SetPathValue("id", string(id))
		v.casePart = page
	}
}

// frame returns the frame of the case that this page is about. It is nil for any other page, for a
// paper, and for a visitor who may not read the case.
func (v *visit) frame(p ui.PageProps) templ.Component {
	if p.Frame != nil {
		return p.Frame
	}
	page := v.casePart
	if _, route, _ := strings.Cut(v.route, " "); strings.HasPrefix(route, "/kasus/{id}") {
		page, _ = pageUnderCase(route)
	} else if page == "" {
		return nil
	}
	if p.Number != "" || slices.Contains(unframed, page) || !v.may(casework.ReadCase) && v.framed == nil {
		return nil
	}
	f, err := v.fileWithWaits()
	if err != nil {
		v.cfg.Log.Warn("a page cannot say whose case it is about", "request", v.id, "err", err)
		return nil
	}
	if p.Print { // it goes to people outside the balai
		v.alert = ""
		return nil
	}
	return caseFrame(v, f, v.tabs(f, tabOf(page)))
}

// fileWithWaits reads the case of this visit and what waits in it, unless the page has done so.
func (v *visit) fileWithWaits() (f caseFile, err error) {
	if v.framed == nil {
		if _, err := v.file(); err != nil {
			return f, err
		}
	}
	if f = *v.framed; f.Initials == "" && f.waits.Items == nil {
		f.waits, err = v.cfg.Waits.Errands(v.ctx, v.by, waits.ErrandQuery{Case: v.caseID()})
		f.waits.Items = append([]waits.Errand{}, f.waits.Items...)
		v.framed = &f
	}
	return f, err
}

// isTab reports whether this is the page of a tab itself, which needs no heading but the tab.
func (v *visit) isTab() bool {
	return slices.ContainsFunc(caseTabs, func(t caseTab) bool { return v.route == "GET "+casePath("{id}", t.path) }) && !v.asksForHistory()
}

func (v *visit) tabs(f caseFile, current string) (tabs []ui.Tab) {
	waiting := map[string]int{}
	for _, e := range f.waits.Items {
		if page, ok := pageUnderCase(errandPath(e)); ok && e.Kind != waits.HalfTyped && page != "tugas" && tabOf(page) != "" { // the first page has the tasks that are due
			waiting[tabOf(page)]++
		}
	}
	for _, t := range caseTabs {
		tab := ui.Tab{Href: casePath(f.Case.ID, t.path), Label: v.t("tab." + t.words), Count: t.count(f), Waits: waiting[t.path], Current: t.path == current}
		gone := f.Initials != "" && t.path != "" && t.path != "privasi"
		if !gone {
			tabs = append(tabs, tab)
		}
	}
	return tabs
}

func (v *visit) personHead(f caseFile) ui.PersonProps {
	initials := []rune(strings.NewReplacer(".", "", " ", "").Replace(cmp.Or(f.Initials, f.Person.Initials())))
	head := ui.PersonProps{Initials: string(firstItems(initials, 2)), Details: f.Case.Number}
	if f.Initials != "" {
		return head
	}
	sex, age := v.code("sex", f.Person.Value(casework.ClaimSex)), ""
	if born, known := f.Person.Born(); known {
		age = v.ageWords(born)
	}
	about := []string{cmp.Or(v.householdWords(f), withCapital(joinNonEmpty(sex, age))), excerpt(f.Case.Need, frontNeedLetters)}
	about = append(about, v.tOf("front.speaks", "language", f.Person.Value(casework.ClaimLanguage)))
	if f.Person.Unborn {
		about = append(about, v.t("casefile.unborn"))
	}
	head.About, head.Care, head.Details = words.Sentences(about...), f.Case.Alert, words.Dotted(f.Case.Number, f.Bed, v.ledBy(f.who[f.Case.Lead]))
	if f.mayAdd() && f.Case.State != casework.Arriving {
		head.Acts = append(head.Acts, ui.GoTo(v.casePath("kejadian", "baru"), v.t("front.incident")))
	}
	if f.Can(casework.PrepareOffer) && f.Editable() && f.Case.Died == "" {
		head.Acts = append(head.Acts, ui.GoTo(v.casePath("rujuk"), v.t("casefile.refer")))
	}
	head.Acts = slices.DeleteFunc(head.Acts, func(a ui.Act) bool { return a.LeadsTo(v.r.URL.Path) })
	return head
}

package web

import (
	"cmp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// A caseTab is one of the six tabs of a case.
type caseTab struct {
	path  string   // under the case
	words string   // "tab." and this
	pages []string // the other paths that belong to it
	count func(CaseFile) int
}

// caseTabs are in the order of the work. A page that none of them names belongs to the first.
var caseTabs = []caseTab{
	{"", "summary", nil, func(CaseFile) int { return 0 }},
	{"rencana", "plan",
		[]string{"asesmen", "formulir", "konferensi", "tugas", "terminasi", "pascalayanan", "kematian", "kembalikan", "buka-lagi"},
		func(f CaseFile) int { return f.Counts.Plan }},
	{"layanan", "services", []string{"hunian", "kejadian", "alat", "program", "obat", "sesi"}, func(f CaseFile) int { return f.Counts.Services }},
	{"orang", "people", []string{"anggota", "kerabat", "tim", "kode", "tugaskan", "telusur"}, func(f CaseFile) int { return f.Counts.People }},
	{"berkas", "papers", []string{"dokumen", "surat", "adminduk", "klaim", "ganda", "ubah", "tanggal", "arsip", "salah-input"},
		func(f CaseFile) int { return f.Counts.Papers }},
	{"privasi", "privacy", []string{"persetujuan", "akses", "rahasia", "dasar"}, func(f CaseFile) int { return f.Counts.Privacy }},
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

// ShowInCase has a page with an address of its own, such as a new letter, stand in the frame of a case.
func (v *PageRequest) ShowInCase(id domain.CaseID, page string) {
	if id != "" {
		v.Request.SetPathValue("id", string(id))
		v.casePart = page
	}
}

// frame returns the frame of the case that this page is about. It is nil for any other page, for a
// paper, and for a visitor who may not read the case.
func (v *PageRequest) frame(p ui.PageProps) templ.Component {
	if p.Frame != nil {
		return p.Frame
	}
	page := v.casePart
	if _, route, _ := strings.Cut(v.route, " "); strings.HasPrefix(route, "/kasus/{id}") {
		page, _ = pageUnderCase(route)
	} else if page == "" {
		return nil
	}
	if p.Number != "" || slices.Contains(unframed, page) || !v.May(domain.ReadCase) && v.framed == nil {
		return nil
	}
	f, err := v.CaseFileWithTasks()
	if err != nil {
		v.Log.Warn("a page cannot say whose case it is about", "request", v.RequestID, "err", err)
		return nil
	}
	if p.Print { // it goes to people outside the balai
		v.alert = ""
		return nil
	}
	return caseFrame(v, f, v.tabs(f, tabOf(page)))
}

// isTab reports whether this is the page of a tab itself, which needs no heading but the tab.
func (v *PageRequest) isTab() bool {
	return slices.ContainsFunc(caseTabs, func(t caseTab) bool { return v.route == "GET "+paths.Case("{id}", t.path) }) && !v.AsksForHistory()
}

func (v *PageRequest) tabs(f CaseFile, current string) (tabs []ui.Tab) {
	waiting := map[string]int{}
	for _, address := range f.taskPages() {
		if page, ok := pageUnderCase(address); ok && page != "tugas" { // the first page has the tasks that are due
			waiting[tabOf(page)]++
		}
	}
	delete(waiting, "")
	for _, t := range caseTabs {
		tab := ui.Tab{Href: paths.Case(f.Case.ID, t.path), Label: v.T("tab." + t.words), Count: t.count(f), Waits: waiting[t.path], Current: t.path == current}
		gone := f.Initials != "" && t.path != "" && t.path != "privasi"
		if !gone {
			tabs = append(tabs, tab)
		}
	}
	return tabs
}

func (v *PageRequest) personHead(f CaseFile) ui.PersonProps {
	initials := []rune(strings.NewReplacer(".", "", " ", "").Replace(cmp.Or(f.Initials, f.Person.Initials())))
	head := ui.PersonProps{Initials: string(sliceutil.Take(initials, 2)), Details: f.Case.Number}
	if f.Initials != "" {
		return head
	}
	sex, age := v.Code("sex", f.Person.Value(domain.DetailSex)), ""
	if born, known := f.Person.Born(); known {
		age = v.AgeWords(born)
	}
	about := []string{cmp.Or(v.HouseholdWords(f), format.Capitalize(format.JoinNonEmpty(sex, age))), format.Excerpt(f.Case.Need, FrontNeedLetters)}
	about = append(about, v.TOf("front.speaks", "language", f.Person.Value(domain.DetailLanguage)))
	if f.Person.Unborn {
		about = append(about, v.T("casefile.unborn"))
	}
	head.About, head.Care, head.Details = i18n.Sentences(about...), f.Protection.Warning(),
		i18n.Dotted(f.Case.Number, f.Bed, v.LedBy(f.Names[f.Case.Lead]))
	if f.MayCare() {
		head.Acts = append(head.Acts, ui.GoTo(v.CasePath("kejadian", "baru"), v.T("front.incident")))
	}
	if f.Can(domain.PrepareOffer) && f.Editable() && f.Case.Died == "" {
		head.Acts = append(head.Acts, ui.GoTo(v.CasePath("rujuk"), v.T("casefile.refer")))
	}
	head.Acts = slices.DeleteFunc(head.Acts, func(a ui.Act) bool { return a.LeadsTo(v.Request.URL.Path) })
	return head
}

// glassPath is where a page of a case that was refused can be opened in an
// emergency, or "".
func (v *PageRequest) glassPath(kind domain.ErrorKind) string {
	rest, ok := strings.CutPrefix(v.Request.URL.Path, "/kasus/")
	id, _, _ := strings.Cut(rest, "/")
	if !ok || kind != domain.Forbidden || !domain.IsID(id) || strings.HasSuffix(rest, "/darurat") || !v.May(domain.BreakGlass) {
		return ""
	}
	return "/kasus/" + id + "/darurat"
}

const FrontNeedLetters = 120

// AsksForHistory reports whether the address asks for the history of the case instead of its summary.
func (v *PageRequest) AsksForHistory() bool {
	q := v.Request.URL.Query()
	return v.Request.URL.Path == v.CasePath() && (q.Has("jenis") || q.Has("dari") || q.Has("semua"))
}

// formsForTheLiving are the pages under a case that begin something which a death has made pointless.
var formsForTheLiving = []string{
	"rujuk", "rujuk/mitra", "selesai", "rencana/tujuan", "hunian/pindah", "hunian/pergi", "hunian/kembali", "hunian/keluar",
}

// unlessDead has such a page lead to what is left to do. What is posted is still judged by its use case.
func unlessDead(pattern string, page func(*PageRequest) error) func(*PageRequest) error {
	if rest, under := strings.CutPrefix(pattern, "GET /kasus/{id}/"); !under || !slices.Contains(formsForTheLiving, rest) {
		return page
	}
	return func(v *PageRequest) error {
		if v.May(domain.ReadCase) {
			if f, err := v.CaseFile(); err == nil && f.Case.Died != "" {
				return v.Redirect(v.CasePath("kematian"))
			}
		}
		return page(v)
	}
}

// HouseholdWords say that a case is for a family or community; "" for one person.
func (v *PageRequest) HouseholdWords(f CaseFile) string {
	switch unit, people := care.HouseholdOn(v.Today(), f.Case.PPKS, f.Members); {
	case unit == care.ForPerson:
		return ""
	case people == 0:
		return v.T("family.unit." + unit)
	default:
		return format.JoinNonEmpty(v.T("family.unit."+unit), v.N("family.people", people))
	}
}

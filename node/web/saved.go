package web

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// The notice after a form names the person whose case it changed, and leads to the way back. A session keeps no name,
// so the notice holds the id of the case, and the next page reads the name.

// savedSeparator divides the words of a notice from what savedMark adds.
const savedSeparator = "\x1f"

// withoutUndo stands in a mark for the time of an entry, if the notice names the person but offers no way back.
const withoutUndo = -1

// NameInNotice makes the notice after this form begin with the person of a case, although the form's address is of no case.
// The visitor must be allowed to read that case.
func (v *PageRequest) NameInNotice(id domain.CaseID) { v.noticeCase = id }

// savedMark is "" unless the visitor has sent a form about one case.
func (v *PageRequest) savedMark() string {
	if v.noticeCase != "" {
		return fmt.Sprint(savedSeparator, v.noticeCase, " ", withoutUndo)
	}
	method, route, _ := strings.Cut(v.route, " ")
	isOfCase := strings.HasPrefix(route, "/kasus/{id}") || strings.HasPrefix(route, "/dampingan/{id}") || route == "/wisma/{row}/obat/{id}"
	if method != http.MethodPost || !isOfCase || !domain.IsID(string(v.CaseID())) {
		return ""
	}
	var since int64
	if waysBack()[FormPath(route)].Way == ByEntry {
		since = v.began.UnixNano()
	}
	return fmt.Sprint(savedSeparator, v.CaseID(), " ", since)
}

// savedLinks reads what savedMark wrote.
func (v *PageRequest) savedLinks(mark string) (person []ui.NavItem, undo ui.NavItem) {
	var id domain.CaseID
	var since int64
	if _, err := fmt.Sscan(mark, &id, &since); err != nil {
		return nil, undo
	}
	isThisCase := id == v.CaseID() && v.Subject != ""
	if !isThisCase && since == 0 { // the form may have ended the visitor's access
		return nil, undo
	}
	subject, href := v.Subject, paths.Brief(id)
	if !isThisCase {
		subject = subjectOf(v, id)
	}
	if v.May(domain.ReadCase) {
		href = paths.Case(id, "")
	}
	if name, _, _ := strings.Cut(subject, " · "); name != "" {
		person = []ui.NavItem{{Href: href, Label: name}}
	}
	if since > 0 {
		undo = ui.NavItem{Href: fmt.Sprint(paths.Case(id, "salah-input"), "?sejak=", since), Label: v.T("undo.do")}
	}
	return person, undo
}

// subjectOf returns name and number of a case, or "" if the visitor may not know them.
func subjectOf(v *PageRequest, id domain.CaseID) string {
	if v.May(domain.ReadCase) {
		o, err := v.site.cfg.Cases.Get(v.Ctx, v.By, id)
		if err == nil {
			return cmp.Or(o.Initials, o.Person.Name()) + " · " + o.Case.Number
		}
	}
	if v.May(access.Assist) {
		b, err := v.site.cfg.Cases.Assistance().Brief(v.Ctx, v.By, id, v.Lang, "")
		if err == nil {
			return b.Name + " · " + b.Number
		}
	}
	return ""
}

// NamePerson has a page that stands outside the frame of its case say whose that is, also to a carer.
func (v *PageRequest) NamePerson(id domain.CaseID) {
	if !v.May(domain.ReadCase) {
		v.Subject = subjectOf(v, id)
	}
}

// slipLink leads from a page of a case to the entries of its tab. The tab of papers has the link to all entries.
func (v *PageRequest) slipLink(p ui.PageProps) ui.NavItem {
	_, route, _ := strings.Cut(v.route, " ")
	page, isOfCase := pageUnderCase(route)
	showsResults := v.isTab() || page == "obat" || page == "kejadian"
	if !isOfCase || p.Frame == nil || v.framed == nil || !showsResults || tabOf(page) == "berkas" {
		return ui.NavItem{}
	}
	if f := *v.framed; f.Initials != "" || !f.Can(domain.AddToCase) && !f.Can(domain.Assign) {
		return ui.NavItem{}
	}
	return ui.NavItem{Href: v.CasePath("salah-input") + "?bagian=" + cmp.Or(tabOf(page), "ringkasan"), Label: v.T("undo.entry")}
}

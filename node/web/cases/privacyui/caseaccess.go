package privacyui

import (
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func caseAccessRoutes(r router) {
	r.Page("GET /kasus/{id}/akses", (*pageRequest).looksPage, "listLooks audit", domain.ReadAudit)
	r.Page("GET /kasus/{id}/akses/cetak", (*pageRequest).looksPaper, "listLooks", domain.ReadAudit)
	r.Page("GET /kasus/{id}/darurat", web.Unfilled((*pageRequest).showGlass), web.OnlyForm, domain.BreakGlass)
	r.Page("POST /kasus/{id}/darurat", (*pageRequest).breakGlass, "breakGlass", domain.BreakGlass)
	r.Page("GET /kasus/{id}/rahasia", (*pageRequest).loosenPage, "getCase", domain.GrantSecrecy)
	r.Page("POST /kasus/{id}/rahasia", (*pageRequest).loosen, "editCase", domain.WriteCase, domain.Assign, domain.GrantSecrecy)
	r.Page("GET /izin", web.Unfilled((*pageRequest).showGrants), "listGrants", domain.Oversee)
	r.Page("POST /izin", (*pageRequest).grant, "createGrant", domain.GrantSecrecy)
	r.Page("POST /izin/cabut", (*pageRequest).endGrant, "endGrant", domain.GrantSecrecy)
	r.Page("GET /izin/perpanjang", web.Unfilled((*pageRequest).showGrantRenewal), "listGrants", domain.GrantSecrecy)
	r.Page("POST /izin/perpanjang", (*pageRequest).renewGrants, "renewGrants", domain.GrantSecrecy)
	r.Setting("/izin", (*pageRequest).grantsState)
}

// looksPage shows who looked at a case, newest first.
func (v *pageRequest) looksPage() error {
	page, err := v.Cases.WhoLooked(v.Ctx, v.By, v.CaseID(), v.Query("dari"), web.PerPage)
	return v.Present(err, ui.PageProps{Title: v.T("looks.title")}, looksBody(v, page))
}

// oneLook is how long somebody may take over one look at a case.
const oneLook = 10 * time.Minute

// mergeAccessLines merges consecutive lines of one user and one act, and translates the
// names of the parts that the user accessed.
func (v *pageRequest) mergeAccessLines(lines []domain.AuditEntry) (out []domain.AuditEntry) {
	var whats []string // of the last line
	for _, l := range lines {
		what := v.accessedPart(l.What)
		if n := len(out); n > 0 {
			last := &out[n-1]
			if last.User == l.User && last.Via == l.Via && last.Act == l.Act && last.Outcome == l.Outcome && domain.Elapsed(last.At, l.At) < oneLook {
				if what != "" && !slices.Contains(whats, what) {
					whats = append(whats, what)
					last.What = strings.Join(whats, ", ")
				}
				continue
			}
		}
		l.What, whats = what, []string{what}
		out = append(out, l)
	}
	return out
}

// accessedPart is a part of a case as the trail calls it. What has no word of its own
// has that of its kind, or none.
func (v *pageRequest) accessedPart(what string) string {
	kind, _, _ := strings.Cut(what, " ")
	for _, code := range []string{what, kind} {
		if code != "" && i18n.Has(v.Ctx, "actwhat."+code) {
			return v.T("actwhat." + code)
		}
	}
	return ""
}

// looksPaper is what the person of a case is given.
func (v *pageRequest) looksPaper() error {
	looks, err := v.Privacy.Looks(v.Ctx, v.By, v.CaseID())
	return v.Present(err, ui.PageProps{Title: v.T("looks.paper"), Print: true}, looksPaperBody(v, looks))
}

// showGlass asks why somebody must see a case that is not theirs.
func (v *pageRequest) showGlass(f *ui.Form) error {
	if !v.May(domain.BreakGlass) {
		return domain.Forbidden.Because("your role may not do this")
	}
	return v.Show(ui.PageProps{Title: v.T("glass.title"), Form: f}, glassBody(v, f))
}

func (v *pageRequest) breakGlass() error {
	f := v.Form()
	_, err := v.Accounts.BreakGlass(v.Ctx, v.By, v.CaseID(), ui.Read[access.NewGlass](f))
	if v.MarkFaults(f, err) {
		return v.showGlass(f)
	}
	if errors.Is(err, domain.Conflict) {
		return v.Redirect("/kasus/" + v.Part("id"))
	}
	return v.Pressed(err, "/kasus/"+v.Part("id"), v.T("glass.opened"))
}

// loosenPage takes a case out of a secrecy group, so that more people can find it.
func (v *pageRequest) loosenPage() error {
	if !v.May(domain.GrantSecrecy) {
		return domain.Forbidden.Because("only the kepala balai may do this, and says why")
	}
	return v.showLoosen(v.Form())
}

// isInTransfer reports whether the groups of c can only be added to, and not on the page of its other fields.
func isInTransfer(c domain.Case) bool {
	return c.State == domain.OnOffer || c.State == domain.Arriving
}

func (v *pageRequest) showLoosen(form *ui.Form) error {
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	if !form.Bad() {
		form.SetVersion(f.Case.Version)
		ui.Fill(form, f.Case, "secrecy")
	}
	if isInTransfer(f.Case) {
		return v.Show(ui.PageProps{Title: v.T("privacy.makesecret"), Form: form}, tightenBody(v, form, f))
	}
	return v.Show(ui.PageProps{Title: v.T("loosen.title"), Form: form}, loosenBody(v, form, f.Case))
}

func (v *pageRequest) loosen() error {
	form := v.Form()
	stays := ui.Chosen[domain.ConfidentialityGroup](form, "secrecy")
	c, err := v.Cases.Edit(v.Ctx, v.By, v.CaseID(), v.Version(), domain.Patch{
		Confidentiality: &stays,
		Why:             form.Trim("why"),
	})
	if err != nil {
		return v.ShowFaults(form, err, v.showLoosen)
	}
	if caseparts.IsSecretToVisitor(v.PageRequest, c) {
		return v.Done("/rahasia", v.T("loosen.done"))
	}
	return v.Done(v.CasePath(), v.T("loosen.done"))
}

func (v *pageRequest) showGrants(f *ui.Form) error {
	grants, err := v.Accounts.Grants(v.Ctx, v.By)
	if err != nil {
		return err
	}
	names, list, err := v.AllNames()
	if err != nil {
		return err
	}
	page, rest := parts.PageOf(v.PageRequest, grants, func(g access.Grant) string { return g.ID })
	return v.Show(ui.PageProps{Title: v.T("grant.title"), Form: f},
		grantsBody(v, f, page, rest, names, parts.ColleagueOptions(v.PageRequest, list)))
}

func (v *pageRequest) grant() error {
	f := v.Form()
	in := ui.Read[access.NewGrant](f)
	in.Until = v.grantEnd(f)
	_, err := v.Accounts.Grant(v.Ctx, v.By, in)
	return v.Finish(f, err, v.showGrants, "/izin", v.T("grant.made"))
}

func (v *pageRequest) endGrant() error {
	err := v.Accounts.EndGrant(v.Ctx, v.By, v.Form().Value("izin"))
	return v.Pressed(err, "/izin", v.T("grant.ended"))
}

func (v *pageRequest) grantLine(g access.Grant, grantor string) ui.LineProps {
	line := ui.LineProps{
		Note:     v.Code("secrecy", string(g.Group)),
		What:     i18n.Dotted(g.Why, v.T("grant.by", "name", grantor)),
		When:     v.T("grant.holds"),
		WhenNote: v.T("front.until", "day", v.Day(expiry.OfGrant(g, v.Zone).LastDay)),
	}
	if !g.Holds(v.Now()) {
		line.When = v.T("grant.over")
	} else if v.May(domain.GrantSecrecy) {
		line.Act = ui.PostTo("/izin/cabut", v.T("grant.end"), "izin", g.ID)
	}
	return line
}

func (v *pageRequest) grantsState() (ui.Setting, error) {
	all, err := v.Accounts.Grants(v.Ctx, v.By)
	return v.CountedSetting("settings.grants.held", sliceutil.Count(all, func(g access.Grant) bool { return g.Holds(v.Now()) }), ""), err
}

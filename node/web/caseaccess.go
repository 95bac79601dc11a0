package web

import (
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) caseAccessRoutes() {
	s.page("GET /kasus/{id}/akses", (*visit).looksPage, "listLooks audit", casework.ReadAudit)
	s.page("GET /kasus/{id}/akses/cetak", (*visit).looksPaper, "listLooks", casework.ReadAudit)
	s.page("GET /kasus/{id}/darurat", unfilled((*visit).showGlass), OnlyForm, casework.BreakGlass)
	s.page("POST /kasus/{id}/darurat", (*visit).breakGlass, "breakGlass", casework.BreakGlass)
	s.page("GET /kasus/{id}/rahasia", (*visit).loosenPage, "getCase", casework.GrantSecrecy)
	s.page("POST /kasus/{id}/rahasia", (*visit).loosen, "editCase", casework.WriteCase, casework.Assign, casework.GrantSecrecy)
	s.page("GET /izin", unfilled((*visit).showGrants), "listGrants", casework.Oversee)
	s.page("POST /izin", (*visit).grant, "createGrant", casework.GrantSecrecy)
	s.page("POST /izin/cabut", (*visit).endGrant, "endGrant", casework.GrantSecrecy)
	s.page("GET /pemberitahuan", (*visit).noticesPage, "listNotices", noRight)
	s.page("POST /pemberitahuan", (*visit).dropNotice, "dropNotice", noRight)
	s.setting("/izin", (*visit).grantsState)
}

// looksPage shows who looked at a case, newest first.
func (v *visit) looksPage() error {
	page, err := v.cfg.Cases.WhoLooked(v.ctx, v.by, v.caseID(), v.query("dari"), perPage)
	return v.present(err, ui.PageProps{Title: v.t("looks.title")}, looksBody(v, page))
}

// oneLook is how long somebody may take over one look at a case.
const oneLook = 10 * time.Minute

// mergeAccessLines merges consecutive lines of one user and one act, and translates the
// names of the parts that the user accessed.
func (v *visit) mergeAccessLines(lines []casework.Line) (out []casework.Line) {
	var whats []string // of the last line
	for _, l := range lines {
		what := v.accessedPart(l.What)
		if n := len(out); n > 0 {
			last := &out[n-1]
			if last.User == l.User && last.Via == l.Via && last.Act == l.Act && last.Outcome == l.Outcome && casework.Elapsed(last.At, l.At) < oneLook {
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
func (v *visit) accessedPart(what string) string {
	kind, _, _ := strings.Cut(what, " ")
	for _, code := range []string{what, kind} {
		if code != "" && words.Has(v.ctx, "actwhat."+code) {
			return v.t("actwhat." + code)
		}
	}
	return ""
}

// looksPaper is what the person of a case is given.
func (v *visit) looksPaper() error {
	looks, err := v.cfg.People.Looks(v.ctx, v.by, v.caseID())
	return v.present(err, ui.PageProps{Title: v.t("looks.paper"), Print: true}, looksPaperBody(v, looks))
}

// colleagueOptions are those who may work with a case.
func (v *visit) colleagueOptions(list []casework.Colleague) []ui.Option {
	out := []ui.Option{{Label: v.t("team.choose")}}
	for _, c := range list {
		if len(c.Roles) > 0 && c.Roles[0] != casework.AdminIT {
			out = append(out, ui.Option{Value: string(c.ID), Label: c.Name + " (" + roleWords(v, c.Roles) + ")"})
		}
	}
	return out
}

// dayIn reads a date field that may be empty. What is no day comes back as a
// moment long past, to be refused by the use case that asks for a later one.
func (v *visit) dayIn(f *ui.Form, name string) time.Time {
	s := f.Date(name)
	if s == "" {
		return time.Time{}
	}
	t, err := time.ParseInLocation(time.DateOnly, s, v.cfg.Zone)
	if err != nil {
		return time.Unix(0, 0)
	}
	return t
}

func (v *visit) addMember() error {
	f := v.plain()
	_, err := v.cfg.People.AddMember(v.ctx, v.by, v.caseID(), access.NewTeamMember{
		User: casework.UserID(f.Value("user")), As: f.Value("as"), Until: v.dayIn(f, "until"),
	})
	return v.finish(f, err, v.circleWith(teamForm, ""), v.casePath("orang"), v.t("team.added"))
}

func (v *visit) dropMember() error {
	err := v.cfg.People.DropMember(v.ctx, v.by, v.caseID(), casework.UserID(v.plain().Value("user")))
	return v.pressed(err, v.casePath("orang"), v.t("team.dropped"))
}

// showGlass asks why somebody must see a case that is not theirs.
func (v *visit) showGlass(f *ui.Form) error {
	if !v.may(casework.BreakGlass) {
		return casework.Forbidden.Because("your role may not do this")
	}
	return v.show(ui.PageProps{Title: v.t("glass.title"), Form: f}, glassBody(v, f))
}

func (v *visit) breakGlass() error {
	f := v.plain()
	_, err := v.cfg.People.BreakGlass(v.ctx, v.by, v.caseID(), ui.Read[access.NewGlass](f))
	if v.markFaults(f, err) {
		return v.showGlass(f)
	}
	if errors.Is(err, casework.Conflict) {
		return v.to("/kasus/" + v.part("id"))
	}
	return v.pressed(err, "/kasus/"+v.part("id"), v.t("glass.opened"))
}

// loosenPage takes a case out of a secrecy group, so that more people can find it.
func (v *visit) loosenPage() error {
	if !v.may(casework.GrantSecrecy) {
		return casework.Forbidden.Because("only the kepala balai may do this, and says why")
	}
	return v.showLoosen(v.plain())
}

func (v *visit) showLoosen(form *ui.Form) error {
	f, err := v.file()
	if err != nil {
		return err
	}
	if !form.Bad() {
		form.SetVersion(f.Case.Version)
		ui.Fill(form, f.Case, "secrecy")
	}
	return v.show(ui.PageProps{Title: v.t("loosen.title"), Form: form}, loosenBody(v, form, f.Case))
}

func (v *visit) loosen() error {
	form := v.plain()
	stays := ui.Chosen[casework.Secrecy](form, "secrecy")
	c, err := v.cfg.Cases.Edit(v.ctx, v.by, v.caseID(), v.version(), casework.Patch{
		Secrecy: &stays,
		Why:     form.Trim("why"),
	})
	if err != nil {
		return v.showFaults(form, err, v.showLoosen)
	}
	if v.isSecretToVisitor(c) {
		return v.done(nil, "/rahasia", v.t("loosen.done"))
	}
	return v.done(nil, v.casePath(), v.t("loosen.done"))
}

// isSecretToVisitor reports whether a case is secret to the visitor, who has just changed it.
func (v *visit) isSecretToVisitor(c casework.Case) bool {
	return c.Lead != v.by.User && !c.OpensTo(v.by.Grants)
}

func (v *visit) showGrants(f *ui.Form) error {
	grants, err := v.cfg.People.Grants(v.ctx, v.by)
	if err != nil {
		return err
	}
	names, list, err := v.allNames()
	if err != nil {
		return err
	}
	page, next := pageOf(v, grants, func(g access.Grant) string { return g.ID })
	return v.show(ui.PageProps{Title: v.t("grant.title"), Form: f}, grantsBody(v, f, page, next, names, v.colleagueOptions(list)))
}

func (v *visit) grant() error {
	f := v.plain()
	in := ui.Read[access.NewGrant](f)
	if day := v.dayIn(f, "until"); !day.IsZero() {
		in.Until = day.Add(24*time.Hour - time.Second) // to the end of that day
	}
	_, err := v.cfg.People.Grant(v.ctx, v.by, in)
	return v.finish(f, err, v.showGrants, "/izin", v.t("grant.made"))
}

func (v *visit) endGrant() error {
	err := v.cfg.People.EndGrant(v.ctx, v.by, v.plain().Value("izin"))
	return v.pressed(err, "/izin", v.t("grant.ended"))
}

func (v *visit) noticesPage() error {
	all, err := v.cfg.People.Notices(v.ctx, v.by)
	page, next := pageOf(v, all, func(n access.Notice) string { return n.ID })
	return v.present(err, ui.PageProps{Title: v.t("notice.title")}, noticesBody(v, page, next))
}

func (v *visit) dropNotice() error {
	err := v.cfg.People.DropNotice(v.ctx, v.by, v.plain().Value("id"))
	return v.pressed(err, "/pemberitahuan", "")
}

// noticePath is where a notice leads: to what it is about, for those who watch
// over it, and else to the record of who looked at the case.
func (v *visit) noticePath(n access.Notice) string {
	watches := v.may(casework.Oversee)
	switch {
	case strings.HasPrefix(n.Kind, access.NoticeRefused):
		return "/rujukan/" + n.About
	case n.Kind == access.NoticeAsked && n.About != "": // what was opened stands there, to be joined
		return "/kasus/" + string(n.Case) + "/ganda"
	case n.Kind == access.NoticeIncident:
		return "/privasi/insiden/" + n.About
	case n.Kind == access.NoticeClosed:
		return n.About
	case n.Kind == access.NoticeFreed:
		return "/pertanyaan/" + n.About
	case n.Kind == access.NoticeWebhook, n.Kind == access.NoticeUndelivered:
		return "/mitra/" + n.About + "/webhook"
	case n.Kind == access.NoticeAdminAsked, n.Kind == access.NoticeAdminMade:
		if v.may(casework.Confirm) {
			return "/penegasan"
		}
	case n.Kind == access.NoticeCircular:
		return "/edaran/" + n.About
	case n.Kind == access.NoticeReport:
		return "/laporan/" + n.About
	case n.Kind == access.NoticeLetter:
		return "/rujukan/luar/" + n.About
	case n.Kind == access.NoticeErasure:
		return "/privasi/hapus/" + n.About
	case n.Kind == access.NoticeRequest && watches:
		return "/privasi/permintaan/" + string(n.Case) + "/" + n.About
	case n.Kind != access.NoticeGlass && n.Kind != access.NoticeMisused && n.Case != "":
		return "/kasus/" + string(n.Case)
	case watches:
		return "/privasi/darurat/" + string(n.Case) + "/" + n.About
	case n.Case != "":
		return "/kasus/" + string(n.Case) + "/akses"
	}
	return "/pemberitahuan"
}

// glassPath is where a page of a case that was refused can be opened in an
// emergency, or "".
func (v *visit) glassPath(kind casework.Kind) string {
	rest, ok := strings.CutPrefix(v.r.URL.Path, "/kasus/")
	id, _, _ := strings.Cut(rest, "/")
	if !ok || kind != casework.Forbidden || !casework.IsID(id) || strings.HasSuffix(rest, "/darurat") || !v.may(casework.BreakGlass) {
		return ""
	}
	return "/kasus/" + id + "/darurat"
}

func (v *visit) grantLine(g access.Grant, grantor string) ui.LineProps {
	line := ui.LineProps{
		Note:     v.code("secrecy", string(g.Group)),
		What:     words.Dotted(g.Why, v.t("grant.by", "name", grantor)),
		When:     v.t("grant.holds"),
		WhenNote: v.t("front.until", "day", words.Date(v.ctx, g.Until)),
	}
	if !g.Holds(v.now()) {
		line.When = v.t("grant.over")
	} else if v.may(casework.GrantSecrecy) {
		line.Act = ui.PostTo("/izin/cabut", v.t("grant.end"), "izin", g.ID)
	}
	return line
}

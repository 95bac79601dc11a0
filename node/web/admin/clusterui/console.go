package clusterui

import (
	"slices"
	"strings"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

func consoleRoutes(r router) {
	watchRoutes(r)
	r.Page("GET /anggota", (*pageRequest).membersPage, "listMembers", domain.ManageNode)
	r.Page("POST /anggota", (*pageRequest).invite, "invite", domain.ManageNode)
	r.Page("GET /anggota/{balai}", web.Unfilled((*pageRequest).showVerdict), "prepareMotion", domain.ManageNode, domain.LeaveGroup)
	r.Page("GET /anggota/{balai}/berkas", (*pageRequest).motionFile, "prepareMotion", domain.ManageNode, domain.LeaveGroup)
	r.Page("POST /anggota/{balai}", (*pageRequest).signMotion, "signMotion", domain.ManageNode, domain.LeaveGroup)
	r.Page("GET /konsensus/waktu", web.Unfilled((*pageRequest).showTime), "ledgerTime", domain.ManageNode)
	r.Page("POST /konsensus/waktu", (*pageRequest).confirmTime, "confirmTime", domain.ManageNode)
	r.Page("GET /konsensus/waktu/berkas", (*pageRequest).motionFile, "prepareMotion", domain.ManageNode, domain.LeaveGroup)
	r.Page("POST /konsensus/waktu/putusan", (*pageRequest).signMotion, "signMotion", domain.ManageNode, domain.LeaveGroup)
	r.Page("GET /jejak", (*pageRequest).trailPage, "audit health", domain.ManageNode, domain.ReadAudit)
	r.Page("POST /jejak", (*pageRequest).verifyTrail, "verifyAudit", domain.ManageNode, domain.ReadAudit)
	r.Page("GET /cadangan", web.Unfilled((*pageRequest).showBackups), "backups watch", domain.ManageNode)
	r.Page("POST /cadangan", (*pageRequest).backUp, "backUp", domain.ManageNode)
	r.Setting("/akun/kabar", (*pageRequest).alertsState)
	r.Setting("/cadangan", (*pageRequest).backupsState)
}

func (v *pageRequest) membersPage() error { return v.showMembers(v.Form(), membership.Invitation{}) }

func (v *pageRequest) showMembers(f *ui.Form, invitation membership.Invitation) error {
	list, err := v.Admin.MembersAsAdmin(v.Ctx, v.By)
	if err != nil {
		return err
	}
	w, err := v.watch()
	if err != nil {
		return err
	}
	slices.SortStableFunc(list, func(a, b membership.Member) int { return memberRank(w, a) - memberRank(w, b) })
	p := ui.PageProps{Title: v.T("console.fellows"), Lead: v.majorityWords(w.Group), Form: f}
	return v.Show(p, membersBody(v, f, list, w, invitation))
}

// memberRank puts the members first whose servers do not answer.
func memberRank(w health.ClusterHealth, x membership.Member) int {
	if b, _ := w.Of(x.Code); b.IsMissing() {
		return 0
	}
	return 1
}

// memberTag is empty for an ordinary member whose server answers.
func (v *pageRequest) memberTag(x membership.Member, b health.MemberHealth) (kind, text string) {
	switch x.Standing {
	case "active":
		return v.absenceTag(b)
	case "requested":
		return ui.Wait, v.Code("fellow", x.Standing)
	case "suspended":
		return ui.Bad, v.Code("fellow", x.Standing)
	}
	return ui.Plain, v.Code("fellow", x.Standing)
}

func (v *pageRequest) lastSigned(x membership.Member) string {
	if x.Heard.IsZero() {
		return ""
	}
	return v.T("console.signed", "time", i18n.Time(v.Ctx, x.Heard))
}

// invite shows the invitation on the page itself: it is shown once and kept
// nowhere.
func (v *pageRequest) invite() error {
	f := v.Form()
	const validHours = 24
	invitation, err := v.Admin.Invite(v.Ctx, v.By, domain.BalaiCode(strings.ToUpper(f.Trim("code"))), validHours)
	if err != nil && !v.MarkFaults(f, err) {
		return err
	}
	v.ShownOnce = err == nil
	return v.showMembers(f, invitation)
}

func (v *pageRequest) majorityWords(g *health.Following) string {
	if g == nil {
		return ""
	}
	return v.T("console.majority", "need", g.Voters/2+1, "all", g.Voters)
}

func (v *pageRequest) trailPage() error {
	if !v.May(domain.ManageNode) && v.May(domain.ReadAudit) { // their button is on that page
		return v.Redirect("/privasi")
	}
	if _, err := v.Admin.CheckupAsAdmin(v.Ctx, v.By); err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("console.trail"), Head: v.T("network.trail")}, trailBody(v))
}

func (v *pageRequest) verifyTrail() error {
	lines, head, err := v.Admin.VerifyTrail(v.Ctx, v.By)
	if err != nil {
		return err
	}
	back := "/privasi"
	if v.May(domain.ManageNode) {
		back = "/jejak"
	}
	return v.Done(back, v.N("console.trail.good", int(lines), "head", head[:min(16, len(head))]))
}

func (v *pageRequest) showBackups(f *ui.Form) error {
	b, err := v.Admin.Backups(v.Ctx, v.By)
	if err != nil {
		return err
	}
	peers, err := v.ownBackupPeers()
	if err != nil {
		return err
	}
	p := ui.PageProps{Title: v.T("console.backups"), Head: v.T("console.backup.none"), Form: f}
	if !b.Made.IsZero() {
		p.Head, p.Lead = v.T("console.backup.last")+": "+i18n.Time(v.Ctx, b.Made), v.T("console.backup.never")
	}
	if !b.Proven.IsZero() {
		p.Lead = v.T("console.backup.proven") + ": " + i18n.Time(v.Ctx, b.Proven)
	}
	return v.Show(p, backupsBody(v, b, peers))
}

func (v *pageRequest) ownBackupPeers() ([]ui.Fact, error) {
	if !v.May(access.Watch) {
		return nil, nil
	}
	w, err := v.watch()
	own, _ := w.Of(w.Balai)
	return v.backupPeerFacts(w, own), err
}

func (v *pageRequest) backUp() error {
	f := v.Form()
	err := v.Admin.BackUp(v.Ctx, v.By)
	return v.Finish(f, err, v.showBackups, "/cadangan", v.T("console.backup.made"))
}

func (v *pageRequest) backupsState() (ui.Setting, error) {
	b, err := v.Admin.Backups(v.Ctx, v.By)
	if b.Made.IsZero() {
		return ui.Setting{State: v.T("settings.none"), Kind: ui.Bad}, err
	}
	return ui.Setting{State: v.T("settings.backups.made", "when", i18n.Time(v.Ctx, b.Made))}, err
}

func (v *pageRequest) alertsState() (ui.Setting, error) {
	c, err := v.Admin.CheckupAsAdmin(v.Ctx, v.By)
	if len(c.Alerts) == 0 {
		return ui.Setting{State: v.T("settings.none")}, err
	}
	switch last := slices.MaxFunc(c.Alerts, func(a, b health.AlertWay) int { return a.Delivered.Compare(b.Delivered) }).Delivered; {
	case slices.ContainsFunc(c.Alerts, func(w health.AlertWay) bool { return w.Failing }):
		return ui.Setting{State: v.T("alerts.failing"), Kind: ui.Bad}, err
	case !last.IsZero():
		return ui.Setting{State: v.T("alerts.last", "when", v.DayAndTime(last)), Kind: ui.Good}, err
	}
	return ui.Setting{State: v.T("alerts.untried")}, err
}

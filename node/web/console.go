package web

import (
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/health"
	"serasi/node/membership"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// Console is the node and the network, for whoever runs it. Every method decides
// about permissions itself.
type Console interface {
	Checkup(ctx context.Context, by casework.Actor) (health.Checkup, error)
	Watch(ctx context.Context, by casework.Actor) (health.Watch, error)
	Watching(ctx context.Context, by casework.Actor) (access.Watching, error)
	SetWatching(ctx context.Context, by casework.Actor, w access.Watching) (access.Watching, error)
	Members(ctx context.Context, by casework.Actor) ([]membership.Member, error)
	// Invite lets a balai ask to join; the text is shown once. The error is
	// Invalid for a malformed code.
	Invite(ctx context.Context, by casework.Actor, code casework.BalaiCode) (membership.Invitation, error)
	// Motion returns what officers sign to suspend or revoke a balai, or to set the
	// ledger's time back. The error is NotFound, or Conflict if there is nothing to decide.
	Motion(ctx context.Context, by casework.Actor, m membership.Matter) (membership.Motion, error)
	// Sign hands in what serasi officer sign wrote. The user must have signed in
	// again and typed the code of the balai. The error is Invalid if code or
	// signature do not fit.
	Sign(ctx context.Context, by casework.Actor, m membership.Matter, typed, signature string) (membership.Decision, error)
	LedgerTime(ctx context.Context, by casework.Actor) (membership.LedgerTime, error)
	// ConfirmTime lets the only voter go on after a leap of its clock. The error is
	// Invalid unless that clock shows about now.
	ConfirmTime(ctx context.Context, by casework.Actor, now time.Time) (membership.LedgerTime, error)
	// VerifyTrail recomputes the chain of the audit trail and records that it
	// was done.
	VerifyTrail(ctx context.Context, by casework.Actor) (lines uint64, head string, err error)
	Footprint(ctx context.Context, by casework.Actor) (health.Footprint, error)
	Backups(ctx context.Context, by casework.Actor) (health.Backups, error)
	// BackUp makes one more. The error is Conflict before a recovery key is known.
	BackUp(ctx context.Context, by casework.Actor) error
}

func (s *Site) consoleRoutes() {
	s.watchRoutes()
	s.page("GET /anggota", (*visit).membersPage, "listMembers", casework.ManageNode)
	s.page("POST /anggota", (*visit).invite, "invite", casework.ManageNode)
	s.page("GET /anggota/{balai}", unfilled((*visit).showVerdict), "prepareMotion", casework.ManageNode, casework.LeaveGroup)
	s.page("GET /anggota/{balai}/berkas", (*visit).motionFile, "prepareMotion", casework.ManageNode, casework.LeaveGroup)
	s.page("POST /anggota/{balai}", (*visit).signMotion, "signMotion", casework.ManageNode, casework.LeaveGroup)
	s.page("GET /konsensus/waktu", unfilled((*visit).showTime), "ledgerTime", casework.ManageNode)
	s.page("POST /konsensus/waktu", (*visit).confirmTime, "confirmTime", casework.ManageNode)
	s.page("GET /konsensus/waktu/berkas", (*visit).motionFile, "prepareMotion", casework.ManageNode, casework.LeaveGroup)
	s.page("POST /konsensus/waktu/putusan", (*visit).signMotion, "signMotion", casework.ManageNode, casework.LeaveGroup)
	s.page("GET /jejak", (*visit).trailPage, "audit health", casework.ManageNode)
	s.page("POST /jejak", (*visit).verifyTrail, "verifyAudit", casework.ManageNode)
	s.page("GET /cadangan", unfilled((*visit).showBackups), "backups", casework.ManageNode)
	s.page("POST /cadangan", (*visit).backUp, "backUp", casework.ManageNode)
	s.setting("/akun/kabar", (*visit).alertsState)
	s.setting("/cadangan", (*visit).backupsState)
}

// checkup is the state of the node, in the visitor's language.
func (v *visit) checkup() (health.Checkup, error) {
	c, err := v.cfg.Console.Checkup(v.ctx, v.by)
	return c.In(v.display.Lang), err
}

// graveAilments are those of the node that stop work, for whoever runs it.
func (v *visit) graveAilments() []health.Ailment {
	if !v.may(casework.ManageNode) {
		return nil
	}
	c, err := v.checkup()
	if err != nil {
		v.cfg.Log.Error("the first page does not say how the node is", "request", v.id, "err", err)
		return nil
	}
	return slices.DeleteFunc(slices.Clone(c.Ailments), func(a health.Ailment) bool { return a.Severity != health.Grave })
}

// dialNumber is a telephone number as a link has it.
func dialNumber(phone string) string {
	return strings.Map(func(r rune) rune {
		if r == '+' || '0' <= r && r <= '9' {
			return r
		}
		return -1
	}, phone)
}

func (v *visit) membersPage() error { return v.showMembers(v.plain(), membership.Invitation{}) }

func (v *visit) showMembers(f *ui.Form, invitation membership.Invitation) error {
	list, err := v.cfg.Console.Members(v.ctx, v.by)
	if err != nil {
		return err
	}
	w, err := v.watch()
	if err != nil {
		return err
	}
	p := ui.PageProps{Title: v.t("console.fellows"), Lead: v.majorityWords(w.Group), Form: f}
	return v.show(p, membersBody(v, f, list, w, invitation))
}

// invite shows the invitation on the page itself: it is shown once and kept
// nowhere.
func (v *visit) invite() error {
	f := v.plain()
	invitation, err := v.cfg.Console.Invite(v.ctx, v.by, casework.BalaiCode(strings.ToUpper(f.Trim("code"))))
	if err != nil && !v.markFaults(f, err) {
		return err
	}
	v.fresh = err == nil
	return v.showMembers(f, invitation)
}

func (v *visit) majorityWords(g *health.Following) string {
	if g == nil {
		return ""
	}
	return v.t("console.majority", "need", g.Voters/2+1, "all", g.Voters)
}

func (v *visit) trailPage() error {
	if _, err := v.cfg.Console.Checkup(v.ctx, v.by); err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("console.trail"), Head: v.t("network.trail")}, trailBody(v))
}

func (v *visit) verifyTrail() error {
	lines, head, err := v.cfg.Console.VerifyTrail(v.ctx, v.by)
	if err != nil {
		return err
	}
	return v.done(nil, "/jejak", v.n("console.trail.good", int(lines), "head", head[:min(16, len(head))]))
}

func (v *visit) showBackups(f *ui.Form) error {
	b, err := v.cfg.Console.Backups(v.ctx, v.by)
	if err != nil {
		return err
	}
	p := ui.PageProps{Title: v.t("console.backups"), Head: v.t("console.backup.none"), Form: f}
	if !b.Made.IsZero() {
		p.Head, p.Lead = v.t("console.backup.last")+": "+words.Time(v.ctx, b.Made), v.t("console.backup.never")
	}
	if !b.Proven.IsZero() {
		p.Lead = v.t("console.backup.proven") + ": " + words.Time(v.ctx, b.Proven)
	}
	return v.show(p, backupsBody(v, b))
}

func (v *visit) backUp() error {
	f := v.plain()
	err := v.cfg.Console.BackUp(v.ctx, v.by)
	return v.finish(f, err, v.showBackups, "/cadangan", v.t("console.backup.made"))
}

// severityKind is the kind of notice of a severity.
func severityKind(s health.Severity) string {
	if s == health.Grave {
		return ui.Bad
	}
	return ui.Wait
}

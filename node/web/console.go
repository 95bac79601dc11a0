package web

import (
	"context"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/health"
	"serasi/node/membership"
	"serasi/node/web/ui"
)

// Console is the node and the network, for whoever runs it. Every method decides
// about permissions itself.
type Console interface {
	Checkup(ctx context.Context, by casework.Actor) (health.Checkup, error)
	Members(ctx context.Context, by casework.Actor) ([]membership.Member, error)
	// Invite lets a balai ask to join; the text is shown once. The error is
	// Invalid for a malformed code.
	Invite(ctx context.Context, by casework.Actor, code casework.BalaiCode) (membership.Invitation, error)
	// Motion returns what officers sign to suspend or revoke a balai. The error is
	// NotFound, or Conflict if there is nothing to decide.
	Motion(ctx context.Context, by casework.Actor, m membership.Matter) (membership.Motion, error)
	// Sign hands in what serasi officer sign wrote. The user must have signed in
	// again and typed the code of the balai. The error is Invalid if code or
	// signature do not fit.
	Sign(ctx context.Context, by casework.Actor, m membership.Matter, typed, signature string) (membership.Decision, error)
	// VerifyTrail recomputes the chain of the audit trail and records that it
	// was done.
	VerifyTrail(ctx context.Context, by casework.Actor) (lines uint64, head string, err error)
	Footprint(ctx context.Context, by casework.Actor) (health.Footprint, error)
	Backups(ctx context.Context, by casework.Actor) (health.Backups, error)
	// BackUp makes one more. The error is Conflict before a recovery key is known.
	BackUp(ctx context.Context, by casework.Actor) error
}

func (s *Site) consoleRoutes() {
	s.page("GET /simpul", (*visit).statePage)
	s.page("GET /simpul/{balai}", (*visit).contactPage)
	s.page("GET /anggota", (*visit).membersPage)
	s.page("POST /anggota", (*visit).invite)
	s.page("GET /anggota/{balai}", (*visit).verdictPage)
	s.page("GET /anggota/{balai}/berkas", (*visit).verdictFile)
	s.page("POST /anggota/{balai}", (*visit).judge)
	s.page("GET /konsensus", (*visit).consensusPage)
	s.page("GET /jejak", (*visit).trailPage)
	s.page("POST /jejak", (*visit).verifyTrail)
	s.page("GET /cadangan", (*visit).backupsPage)
	s.page("POST /cadangan", (*visit).backUp)
	s.page("GET /hijau", (*visit).greenPage)
	s.menu(85, "/simpul", "console.nav", s.forAnyOf(casework.ManageNode))
}

// reloads is how often the page loads itself, if its reader asked for that.
func (v *visit) reloads() int {
	if v.query("tiap") == "30" {
		return 30
	}
	return 0
}

// checkup is the state of the node, in the visitor's language.
func (v *visit) checkup() (health.Checkup, error) {
	c, err := v.cfg.Console.Checkup(v.ctx, v.by)
	return c.In(v.display.Lang), err
}

// graveAilments are those of the node that stop work, for whoever runs it.
func (v *visit) graveAilments() (out []health.Ailment) {
	if !v.may(casework.ManageNode) {
		return nil
	}
	c, err := v.checkup()
	if err != nil {
		v.cfg.Log.Error("the first page does not say how the node is", "request", v.id, "err", err)
		return nil
	}
	for _, a := range c.Ailments {
		if a.Severity == health.Grave {
			out = append(out, a)
		}
	}
	return out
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

// statePage says how the node and the network are: the cause first.
func (v *visit) statePage() error {
	c, err := v.checkup()
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("console.state"), Wide: true, Again: v.reloads(), State: stateOf(c)}, stateBody(v, c, v.figures(c)))
}

// contactPage is one balai as this node knows it.
func (v *visit) contactPage() error {
	c, err := v.checkup()
	if err != nil {
		return err
	}
	code := casework.BalaiCode(v.part("balai"))
	i := slices.IndexFunc(c.Balais, func(x health.Contact) bool { return x.Balai == code })
	if i < 0 {
		return casework.NotFound.Because("there is no such balai")
	}
	return v.show(ui.PageProps{Title: v.t("console.one"), Head: string(code), Again: v.reloads(), State: stateOf(c)}, contactBody(v, c, c.Balais[i], v.figures(c)))
}

func (v *visit) membersPage() error { return v.showMembers(v.plain(), membership.Invitation{}) }

func (v *visit) showMembers(f *ui.Form, invitation membership.Invitation) error {
	list, err := v.cfg.Console.Members(v.ctx, v.by)
	if err != nil {
		return err
	}
	c, err := v.checkup()
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("console.fellows"), Wide: true, Form: f}, membersBody(v, f, list, c.Group, invitation))
}

// invite shows the invitation on the page itself: it is shown once and kept
// nowhere.
func (v *visit) invite() error {
	f := v.plain()
	invitation, err := v.cfg.Console.Invite(v.ctx, v.by, casework.BalaiCode(strings.ToUpper(f.Trim("code"))))
	if v.markFaults(f, err) {
		return v.showMembers(f, membership.Invitation{})
	}
	if err != nil {
		return err
	}
	v.fresh = true
	return v.showMembers(f, invitation)
}

func (v *visit) consensusPage() error {
	c, err := v.checkup()
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("console.group"), Wide: true, Again: v.reloads(), State: stateOf(c)}, consensusBody(c, v.figures(c)))
}

func (v *visit) trailPage() error {
	if _, err := v.cfg.Console.Checkup(v.ctx, v.by); err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("console.trail")}, trailBody(v.plain()))
}

func (v *visit) verifyTrail() error {
	lines, head, err := v.cfg.Console.VerifyTrail(v.ctx, v.by)
	if err != nil {
		return err
	}
	return v.done(nil, "/jejak", v.n("console.trail.good", int(lines), "head", head[:min(16, len(head))]))
}

func (v *visit) backupsPage() error { return v.showBackups(v.plain()) }

func (v *visit) showBackups(f *ui.Form) error {
	b, err := v.cfg.Console.Backups(v.ctx, v.by)
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("console.backups"), Form: f}, backupsBody(v, f, b))
}

func (v *visit) backUp() error {
	f := v.plain()
	err := v.cfg.Console.BackUp(v.ctx, v.by)
	if err != nil {
		return v.showFaults(f, err, v.showBackups)
	}
	return v.done(nil, "/cadangan", v.t("console.backup.made"))
}

func (v *visit) greenPage() error {
	f, err := v.cfg.Console.Footprint(v.ctx, v.by)
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("console.green")}, greenBody(v, f))
}

// lampKind is the kind of tag of a lamp.
func lampKind(l health.Lamp) string {
	return map[health.Lamp]string{health.Healthy: ui.Good, health.Unsure: ui.Wait, health.CutOff: ui.Bad}[l]
}

// severityKind is the kind of notice of a severity.
func severityKind(s health.Severity) string {
	if s == health.Grave {
		return ui.Bad
	}
	return ui.Wait
}

// inWords is a fixed word of the model in the visitor's language.
func (v *visit) inWords(word string) string { return v.display.Lang.Words(word) }

// dot is one voter on the line of positions.
type dot struct {
	code  casework.BalaiCode
	event uint64
	x     int // of 1000
}

// dots puts this node and the voters on a line, by the last event they have.
func dots(c health.Checkup) []dot {
	var out []dot
	if c.Group.Votes {
		out = append(out, dot{code: c.Balai, event: c.Group.Event})
	}
	for _, b := range c.Balais {
		if b.Voter && b.Event > 0 {
			out = append(out, dot{code: b.Balai, event: b.Event})
		}
	}
	if len(out) == 0 {
		return nil
	}
	least := out[0].event
	for _, d := range out {
		least = min(least, d.event)
	}
	wide := max(c.Group.Newest, least+1) - least
	for i := range out {
		out[i].x = 40 + int(920*(out[i].event-least)/wide)
		if c.Group.Newest == least {
			out[i].x = 960
		}
	}
	return out
}

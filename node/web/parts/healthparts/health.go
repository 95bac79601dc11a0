package healthparts

import (
	"context"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// AlertAddresses names the addresses that the node really sends to.
func AlertAddresses(a access.Alerts) string {
	if !a.Ways.Mail {
		a.Address.Mail = ""
	}
	if !a.Ways.Phone {
		a.Address.Phone = ""
	}
	return format.JoinNonEmpty(a.Address.Mail, a.Address.Phone)
}

// Console is the node and the network, for whoever runs it. Every method decides
// about permissions itself.
type Console interface {
	CheckupAsAdmin(ctx context.Context, by domain.Actor) (health.Checkup, error)
	Watch(ctx context.Context, by domain.Actor) (health.ClusterHealth, error)
	Watching(ctx context.Context, by domain.Actor) (access.Watching, error)
	SetWatching(ctx context.Context, by domain.Actor, w access.Watching) (access.Watching, error)
	ServerPlan(ctx context.Context, by domain.Actor) (health.ServerPlan, error)
	SetServerHours(ctx context.Context, by domain.Actor, hours health.ServerHours) (health.ServerPlan, error)
	SetMaintenance(ctx context.Context, by domain.Actor, span health.TimeSpan) (health.ServerPlan, error)
	HealthEvents(ctx context.Context, by domain.Actor, q health.EventQuery) (domain.Page[health.HealthEvent], error)
	MembersAsAdmin(ctx context.Context, by domain.Actor) ([]membership.Member, error)
	// Invite lets a balai ask to join; the text is shown once. The error is
	// Invalid for a malformed code.
	Invite(ctx context.Context, by domain.Actor, code domain.BalaiCode, hours int) (membership.Invitation, error)
	// VerdictMotion returns what officers sign to suspend or revoke a balai, or to set the
	// ledger's time back. The error is NotFound, or Conflict if there is nothing to decide.
	VerdictMotion(ctx context.Context, by domain.Actor, m membership.Matter) (membership.Motion, error)
	// SignVerdict hands in what serasi officer sign wrote. The user must have signed in
	// again and typed the code of the balai. The error is Invalid if code or
	// signature do not fit.
	SignVerdict(ctx context.Context, by domain.Actor, m membership.Matter, typed, signature string) (membership.Decision, error)
	LedgerTime(ctx context.Context, by domain.Actor) (membership.LedgerTime, error)
	// ConfirmTime lets the only voter go on after a leap of its clock. The error is
	// Invalid unless that clock shows about now.
	ConfirmTime(ctx context.Context, by domain.Actor, now time.Time) (membership.LedgerTime, error)
	// VerifyTrail recomputes the chain of the audit trail and records that it
	// was done.
	VerifyTrail(ctx context.Context, by domain.Actor) (lines uint64, head string, err error)
	Backups(ctx context.Context, by domain.Actor) (health.Backups, error)
	// BackUp makes one more. The error is Conflict before a recovery key is known.
	BackUp(ctx context.Context, by domain.Actor) error
}

// SeverityKind is the kind of notice of a severity.
func SeverityKind(s health.Severity) string {
	if s == health.Grave {
		return ui.Bad
	}
	return ui.Wait
}

// remedy does the first step itself where one press can, and else leads there.
func remedy(v *web.PageRequest, a health.Finding) ui.Act {
	switch page := paths.ClusterHealth + "/" + string(a.Balai); {
	case !v.May(domain.ManageNode) || a.By != v.Balai:
	case a.Code == "outbox.old", a.Code == "packet.waiting":
		return ui.PostTo("/antrean/sekarang", v.T("queue.now"))
	case a.Balai != "" && page != v.Request.URL.Path:
		return ui.GoTo(page, v.T("console.look", "balai", v.SpokenBalai(a.Balai)))
	case a.Page != "" && a.Page != v.Request.URL.Path:
		return ui.GoTo(a.Page, v.T("console.go"))
	}
	return ui.Act{}
}

var readinessKinds = map[health.ItemState]string{
	health.ItemOK:      ui.Good,
	health.ItemTodo:    ui.Bad,
	health.ItemWaiting: ui.Wait,
	health.ItemUnknown: ui.Wait,
}

func readinessLine(v *web.PageRequest, item health.ReadinessItem) ui.LineProps {
	line := ui.LineProps{
		Tag:     v.T("readiness.state." + string(item.State)),
		TagKind: readinessKinds[item.State],
		What:    i18n.Sentences(format.Capitalize(item.Evidence)),
	}
	if item.Page != "" && item.Page != v.Request.URL.Path && v.May(domain.ManageNode) {
		line.Act = ui.GoTo(item.Page, v.T("today.act.open"))
	}
	return line
}

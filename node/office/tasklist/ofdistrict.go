package tasklist

import (
	"cmp"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
)

// The kinds of a TaskItem about partners.
const (
	OwedToPartner     = "inbound "      // followed by what is owed: answer, reading, news or refusal
	AccreditationEnds = "accreditation" // of a partner
	AgreementEnds     = "agreement"     // with a partner, and no later one follows it
	PartnerStranded   = "stranded"      // a referral waits at a partner where nobody can take its next step

	InboundToReview  = "inbound review"    // an earlier release may have filed a program's message wrongly
	InboundEmergency = "inbound emergency" // for whoever is on duty and may not open the referral
)

// ofInbound returns all that waits about the referral of a partner.
func (r *reader) ofInbound(t *entry, k partnerintake.Card) ([]AssignedTask, error) {
	list, err := r.owedToPartner(t, k)
	if err != nil || k.Review == "" {
		return list, err
	}
	who := Assignees{Roles: chiefs, May: access.AnswerRequests}
	if k.Case != "" {
		who.May = domain.ReadCase
	}
	e := TaskItem{Kind: InboundToReview, Case: k.Case, Words: k.Number, Path: "/kiriman/" + string(k.ID), Since: k.Sent}
	return append(list, AssignedTask{TaskItem: e, For: who}), nil
}

// isInboundEmergency reports whether e is a partner's emergency that nobody has answered or read.
func isInboundEmergency(e TaskItem) bool {
	return e.Urgency == domain.Within24h && (e.Kind == OwedToPartner+partnerintake.OwesAnswer || e.Kind == OwedToPartner+partnerintake.OwesReading)
}

// owedToPartner returns who owes something to the partner that sent a referral. Supervisors answer it.
// The head is asked too on its last day, and in an emergency at once, with whoever is on duty.
func (r *reader) owedToPartner(t *entry, k partnerintake.Card) ([]AssignedTask, error) {
	if k.Stranded && !k.Shredded {
		return r.ofStranded(k)
	}
	if k.Shredded || k.Sent.IsZero() {
		return nil, nil
	}
	t.on.confidentiality = k.Confidentiality
	c, err1 := r.about(t, k.Case)
	sender, err2 := partner.Load(r.tx, k.Partner)
	var progress caseload.Progress
	var err3 error
	if k.MayOweNews() {
		progress, err3 = r.cfg.Progress(r.tx, k.Case, k.Outsider(r.cfg.Balai, ""))
	}
	if err := cmp.Or(err1, err2, err3); err != nil {
		return nil, err
	}
	owed, due := k.Owed(progress, r.cfg.Zone)
	e := TaskItem{Kind: OwedToPartner + owed, Case: k.Case, Words: sender.Name, Path: "/kiriman/" + string(k.ID), Due: due}
	if owed == partnerintake.OwesReading && !k.ReadBy.IsZero() {
		e.Since, e.Urgency = k.Unread, urgent(k.Urgency)
	}
	if k.MayTellOfDanger() {
		e = e.doubting(k.Doubted, r.cfg.Zone)
	}
	atOnce := []domain.Role{domain.Supervisor, domain.Head, OnDuty}
	switch {
	case owed == "" && c != nil && k.MayOweNews():
		// A task that is over keeps the card in the index, which reads it again when its case has news.
		return []AssignedTask{{TaskItem: e, Until: time.Unix(1, 0)}}, nil
	case owed == "":
		return nil, nil
	case c != nil && (e.Urgency == domain.Within24h || e.Doubt):
		return []AssignedTask{{TaskItem: e, For: Assignees{Users: r.staff.active(c.Lead), Roles: atOnce, May: domain.ReadCase}}}, nil
	case c != nil:
		return []AssignedTask{{TaskItem: e, For: r.staff.firstActiveOrChiefs(domain.ReadCase, c.Lead)}}, nil
	case owed == partnerintake.OwesAnswer:
		e.Since, e.Urgency = k.Sent, urgent(k.Urgency)
	}
	if e.Urgency == domain.Within24h || e.Doubt || len(k.Confidentiality) > 0 { // the head may have to give a grant first
		return []AssignedTask{{TaskItem: e, For: Assignees{Roles: atOnce, May: access.AnswerRequests}}}, nil
	}
	list := r.staff.escalate(e, access.AnswerRequests, domain.Supervisor, chiefs, due.Add(-within))
	if owed == partnerintake.OwesAnswer && k.Asked != "" && len(list) > 1 { // it is the partner's turn, but never past the last day
		list[0].From = k.Asked.Plus(1).In(r.cfg.Zone)
	}
	return list, nil
}

// ofStranded asks those who keep the accounts of partners. It says nothing of the referral but its urgency.
func (r *reader) ofStranded(k partnerintake.Card) ([]AssignedTask, error) {
	p, err := partner.Load(r.tx, k.Partner)
	if err != nil || p.Ended {
		return nil, err
	}
	e := TaskItem{
		Kind: PartnerStranded, Words: p.Name, Path: "/mitra/" + string(p.Code) + "/akun", Since: k.Changed, Urgency: urgent(k.Urgency),
	}
	return []AssignedTask{{TaskItem: e, For: Assignees{Roles: chiefs, May: access.KeepPartnerAccounts}}}, nil
}

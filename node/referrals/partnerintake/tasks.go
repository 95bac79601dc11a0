package partnerintake

import (
	"cmp"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
)

// The kinds of a TaskItem about partners.
const (
	OwedToPartner   = "inbound " // followed by what is owed: answer, reading, news or refusal
	PartnerStranded = "stranded" // a referral waits at a partner where nobody can take its next step

	InboundToReview = "inbound review" // an earlier release may have filed a program's message wrongly
)

var taskKinds = map[string]todo.Kind{
	OwedToPartner + OwesAnswer:  {Harm: todo.HarmCare, Inbox: access.AnswerRequests, InInboxAtOnce: true, Untaken: true, ReachesDuty: true},
	OwedToPartner + OwesReading: {Harm: todo.HarmCare, Inbox: access.AnswerRequests, InInboxAtOnce: true, Untaken: true, ReachesDuty: true},
	OwedToPartner + OwesRefusal: {Harm: todo.HarmCare, Inbox: access.AnswerRequests, InInboxAtOnce: true},
	OwedToPartner + OwesNews:    {Harm: todo.HarmCare, Inbox: access.AnswerRequests, InInboxAtOnce: true},
	PartnerStranded:             {Harm: todo.HarmCare, LeadsOn: true, Untaken: true},
	InboundToReview:             {Harm: todo.HarmCare},
}

// Tasks returns what the feature adds to the task lists.
func Tasks(cases *caseload.Cases) todo.Provider {
	ofCard := func(r *todo.Reader, k Card) ([]todo.Task, error) { return ofInbound(r, cases, k) }
	return todo.Provider{Kinds: taskKinds, Sources: []todo.Source{todo.Rows(PartnerReferralCardsTable.ReadOnly, ofCard, todo.OutlivesDeath)}}
}

// ofInbound returns all that waits about the referral of a partner.
func ofInbound(r *todo.Reader, cases *caseload.Cases, k Card) ([]todo.Task, error) {
	list, err := owedToPartner(r, cases, k)
	if err != nil || k.Review == "" {
		return list, err
	}
	who := todo.Assignees{Roles: todo.Chiefs, May: access.AnswerRequests}
	if k.Case != "" {
		who.May = domain.ReadCase
	}
	e := todo.TaskItem{Kind: InboundToReview, Case: k.Case, Words: k.Number, Path: "/kiriman/" + string(k.ID), Since: k.Sent}
	return append(list, todo.Task{TaskItem: e, For: who}), nil
}

// owedToPartner returns who owes something to the partner that sent a referral. Supervisors answer it.
// The head is asked too on its last day, and in an emergency at once, with whoever is on duty.
func owedToPartner(r *todo.Reader, cases *caseload.Cases, k Card) ([]todo.Task, error) {
	if k.Stranded && !k.Shredded {
		return ofStranded(r, k)
	}
	if k.Shredded || k.Sent.IsZero() {
		return nil, nil
	}
	r.Groups = k.Confidentiality
	c, err1 := r.About(k.Case)
	sender, err2 := partner.Load(r.Tx, k.Partner)
	var progress caseload.Progress
	var err3 error
	if k.MayOweNews() {
		progress, err3 = cases.ProgressFor(r.Tx, k.Case, k.Outsider(r.Balai, ""))
	}
	if err := cmp.Or(err1, err2, err3); err != nil {
		return nil, err
	}
	owed, due := k.Owed(progress, r.Zone)
	e := todo.TaskItem{Kind: OwedToPartner + owed, Case: k.Case, Words: sender.Name, Path: "/kiriman/" + string(k.ID), Due: due}
	if owed == OwesReading && !k.ReadBy.IsZero() {
		e.Since, e.Urgency = k.Unread, todo.Urgent(k.Urgency)
	}
	if k.MayTellOfDanger() {
		e = e.Doubting(k.Doubted, r.Zone)
	}
	firstRoles := []domain.Role{domain.Supervisor, domain.Head, todo.OnDuty}
	switch {
	case owed == "":
		return nil, nil
	case c != nil && (e.Urgency == domain.Within24h || e.Doubt):
		return []todo.Task{{TaskItem: e, For: todo.Assignees{Users: r.Staff.Active(c.Lead), Roles: firstRoles, May: domain.ReadCase}}}, nil
	case c != nil:
		return []todo.Task{{TaskItem: e, For: r.Staff.FirstActiveOrChiefs(domain.ReadCase, c.Lead)}}, nil
	case owed == OwesAnswer:
		e.Since, e.Urgency = k.Sent, todo.Urgent(k.Urgency)
	}
	if e.Urgency == domain.Within24h || e.Doubt || len(k.Confidentiality) > 0 { // the head may have to give a grant first
		return []todo.Task{{TaskItem: e, For: todo.Assignees{Roles: firstRoles, May: access.AnswerRequests}}}, nil
	}
	list := r.Staff.Escalate(e, access.AnswerRequests, domain.Supervisor, todo.Chiefs, due.Add(-todo.Within))
	if owed == OwesAnswer && k.Asked != "" && len(list) > 1 { // it is the partner's turn, but never past the last day
		list[0].From = k.Asked.Plus(1).In(r.Zone)
	}
	return list, nil
}

// ofStranded asks those who keep the accounts of partners. It says nothing of the referral but its urgency.
func ofStranded(r *todo.Reader, k Card) ([]todo.Task, error) {
	p, err := partner.Load(r.Tx, k.Partner)
	if err != nil || p.Ended {
		return nil, err
	}
	e := todo.TaskItem{
		Kind: PartnerStranded, Words: p.Name, Path: "/mitra/" + string(p.Code) + "/akun", Since: k.Changed, Urgency: todo.Urgent(k.Urgency),
	}
	return []todo.Task{{TaskItem: e, For: todo.Assignees{Roles: todo.Chiefs, May: access.KeepPartnerAccounts}}}, nil
}

package inbox

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partnerintake"
)

const (
	longestPage = 100
	excerpt     = 140 // characters of what somebody wrote
)

// whole follows a list through its pages, and makes an item of each row.
func whole[T any](item func(T) Item, fetch func(cursor string) (domain.Page[T], error)) (all []Item, err error) {
	for cursor := ""; ; {
		page, err := fetch(cursor)
		if err != nil {
			return nil, err
		}
		for _, row := range page.Items {
			all = append(all, item(row))
		}
		if cursor = page.Next; cursor == "" {
			return all, nil
		}
	}
}

func shortened(text string) string {
	if letters := []rune(text); len(letters) > excerpt {
		return string(letters[:excerpt]) + "…"
	}
	return text
}

func urgent(u domain.Urgency) domain.Urgency {
	if u == domain.NotUrgent {
		return ""
	}
	return u
}

// markFound notes which of all stand in the list that their feature gave for a number.
func markFound(all, found []Item) []Item {
	for i, it := range all {
		all[i].matches = slices.ContainsFunc(found, func(f Item) bool { return f.ID == it.ID })
	}
	return all
}

func (r *reading) requests(ctx context.Context) ([]Item, error) {
	list := func(state, number string) ([]Item, error) {
		return whole(r.ofRequest, func(cursor string) (domain.Page[publicrequest.PublicRequest], error) {
			q := publicrequest.Query{State: state, Number: number, Network: r.Network, Cursor: cursor, Limit: 10 * longestPage}
			page, err := r.Requests.List(ctx, r.by, q)
			r.wentTo = page.WentTo
			return domain.Page[publicrequest.PublicRequest]{Items: page.Items, Next: page.Next}, err
		})
	}
	state := cmp.Or(r.statusAt(Home), map[string]string{Waiting: publicrequest.Waiting, Ended: publicrequest.Answered}[r.View])
	all, err := list(state, "")
	if err != nil || r.Text == "" {
		return all, err
	}
	found, err := list(state, r.Text)
	return markFound(all, found), err
}

func (r *reading) ofRequest(q publicrequest.PublicRequest) Item {
	return OfRequest(q, r.now.Location())
}

// OfRequest is a request, or a complaint from the public page, as the inbox shows it.
func OfRequest(q publicrequest.PublicRequest, zone *time.Location) Item {
	it := Item{TaskItem: publicrequest.TaskOf(q.Card), Type: "request", ID: string(q.ID), Channel: Home, State: Waiting, Status: q.State}
	it.Name, it.Number, it.Words, it.Version = q.Said.PersonName(), q.Number, shortened(q.Said.Need), q.Version
	it.Party, it.Topic, it.Balai, it.behind = q.Said.Place, q.Said.Topic, cmp.Or(q.To, q.From), q.Crowded && q.From == ""
	if q.AskersNumber != q.Number {
		it.Askers = q.AskersNumber
	}
	if q.Complaint {
		it.Channel = Complaints
	}
	switch q.State {
	case publicrequest.Answered:
		it.State, it.Status, it.Closed, it.Kind, it.Due = Ended, cmp.Or(q.Outcome, q.State), q.Answered, "", time.Time{}
	case publicrequest.Appointed:
		it.State, it.Kind, it.At, it.Due = Ongoing, "", q.Appointment.In(zone), q.Appointment.In(zone)
	case publicrequest.Passed:
		it.State, it.Kind = Ongoing, ""
	}
	return it
}

func (r *reading) referrals(ctx context.Context) ([]Item, error) {
	list := func(number string) ([]Item, error) {
		return whole(r.ofReferral, func(string) (domain.Page[partnerintake.InboundReferral], error) {
			filter := cmp.Or(r.statusAt(Partner), map[string]string{Waiting: "owed"}[r.View])
			page, err := r.District.List(ctx, r.by, partnerintake.Query{Filter: filter, Partner: r.Partner, Number: number})
			return domain.Page[partnerintake.InboundReferral]{Items: page.Items}, err
		})
	}
	all, err := list("")
	if err != nil || r.Text == "" || len(r.Text) > partnerintake.MaxNumber {
		return all, err
	}
	found, err := list(r.Text)
	return markFound(all, found), err
}

func (r *reading) ofReferral(in partnerintake.InboundReferral) Item {
	it := Item{Type: "referral", ID: string(in.ID), Channel: Partner, State: Ended, Party: in.PartnerName, Sex: in.Sex}
	it.TaskItem = todo.TaskItem{Name: in.Name, Number: in.Number, Path: "/kiriman/" + it.ID, Since: in.Sent}
	it.Age = domain.Card{}.Known(domain.Person{Claims: in.Claims()}, r.now).Age
	if it.Status, _ = in.Stage(); in.Answer != nil {
		it.Closed = in.Answer.At
	}
	if in.Owed != "" {
		it.State, it.Kind, it.Due = Waiting, partnerintake.OwedToPartner+in.Owed, in.Due
	}
	if in.Owed == partnerintake.OwesAnswer {
		if it.Urgency = urgent(in.Urgency); len(in.Confidentiality) == 0 { // others may look at the same screen
			it.Words = shortened(in.Need)
		}
	}
	return it
}

func (r *reading) handoffs(ctx context.Context) ([]Item, error) {
	q := referral.HandoffQuery{Box: referral.In, Other: r.Other, Staff: r.Staff, Group: r.Group, Late: r.Late, Within: r.Within, Limit: longestPage}
	q.State = cmp.Or(r.statusAt(Balai), map[string]string{Waiting: "open", Ongoing: "open"}[r.View])
	if r.Box == Out {
		q.Box = referral.Out
	}
	return whole(ofHandoff, func(cursor string) (domain.Page[referral.Handoff], error) {
		q.Cursor = cursor
		return r.Handoffs.List(ctx, r.by, q)
	})
}

func ofHandoff(h referral.Handoff) Item {
	it := Item{Type: "handoff", ID: string(h.ID), Channel: Balai, State: Ongoing, Group: h.Group, Staff: h.Staff}
	e, waiting := tasklist.OfHandoff(h)
	e.Handoff, e.Balai, e.Since, e.Secret, e.Dangers = h.ID, h.From, h.Created, h.Secret, nil
	it.Status, it.Closed = journey.Stage(h), cmp.Or(h.Ended, h.Aside)
	it.Undelivered = h.Undelivered() && !journey.HasEnded(h) && !h.Died
	if h.Box == referral.Out {
		e.Balai, waiting = h.To, true
	}
	if journey.HasEnded(h) {
		it.State, e.Reason = Ended, h.Reason
	} else if e.NeedsBed = h.Residential && !h.Died; waiting {
		it.State = Waiting
	}
	if s := h.Summary; s != nil {
		if e.Name, e.Number, e.Age, it.Sex = s.Initials, s.Number, s.AgeBand, s.Sex; it.State != Ended && !h.Died {
			e.Dangers = s.Dangers
		}
	}
	if e.Path = cmp.Or(e.Path, "/rujukan/"+it.ID); h.Secret {
		e.Path, e.Reason, e.NeedsBed = "/izin", "", false
	}
	notes := map[string]bool{
		"trouble": h.Trouble != "", "pending": h.Pending != "", "unreconciled": !h.Unreconciled.IsZero(),
		"died": h.Died && journey.IsOver(h), // until then the status says so
	}
	for note, holds := range notes {
		if holds {
			it.Notes = append(it.Notes, note)
		}
	}
	slices.Sort(it.Notes)
	it.TaskItem = e
	return it
}

func (r *reading) questions(ctx context.Context) (all []Item, err error) {
	list, err := r.Directory.Heard(ctx, r.by)
	for _, q := range list {
		if r.statusAt(Balai) == "" && r.Staff == "" && r.Group == "" && !r.Late && r.Within == 0 && (r.Other == "" || r.Other == q.From) {
			all = append(all, ofQuestion(q))
		}
	}
	return all, err
}

func ofQuestion(q directory.HeardInquiry) Item {
	it := Item{Type: "question", ID: q.ID, Channel: Balai, State: Waiting, Sex: q.Question.Sex}
	it.TaskItem = todo.TaskItem{
		Balai: q.From, Age: q.Question.AgeBand, NeedsBed: q.Question.Residential, Path: "/pertanyaan/" + q.ID, Since: q.At,
	}
	switch {
	case q.Answer != nil:
		it.State, it.Status, it.Closed = Ended, q.Answer.Answer, q.Answer.At
	case !q.Waits():
		it.State, it.Status, it.Closed = Ended, "over", q.Over
	default:
		it.Kind, it.Urgency = directory.ToAnswerAround, urgent(q.Question.Urgency)
	}
	return it
}

func (r *reading) complaints(ctx context.Context) ([]Item, error) {
	return whole(ofComplaint, func(cursor string) (domain.Page[registers.Complaint], error) {
		return r.Registers.Complaints(ctx, r.by, r.View == Waiting || r.View == Ongoing, cursor)
	})
}

// ofComplaint leaves out the words, which may be about a colleague: the audit trail names whoever opens them.
func ofComplaint(c registers.Complaint) Item {
	it := Item{Type: "complaint", ID: c.ID, Channel: Complaints, State: Ended, Way: c.Way, Topic: c.Topic, Closed: c.Answered}
	it.TaskItem = todo.TaskItem{Number: c.ID, Path: "/pengaduan/" + c.ID, Since: c.At}
	if c.Answered.IsZero() {
		it.State, it.Kind = Waiting, registers.ToHear
	}
	return it
}

func (r *reading) prepared(ctx context.Context) (all []Item, err error) {
	list, err := r.Handoffs.Preparations(ctx, r.by)
	for _, p := range list {
		it := Item{Type: "prepared", ID: p.ID, Channel: Prepared, State: Waiting, Status: p.State, Party: p.Name}
		it.TaskItem = todo.TaskItem{
			Balai: p.To, Words: p.Partner, Handoff: p.What.Handoff, Path: "/rujukan/disiapkan/" + p.ID, Since: p.Changed,
		}
		all = append(all, it)
	}
	return all, err
}

func (r *reading) letters(ctx context.Context) ([]Item, error) {
	q := referral.PartnerReferralQuery{Partner: r.Partner, Limit: longestPage}
	q.State = r.statusAt(Partner)
	return whole(r.ofLetter, func(cursor string) (domain.Page[referral.PartnerReferral], error) {
		q.Cursor = cursor
		return r.Partners.Outsides(ctx, r.by, q)
	})
}

func (r *reading) ofLetter(o referral.PartnerReferral) Item {
	it := Item{Type: "letter", ID: string(o.ID), Channel: Partner, State: Waiting, Status: o.State, Party: o.Name}
	it.TaskItem = todo.TaskItem{Name: o.Initials, Number: o.Number, Path: "/rujukan/luar/" + it.ID, Since: o.At}
	switch o.State {
	case referral.OutsideSent:
		it.Due = o.Due.Plus(1).In(r.now.Location()).Add(-time.Minute)
	case referral.OutsideAnswered:
		it.Kind = tasklist.PartnerAnswered
	default:
		it.State = Ended
	}
	return it
}

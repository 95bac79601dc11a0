package tasklist

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
)

// The kinds of task to ask for a consent again because of the person's age.
const (
	AskGuardian = "ask guardian" // a child has agreed alone
	AskAdult    = "ask adult"    // the consents are from before the 18th birthday
)

// SentAfterWithdrawal asks the data protection officer about a referral that rested on a consent which had ended.
// Releases up to 0.5 sent such referrals, and a refusal may be entered late.
const SentAfterWithdrawal = "sent after withdrawal"

// never outlasts every case: what was sent stays sent, so the task's cause remains.
const never = 100 * 365 * 24 * time.Hour

func (r *reader) ofSentAfterWithdrawal(c domain.Case) (list []todo.Task, _ error) {
	consents, err := domain.ConsentsTable.Rows(r.tx, c.ID)
	ended := func(c domain.Consent) bool { return c.Scope == domain.ForSharing && !c.Withdrawn.IsZero() }
	if err != nil || !slices.ContainsFunc(consents, ended) {
		return nil, err
	}
	check := func(to disclosure.Recipient, basis domain.Basis, sent time.Time) {
		if cmp.Or(basis, domain.ByConsent) == domain.ByConsent && disclosure.WasWithdrawnAt(consents, to, sent) {
			e := todo.TaskItem{Kind: SentAfterWithdrawal, Number: c.Number, Path: "/privasi/insiden/baru", Since: sent}
			list = append(list, todo.Task{TaskItem: e, For: officerOrHead(r.staff)})
		}
	}
	letters, err := referral.OutsidesTable.Rows(r.tx, c.ID)
	if err != nil {
		return nil, err
	}
	for _, o := range letters {
		check(disclosure.Partner(r.cfg.Balai, o.Partner, o.Name, domain.ByConsent), o.Letter.Basis, o.At)
	}
	file := caseFile{Case: c}
	if err := r.addHandoffs(&file); err != nil {
		return nil, err
	}
	for _, h := range file.Handoffs {
		if h.Box == referral.Out && h.Summary != nil && h.Stage != "queued" && !h.Merger {
			check(disclosure.Balai(h.To, domain.ByConsent), h.Summary.Basis, h.Created)
		}
	}
	return list, nil
}

// officerOrHead is the data protection officer, or the head of a balai that has none.
func officerOrHead(s todo.Staff) todo.Assignees {
	return s.Escalate(todo.TaskItem{}, domain.KeepPrivacy, domain.DPO, todo.Guards, time.Time{})[0].For
}

func (n dayNumber) date() time.Time {
	return time.Date(int(n/year), time.Month(n/100%100), int(n%100), 0, 0, 0, 0, time.UTC)
}

// ofConsents returns the task of the 18th birthday ahead of time, because nothing is written on that day.
func (r *reader) ofConsents(c domain.Case, age ageGroup) (list []todo.Task, _ error) {
	if age.first == 0 || c.State == domain.Arriving || !r.staff.Works(c.Lead) {
		return nil, nil
	}
	consents, err := domain.ConsentsTable.Rows(r.tx, c.ID)
	if err != nil || len(consents) == 0 {
		return nil, err
	}
	born := domain.Born{First: age.first.date(), Last: age.last.date()}
	at, adult := r.cfg.Clock(), born.AdultFrom()
	task := func(kind string, since time.Time) todo.Task {
		e := todo.TaskItem{Kind: kind, Case: c.ID, Number: c.Number, Since: since, Path: "/kasus/" + string(c.ID) + "/persetujuan/ulang"}
		return todo.Task{TaskItem: e, For: todo.Assignees{Users: []domain.UserID{c.Lead}, May: domain.WriteCase}}
	}
	if at.Before(adult) {
		if due := caseload.ConsentsToRenew(r.cfg.Balai, born, consents, at); len(due) > 0 {
			w := task(AskGuardian, due[0].At)
			w.Until = adult
			if end := lastEnd(due); !end.IsZero() && end.Before(adult) {
				w.Until = end
			}
			list = append(list, w)
		}
		at = adult
	}
	if due := caseload.ConsentsToRenew(r.cfg.Balai, born, consents, at); len(due) > 0 {
		birthday := domain.DayOf(born.Last.AddDate(adultAge, 0, 0))
		w := task(AskAdult, birthday.In(r.cfg.Zone))
		w.From, w.Until = adult, lastEnd(due)
		w.Due = domain.DayOf(born.GraceEnd()).In(r.cfg.Zone).Add(-time.Minute)
		list = append(list, w)
	}
	return list, nil
}

// lastEnd returns when all of some consents have reached their own end date, or zero if one has none.
func lastEnd(consents []domain.Consent) (end time.Time) {
	for _, c := range consents {
		if c.Until.IsZero() {
			return time.Time{}
		}
		if c.Until.After(end) {
			end = c.Until
		}
	}
	return end
}

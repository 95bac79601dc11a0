package waits

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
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

func (r *reader) ofSentAfterWithdrawal(c casework.Case) (list []Wait, _ error) {
	consents, err := stored.Rows[casework.Consent](r.tx, table.Consents, c.ID)
	ended := func(c casework.Consent) bool { return c.Scope == casework.ForSharing && !c.Withdrawn.IsZero() }
	if err != nil || !slices.ContainsFunc(consents, ended) {
		return nil, err
	}
	check := func(to standing.Recipient, basis casework.Basis, sent time.Time) {
		if cmp.Or(basis, casework.ByConsent) == casework.ByConsent && standing.WasWithdrawnAt(consents, to, sent) {
			e := Errand{Kind: SentAfterWithdrawal, Number: c.Number, Path: "/privasi/insiden/baru", Since: sent}
			list = append(list, Wait{Errand: e, For: r.staff.officerOrHead()})
		}
	}
	letters, err := stored.Rows[referral.Outside](r.tx, table.Outsides, c.ID)
	if err != nil {
		return nil, err
	}
	for _, o := range letters {
		check(standing.Partner(r.cfg.Balai, o.Partner, o.Name, casework.ByConsent), o.Letter.Basis, o.At)
	}
	file := CaseFile{Case: c}
	if err := r.addHandoffs(&file); err != nil {
		return nil, err
	}
	for _, h := range file.Handoffs {
		if h.Box == referral.Out && h.Summary != nil && h.Stage != "queued" && !h.Merger {
			check(standing.Balai(h.To, casework.ByConsent), h.Summary.Basis, h.Created)
		}
	}
	return list, nil
}

// officerOrHead is the data protection officer, or the head of a balai that has none.
func (s Staff) officerOrHead() For {
	return s.escalate(Errand{}, casework.KeepPrivacy, casework.DPO, guards, time.Time{})[0].For
}

func (n dayNumber) date() time.Time {
	return time.Date(int(n/year), time.Month(n/100%100), int(n%100), 0, 0, 0, 0, time.UTC)
}

// ofConsents returns the task of the 18th birthday ahead of time, because nothing is written on that day.
func (r *reader) ofConsents(c casework.Case, age ageGroup) (list []Wait, _ error) {
	if age.first == 0 || c.State == casework.Arriving || !r.staff.Works(c.Lead) {
		return nil, nil
	}
	consents, err := stored.Rows[casework.Consent](r.tx, table.Consents, c.ID)
	if err != nil || len(consents) == 0 {
		return nil, err
	}
	born := casework.Born{First: age.first.date(), Last: age.last.date()}
	at, adult := r.cfg.Clock(), born.AdultFrom()
	task := func(kind string, since time.Time) Wait {
		e := Errand{Kind: kind, Case: c.ID, Number: c.Number, Since: since, Path: "/kasus/" + string(c.ID) + "/persetujuan/ulang"}
		return Wait{Errand: e, For: For{Users: []casework.UserID{c.Lead}, May: casework.WriteCase}}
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
		birthday := casework.DayOf(born.Last.AddDate(adultAge, 0, 0))
		w := task(AskAdult, birthday.In(r.cfg.Zone))
		w.From, w.Until = adult, lastEnd(due)
		w.Due = casework.DayOf(born.GraceEnd()).In(r.cfg.Zone).Add(-time.Minute)
		list = append(list, w)
	}
	return list, nil
}

// lastEnd returns when all of some consents have reached their own end date, or zero if one has none.
func lastEnd(consents []casework.Consent) (end time.Time) {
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

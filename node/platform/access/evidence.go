package access

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
)

// retestAfterDays leaves a month to confirm the new test message before the last one is a year old.
const retestAfterDays = 335

func (a account) confirmedAt() time.Time { return cmp.Or(a.ArrivedAt, a.Created) }

// retestSince is zero unless somebody who watches balai is due for the yearly test message.
func (a account) retestSince(now time.Time) time.Time {
	due := a.confirmedAt().AddDate(0, 0, retestAfterDays)
	if a.Arrived == (AlertWays{}) || !a.mayWatch() || now.Before(due) {
		return time.Time{}
	}
	return due
}

func (a account) arrivedLately(now time.Time) AlertWays {
	if !a.retestSince(now).IsZero() {
		return AlertWays{}
	}
	return a.Arrived
}

// sentLately is sentTo without last year's messages, which prove nothing about today.
func (a *Accounts) sentLately(row account) AlertWays {
	sent, since := a.sentTo(row), row.retestSince(a.clock())
	sent.Mail = sent.Mail && !a.lastDelivery(AlertWays{Mail: true}, row.ID).Before(since)
	sent.Phone = sent.Phone && !a.lastDelivery(AlertWays{Phone: true}, row.ID).Before(since)
	return sent
}

// noteArrival does not let a repeated confirmation of the same message postpone the next test.
func (a *Accounts) noteArrival(row *account, ways AlertWays) {
	before := row.arrivedLately(a.clock())
	after := AlertWays{Mail: before.Mail || ways.Mail, Phone: before.Phone || ways.Phone}
	if after != before {
		row.Arrived, row.ArrivedAt = after, a.clock().UTC()
	}
}

// HasHead reports whether a head of the balai can sign in, and whether one could before. It is for the node itself.
func (a *Accounts) HasHead() (has, had bool, err error) {
	err = a.guard.ViewImpersonal(func(tx domain.Tx) error {
		if _, err := headRow.Get(tx, &had); err != nil {
			return err
		}
		return eachAccount(tx, func(row account) bool {
			if slices.Contains(row.Roles, domain.Head) {
				has = !row.Disabled && row.Password != ""
				had = had || row.Disabled || row.HadPassword
			}
			return !has
		})
	})
	return has, had, err
}

// FirstTokenEnd returns when the first token expires that was made for a month or more and used in the last week.
// It is zero if there is none. It is for the node itself.
func (a *Accounts) FirstTokenEnd() (first time.Time, err error) {
	now := a.clock()
	err = a.guard.ViewImpersonal(func(tx domain.Tx) error {
		return eachRow(tx, TokensTable, "", func(_ string, t Token) {
			inUse := !t.Revoked && t.Expires.After(now) && t.Used.After(now.AddDate(0, 0, -7))
			if inUse && t.Expires.After(t.Created.AddDate(0, 0, 29)) && (first.IsZero() || t.Expires.Before(first)) {
				first = t.Expires
			}
		})
	})
	return first, err
}

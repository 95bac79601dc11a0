// Package namehistory keeps the former names of an account, so that an entry shows the name that its author had then.
package namehistory

import "time"

// A FormerAccountName is what an account was called until it was renamed.
type FormerAccountName struct {
	Name  string    `json:"name"`
	Until time.Time `json:"until"`
}

// FormerNames are the earlier names of one account, oldest first.
type FormerNames []FormerAccountName

// At returns the name that the account had at a time. A zero time stands for today.
func (names FormerNames) At(at time.Time, today string) string {
	for _, former := range names {
		if !at.IsZero() && at.Before(former.Until) {
			return former.Name
		}
	}
	return today
}

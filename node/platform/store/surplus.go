package store

import (
	"time"

	"serasi/node/domain"
)

// keptFor is how long a backup is kept at most: an erased person is gone from all of them
// after that.
const keptFor = 35 * 24 * time.Hour

// Surplus returns the indexes of the backups to delete; made lists their times, newest
// first. It keeps all from the week before the newest, one per week before that, and none
// older than 35 days. A backup dated after now means that a clock was or is wrong. Its age
// is unknown, so it stays and does not count as the newest.
//
// Deprecated: called every day, it keeps only a week. Package backup has the rule that nodes use.
func Surplus(now time.Time, made []time.Time) (gone []int) {
	var newest, kept time.Time
	for i, t := range made {
		if t.After(now) {
			continue
		}
		if newest.IsZero() {
			newest = t
		}
		age := domain.Since(newest, t)
		switch {
		case age <= 7*24*time.Hour:
		case age > keptFor, domain.Since(kept, t) < 7*24*time.Hour:
			gone = append(gone, i)
			continue
		}
		kept = t
	}
	return gone
}

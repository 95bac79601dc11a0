package backup

import (
	"slices"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/platform/schedule"
)

// Retention counts calendar days.
const (
	day         = 24 * time.Hour
	keepAllDays = 7
	expiryDays  = int(privacy.BackupsKept / day)

	// longestGapDays is the longest gap between backups that is believed of a clock that nothing confirms.
	longestGapDays = 14
)

// surplus returns the backups to remove from a list that has the newest first. All of the last seven days
// stay, and the first of each calendar week until it is 35 days old. The newest stays at any age,
// and so does the newest that lacks no rows.
//
// A backup dated after now stays too, because its age is unknown. If the clock is not confirmed, a long gap
// counts as a day: a start in the wrong year then costs no history, and a node without a network still prunes.
func surplus(files []File, now time.Time, clockConfirmed bool) (gone []File) {
	for len(files) > 0 && files[0].Made.After(now) {
		files = files[1:]
	}
	age, later := 0, now
	lastGood := slices.IndexFunc(files, func(f File) bool { return !f.Incomplete })
	for i, file := range files {
		gap := schedule.DaysBetween(file.Made, later)
		if gap > longestGapDays && !clockConfirmed {
			gap = 1
		}
		age += gap
		later = file.Made.In(now.Location())
		firstOfWeek := i == len(files)-1 || !sameWeek(later, files[i+1].Made.In(now.Location()))
		isOld := age >= expiryDays || age >= keepAllDays && !firstOfWeek
		if isOld && i > 0 && i != lastGood {
			gone = append(gone, file)
		}
	}
	return gone
}

func sameWeek(a, b time.Time) bool {
	yearA, weekA := a.ISOWeek()
	yearB, weekB := b.ISOWeek()
	return yearA == yearB && weekA == weekB
}

package referralparts

import (
	"time"

	"serasi/node/web"
)

// AgeWords says for how long something has waited, in minutes, hours or days.
func AgeWords(v *web.PageRequest, age time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case age < time.Hour:
		return v.N("delay.age.minutes", int(age/time.Minute))
	case age < 2*day:
		return v.N("delay.age.hours", int(age/time.Hour))
	}
	return v.N("delay.age.days", int(age/day))
}

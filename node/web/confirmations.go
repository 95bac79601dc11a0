package web

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// ConfirmsRecoveryKey reports whether the confirmation that was asked for at a time is that of a recovery key.
// All confirmations have one kind of task, and the task names its confirmation only by that time.
func (v *PageRequest) ConfirmsRecoveryKey(asked time.Time) bool {
	if !v.May(domain.Confirm) {
		return false
	}
	all, err := v.site.cfg.People.Seconds(v.Ctx, v.By)
	if err != nil {
		v.Log.Warn("a task does not say what is to be confirmed", "request", v.RequestID, "err", err)
		return false
	}
	return slices.ContainsFunc(all, func(s access.TwoPersonRequest) bool {
		return s.Asked.Equal(asked) && s.Open(v.Now()) && IsKeyConfirmation(s)
	})
}

// IsKeyConfirmation reports whether s is about the recovery key, whose fingerprint is then in s.About.
func IsKeyConfirmation(s access.TwoPersonRequest) bool {
	return s.Act == access.SecondKey || s.Act == access.SecondKeyInUse
}

package handoffui

import (
	"serasi/node/domain/danger"
	"serasi/node/domain/referral"
)

// dangersOf is what is feared for the person of a handoff that is under way.
func dangersOf(h referral.Handoff) []danger.Kind {
	if h.Summary == nil || !h.Ended.IsZero() {
		return nil
	}
	return h.Summary.Dangers
}

// driverAdvice is what to do on the way, and not why: paper gets lost.
func (v *pageRequest) driverAdvice(kinds []danger.Kind) string {
	if len(kinds) == 0 {
		return ""
	}
	return v.T("danger.driver") + " " + danger.Advice(kinds, v.Lang)
}

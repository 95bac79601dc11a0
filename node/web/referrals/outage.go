package referrals

import (
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/web"
	"serasi/node/web/words"
)

// outageWords say why nothing reaches a balai, and since when.
func outageWords(v *web.Visit, code casework.BalaiCode, o referral.Outage) string {
	since := ""
	if !o.Since.IsZero() {
		since = v.DayAndTime(o.Since) + " " + v.Zone.String() // the other balai may be in another zone
	}
	return words.Cause(v.Ctx, o.Cause, v.SpokenBalai(code), since)
}

func phoneWords(v *web.Visit, o referral.Outage) string {
	if o.Phone == "" {
		return v.T("delay.nophone")
	}
	return v.T("delay.phone", "phone", o.Phone)
}

// sendWarning is what staff must know before they refer somebody to a balai, or "" if it can be reached.
func (v *visit) sendWarning(code casework.BalaiCode) string {
	o := v.directory.Outage(code)
	if o.Cause == "" {
		return ""
	}
	return words.Sentences(outageWords(v.Visit, code, o), v.T("delay.before.more"), phoneWords(v.Visit, o))
}

// unreachable returns the members to which a referral would not be delivered now.
func (v *visit) unreachable() (codes []casework.BalaiCode) {
	for _, member := range v.directory.OtherMembers() {
		if v.directory.Outage(member.Code).Cause != "" {
			codes = append(codes, member.Code)
		}
	}
	return codes
}

func (v *visit) outageTitle(h referral.Handoff) string {
	if h.Undelivered() {
		return v.T("delay.undelivered")
	}
	return v.T("delay.held")
}

package handoffui

import (
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/referralparts"
)

// sendWarning is what staff must know before they refer somebody to a balai, or "" if it can be reached.
func (v *pageRequest) sendWarning(code domain.BalaiCode) string {
	o := v.Directory.Outage(code)
	if o.Cause == "" {
		return ""
	}
	return i18n.Sentences(referralparts.OutageWords(v.PageRequest, code, o), v.T("delay.before.more"),
		referralparts.PhoneWords(v.PageRequest, o.Phone))
}

// unreachable returns the members to which a referral would not be delivered now.
func (v *pageRequest) unreachable() (codes []domain.BalaiCode) {
	for _, member := range v.Directory.OtherMembers() {
		if v.Directory.Outage(member.Code).Cause != "" {
			codes = append(codes, member.Code)
		}
	}
	return codes
}

// copyAge says how current the file is that has come, if that is known. Only the sender's word makes it complete.
func (v *pageRequest) copyAge(c referral.Copy) string {
	when := referralparts.ZonedTime(v.PageRequest, c.AsOf)
	if c.State == referral.CopyComplete {
		return v.TOf("filecopy.complete", "when", when)
	}
	return v.TOf("filecopy.asof", "when", when)
}

func (v *pageRequest) missingTitle(d referral.Delivery) string {
	var kinds []string
	for _, kind := range d.Missing {
		kinds = append(kinds, v.T("delivery.kind."+string(kind)))
	}
	return v.T("delivery.missing", "balai", v.SpokenBalai(d.To), "what", strings.Join(kinds, "; "))
}

// missingWords say why entries have not arrived. What is withheld may not be told by phone either.
func (v *pageRequest) missingWords(d referral.Delivery) string {
	switch d.Cause {
	case referral.CauseWithheld:
		return v.T("delivery.withheld")
	case referral.CauseEntriesPending:
		return i18n.Sentences(v.T("delivery.entries-pending"), v.T("delivery.phone"))
	}
	why := referralparts.OutageWords(v.PageRequest, d.To, referral.Outage{Cause: d.Cause, Since: d.Since})
	return i18n.Sentences(why, v.T("delivery.phone"))
}

package referralparts

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web"
	"serasi/node/web/i18n"
)

// ZonedTime names the zone, because the other balai may be in another.
func ZonedTime(v *web.PageRequest, t time.Time) string {
	if t.IsZero() {
		return ""
	}
	zone, _ := t.In(v.Zone).Zone()
	return v.DayAndTime(t) + " " + zone
}

// OutageWords say why nothing reaches a balai, and since when.
func OutageWords(v *web.PageRequest, code domain.BalaiCode, o referral.Outage) string {
	return i18n.Cause(v.Ctx, o.Cause, v.SpokenBalai(code), ZonedTime(v, o.Since))
}

// PhoneWords give the duty phone number of a balai, or say that it has none.
func PhoneWords(v *web.PageRequest, phone string) string {
	if phone == "" {
		return v.T("delay.nophone")
	}
	return v.T("delay.phone", "phone", phone)
}

// CopyDoubt says why a copy may be incomplete, and how old it is.
func CopyDoubt(v *web.PageRequest, c referral.Copy) string {
	why := OutageWords(v, c.From, referral.Outage{Cause: c.Cause, Since: c.Since})
	return i18n.Sentences(why, v.TOf("filecopy.asof", "when", ZonedTime(v, c.AsOf)), v.T("filecopy.ask"))
}

// CopyWarning is what stands above the medicines and allergies of a copy, or "" if it is complete.
func CopyWarning(v *web.PageRequest, c referral.Copy) string {
	switch c.State {
	case referral.CopyCurrent:
		return v.T("filecopy.current", "when", ZonedTime(v, c.AsOf), "balai", v.SpokenBalai(c.From))
	case referral.CopyIncomplete:
		return i18n.Sentences(v.T("filecopy.medicines"), CopyDoubt(v, c), PhoneWords(v, c.Phone))
	}
	return ""
}

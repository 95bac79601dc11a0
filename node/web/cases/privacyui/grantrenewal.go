package privacyui

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// renewable returns the grants that the head can renew, the earliest end first.
func (v *pageRequest) renewable(grants []access.Grant, colleagues []domain.Colleague) []expiry.Expiry {
	active := map[domain.UserID]domain.User{}
	for _, c := range colleagues {
		active[c.ID] = domain.User{Name: c.Name, Roles: c.Roles}
	}
	return slices.DeleteFunc(expiry.OfGrants(grants, active, v.Zone), func(e expiry.Expiry) bool { return !e.IsListed(v.Now()) })
}

func (v *pageRequest) showGrantRenewal(f *ui.Form) error {
	if !v.May(domain.GrantSecrecy) {
		return domain.Forbidden.Because("your role may not do this")
	}
	grants, err := v.Accounts.Grants(v.Ctx, v.By)
	if err != nil {
		return err
	}
	_, colleagues, err := v.AllNames()
	if err != nil {
		return err
	}
	var options []ui.Option
	for _, e := range v.renewable(grants, colleagues) {
		g, _ := domain.First(grants, func(g access.Grant) bool { return g.ID == e.ID })
		when := v.T("front.until", "day", v.Day(e.LastDay))
		if !g.Holds(v.Now()) {
			when = v.T("expiry.ended.on", "day", v.Day(e.LastDay))
		}
		options = append(options, ui.Option{
			Value: e.ID,
			Label: i18n.Dotted(e.Name, v.Code("secrecy", e.Detail)),
			Hint:  i18n.Dotted(when, v.WordsIf(e.Planned, "expiry.planned"), g.Why),
		})
	}
	if !f.Bad() {
		f.SetDate("until", string(v.Today().Plus(365)))
	}
	return v.Show(ui.PageProps{Title: v.T("grant.renew.title"), Lead: v.T("grant.renew.lead"), Form: f}, grantRenewalBody(v, f, options))
}

func (v *pageRequest) renewGrants() error {
	f := v.Form()
	in := access.GrantRenewal{Grants: ui.Chosen[string](f, "grants"), LetEnd: f.Value("buat") == "biarkan"}
	told := v.T("grant.letend.done")
	if !in.LetEnd {
		in.Until = v.grantEnd(f)
		told = v.T("grant.renew.done")
	}
	_, err := v.Accounts.RenewGrants(v.Ctx, v.By, in)
	return v.Finish(f, err, v.showGrantRenewal, "/izin", told)
}

// grantEnd is the end of the day in the field until, or zero.
func (v *pageRequest) grantEnd(f *ui.Form) time.Time {
	day := parts.DayIn(v.PageRequest, f, "until")
	if day.IsZero() {
		return day
	}
	return day.Add(24*time.Hour - time.Second)
}

package renewal

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/office/registers"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerapp"
)

type reader struct {
	tx     domain.Tx
	zone   *time.Location
	active map[domain.UserID]domain.User // the accounts that are not closed
}

func (r reader) grants() ([]expiry.Expiry, error) {
	all, err := access.GrantsOf(r.tx, "")
	return expiry.OfGrants(all, r.active, r.zone), err
}

func (r reader) programKeys() (list []expiry.Expiry, _ error) {
	apps, err := partnerapp.LastTokens(r.tx)
	for _, app := range apps {
		for _, t := range app.Tokens {
			e := expiry.Expiry{ID: t.ID, Name: app.Name, Detail: t.Through, Path: partnerPath(app.Partner) + "/aplikasi"}
			list = append(list, e.Between(t.Made, t.Expires, r.zone))
		}
	}
	return list, err
}

// tokens leaves out a token that has a successor with its label, unless a program has gone on using it.
func (r reader) tokens() (list []expiry.Expiry, _ error) {
	all, err := access.TokensTable.Rows(r.tx, domain.NodeOwner)
	byUser := map[domain.UserID][]access.Token{}
	all = slices.DeleteFunc(all, func(t access.Token) bool { return t.Revoked })
	for _, t := range all {
		byUser[t.User] = append(byUser[t.User], t)
	}
	for _, t := range all {
		replaces := func(next access.Token) bool {
			isSuccessor := next.Label == t.Label && next.Expires.After(t.Expires)
			return isSuccessor && !t.Used.After(next.Created)
		}
		if !slices.ContainsFunc(byUser[t.User], replaces) {
			e := expiry.Expiry{ID: t.ID, Name: t.Label, Path: "/akun/token", Holder: t.User}
			list = append(list, e.Between(t.Created, t.Expires, r.zone))
		}
	}
	return list, err
}

func partnerPath(code domain.BalaiCode) string { return "/mitra/" + string(code) }

func (r reader) currentPartners() ([]partner.Partner, error) {
	all, err := partner.PartnersTable.Rows(r.tx, domain.NodeOwner)
	return slices.DeleteFunc(all, func(p partner.Partner) bool { return p.Ended }), err
}

func (r reader) accreditations() (list []expiry.Expiry, _ error) {
	partners, err := r.currentPartners()
	for _, p := range partners {
		e := expiry.Expiry{ID: string(p.Code), Name: p.Name, Path: partnerPath(p.Code)}
		list = append(list, e.OnDays("", p.GradeUntil, r.zone))
	}
	return list, err
}

func (r reader) agreements() (list []expiry.Expiry, _ error) {
	partners, err := r.currentPartners()
	for _, p := range partners {
		for i, m := range p.Agreements {
			if !slices.ContainsFunc(p.AllAgreements(), func(next partner.Memo) bool { return renewsAgreement(next, m) }) {
				e := expiry.Expiry{ID: string(p.Code) + "." + strconv.Itoa(i), Name: p.Name, Detail: m.Number, Path: partnerPath(p.Code)}
				list = append(list, e.OnDays(m.From, m.Until, r.zone))
			}
		}
	}
	return list, err
}

func renewsAgreement(next, old partner.Memo) bool {
	dropsPartner := slices.ContainsFunc(old.Partners, func(c domain.BalaiCode) bool { return !slices.Contains(next.Partners, c) })
	follows := next.From > old.From || next.Scope == old.Scope
	return next.Until > old.Until && follows && !dropsPartner
}

// outlasts compares two last days, of which "" means for good.
func outlasts[Day ~string](last, other Day) bool { return last == "" || last > other }

func (r reader) certificates() (list []expiry.Expiry, _ error) {
	staff, err := registers.StaffTable.Rows(r.tx, domain.NodeOwner)
	for _, s := range staff {
		for i, c := range s.Certificates {
			renews := func(next registers.Certificate) bool {
				isSame := next.Kind == c.Kind && strings.EqualFold(next.Name, c.Name)
				return isSame && outlasts(next.Until, c.Until)
			}
			if outlasts(s.Until, c.Until) && !slices.ContainsFunc(s.Certificates, renews) {
				e := expiry.Expiry{ID: s.ID + "." + strconv.Itoa(i), Name: s.Name, Detail: c.Name, Path: "/pegawai/" + s.ID}
				list = append(list, e.OnDays("", c.Until, r.zone))
			}
		}
	}
	return list, err
}

// assignments leaves out those to a course, which ends anyway.
func (r reader) assignments() (list []expiry.Expiry, _ error) {
	all, err := access.AssignmentsTable.Rows(r.tx, domain.NodeOwner)
	for _, s := range all {
		user, isActive := r.active[s.User]
		if !isActive || s.Until.IsZero() {
			continue
		}
		place, err := access.WorkplaceOf(r.tx, s.Place)
		if err != nil {
			return nil, err
		}
		if place.Kind == access.AtHouse {
			e := expiry.Expiry{ID: s.ID, Name: user.Name, Detail: place.Name, Path: "/penugasan/" + string(s.Place)}
			list = append(list, e.Between(s.Since, s.Until, r.zone))
		}
	}
	return list, err
}

func (r reader) delegations() (list []expiry.Expiry, _ error) {
	settings, err := letter.SettingsRow.Value(r.tx)
	for i, d := range settings.Delegations {
		renews := func(next letter.Delegation) bool { return next.User == d.User && outlasts(next.Until, d.Until) }
		if _, isActive := r.active[d.User]; isActive && !slices.ContainsFunc(settings.Delegations, renews) {
			e := expiry.Expiry{ID: strconv.Itoa(i), Name: d.Name, Detail: d.Form, Path: "/surat/pengaturan"}
			list = append(list, e.OnDays(domain.Day(d.From), domain.Day(d.Until), r.zone))
		}
	}
	return list, err
}

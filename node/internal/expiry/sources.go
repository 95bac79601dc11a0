package expiry

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/letter"
	"serasi/node/partner"
	"serasi/node/partnerapp"
	"serasi/node/report"
)

// RenewGrantsPath is the page on which the head ticks the grants to renew.
const RenewGrantsPath = "/izin/perpanjang"

type reader struct {
	tx     casework.Tx
	zone   *time.Location
	active map[casework.UserID]casework.User // the accounts that are not closed
}

// OfGrant returns the expiry of a grant, without the name of its holder.
func OfGrant(g access.Grant, zone *time.Location) Expiry {
	e := Expiry{Kind: Grant, ID: g.ID, Detail: string(g.Group), Path: RenewGrantsPath, Holder: g.User}
	e.Planned = g.LetEnd || !g.Ended.IsZero()
	return e.between(g.From, g.End(), zone)
}

// OfGrants returns the expiries of those grants that can be renewed, the earliest first. active has the accounts that are in use.
func OfGrants(all []access.Grant, active map[casework.UserID]casework.User, zone *time.Location) (list []Expiry) {
	for _, g := range access.LatestGrants(all) {
		holder, isActive := active[g.User]
		mayHold := isActive && !slices.Contains(holder.Roles, casework.AdminIT)
		if mayHold && g.Ended.IsZero() {
			e := OfGrant(g, zone)
			e.Name = holder.Name
			list = append(list, e)
		}
	}
	return list
}

func (r reader) grants() ([]Expiry, error) {
	all, err := access.GrantsOf(r.tx, "")
	return OfGrants(all, r.active, r.zone), err
}

func (r reader) programKeys() (list []Expiry, _ error) {
	apps, err := partnerapp.LastTokens(r.tx)
	for _, app := range apps {
		for _, t := range app.Tokens {
			e := Expiry{ID: t.ID, Name: app.Name, Detail: t.Through, Path: partnerPath(app.Partner) + "/aplikasi"}
			list = append(list, e.between(t.Made, t.Expires, r.zone))
		}
	}
	return list, err
}

// tokens leaves out a token that has a successor with its label, unless a program has gone on using it.
func (r reader) tokens() (list []Expiry, _ error) {
	all, err := stored.Rows[access.Token](r.tx, table.Tokens, casework.NodeOwner)
	byUser := map[casework.UserID][]access.Token{}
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
			e := Expiry{ID: t.ID, Name: t.Label, Path: "/akun/token", Holder: t.User}
			list = append(list, e.between(t.Created, t.Expires, r.zone))
		}
	}
	return list, err
}

func partnerPath(code casework.BalaiCode) string { return "/mitra/" + string(code) }

func (r reader) currentPartners() ([]partner.Partner, error) {
	all, err := stored.Rows[partner.Partner](r.tx, table.Partners, casework.NodeOwner)
	return slices.DeleteFunc(all, func(p partner.Partner) bool { return p.Ended }), err
}

func (r reader) accreditations() (list []Expiry, _ error) {
	partners, err := r.currentPartners()
	for _, p := range partners {
		e := Expiry{ID: string(p.Code), Name: p.Name, Path: partnerPath(p.Code)}
		list = append(list, e.onDays("", p.GradeUntil, r.zone))
	}
	return list, err
}

func (r reader) agreements() (list []Expiry, _ error) {
	partners, err := r.currentPartners()
	for _, p := range partners {
		for i, m := range p.Agreements {
			if !slices.ContainsFunc(p.AllAgreements(), func(next partner.Memo) bool { return renewsAgreement(next, m) }) {
				e := Expiry{ID: string(p.Code) + "." + strconv.Itoa(i), Name: p.Name, Detail: m.Number, Path: partnerPath(p.Code)}
				list = append(list, e.onDays(m.From, m.Until, r.zone))
			}
		}
	}
	return list, err
}

func renewsAgreement(next, old partner.Memo) bool {
	dropsPartner := slices.ContainsFunc(old.Partners, func(c casework.BalaiCode) bool { return !slices.Contains(next.Partners, c) })
	follows := next.From > old.From || next.Scope == old.Scope
	return next.Until > old.Until && follows && !dropsPartner
}

// outlasts compares two last days, of which "" means for good.
func outlasts[Day ~string](last, other Day) bool { return last == "" || last > other }

func (r reader) certificates() (list []Expiry, _ error) {
	staff, err := stored.Rows[report.Staff](r.tx, table.Staff, casework.NodeOwner)
	for _, s := range staff {
		for i, c := range s.Certificates {
			renews := func(next report.Certificate) bool {
				isSame := next.Kind == c.Kind && strings.EqualFold(next.Name, c.Name)
				return isSame && outlasts(next.Until, c.Until)
			}
			if outlasts(s.Until, c.Until) && !slices.ContainsFunc(s.Certificates, renews) {
				e := Expiry{ID: s.ID + "." + strconv.Itoa(i), Name: s.Name, Detail: c.Name, Path: "/pegawai/" + s.ID}
				list = append(list, e.onDays("", c.Until, r.zone))
			}
		}
	}
	return list, err
}

// assignments leaves out those to a course, which ends anyway.
func (r reader) assignments() (list []Expiry, _ error) {
	all, err := stored.Rows[access.StaffAssignment](r.tx, table.Assignments, casework.NodeOwner)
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
			e := Expiry{ID: s.ID, Name: user.Name, Detail: place.Name, Path: "/penugasan/" + string(s.Place)}
			list = append(list, e.between(s.Since, s.Until, r.zone))
		}
	}
	return list, err
}

func (r reader) delegations() (list []Expiry, _ error) {
	settings, err := stored.Row[letter.Settings](r.tx, table.Settings, casework.NodeOwner, letter.SettingsRow)
	for i, d := range settings.Delegations {
		renews := func(next letter.Delegation) bool { return next.User == d.User && outlasts(next.Until, d.Until) }
		if _, isActive := r.active[d.User]; isActive && !slices.ContainsFunc(settings.Delegations, renews) {
			e := Expiry{ID: strconv.Itoa(i), Name: d.Name, Detail: d.Form, Path: "/surat/pengaturan"}
			list = append(list, e.onDays(casework.Day(d.From), casework.Day(d.Until), r.zone))
		}
	}
	return list, err
}

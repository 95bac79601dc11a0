package importexport

import (
	"cmp"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/partner"
)

func (r *rowReader) readPartner() {
	p := partner.Details{
		Name:       r.textOf("name"),
		Address:    r.textOf("address"),
		Contact:    r.textOf("contact"),
		Phone:      r.keep("phone", restorePhone(r.digitsOf(r.shortText(r.joined("phone"))))),
		Services:   r.textOf("services"),
		Grade:      r.codeOf("grade", ""),
		GradeNo:    r.textOf("gradeNo"),
		GradeUntil: r.dayOf("until"),
		Bidang:     referral.Bidang(strings.ToLower(r.textOf("bidang"))),
		Village:    r.textOf("village"),
		Agreements: r.readAgreement(),
	}
	inName, _ := matchWords("partnerKind", p.Name) // "LKS Harapan"
	p.Kind = r.codeOf("partnerKind", cmp.Or(cellAt(inName, 0), "lainnya"))
	if s := r.seek("region"); s != "" {
		if p.Region = r.keep("region", r.regionCode(s)); p.Region == "" {
			r.doubt("has a word that is in no list")
			p.Address = cmp.Or(r.shortText(strings.TrimPrefix(p.Address+", "+s, ", ")), p.Address)
		}
	}
	switch s := r.seek("retired"); {
	case saysYes(s) || s == "1":
		p.Ended = r.keep("retired", s) != ""
	case s != "" && !saysNo(s):
		r.doubt("is neither yes nor no")
	}
	r.record.partner = partner.Partner{Details: p, Places: r.readPlaces(p.Kind)}
	r.fieldErrorFields(p.Check())
}

// readAgreement loses no partner over an agreement that is written in part.
func (r *rowReader) readAgreement() []partner.Memo {
	shown := len(r.values)
	m := partner.Memo{Number: r.textOf("agreement"), From: r.dayOf("agreedFrom"), Until: r.dayOf("agreedUntil")}
	if m.Number != "" && m.From != "" && m.Until >= m.From {
		m.Scope = r.textOf("agreedScope")
		return []partner.Memo{m}
	}
	if len(r.values) > shown {
		r.values, r.column = r.values[:shown], -1
		r.doubt("an agreement needs its number, its first day and its last; it is left out")
	}
	return nil
}

// readPlaces takes places only with the day on which they were counted: other balai judge them by it.
func (r *rowReader) readPlaces(kind string) partner.FreePlaces {
	shown := len(r.values)
	p := partner.FreePlaces{Total: r.countOf("places"), Free: r.countOf("freePlaces"), Day: r.dayOf("counted")}
	if p.Day != "" && p.Day <= domain.DayOf(r.today) && p.Fit(kind) {
		return p
	}
	if len(r.values) > shown {
		r.values, r.column = r.values[:shown], -1
		r.doubt("places are taken only of an LKS, with a past day of counting and no more free than there are; they are left out")
	}
	return partner.FreePlaces{}
}

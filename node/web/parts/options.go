package parts

import (
	"cmp"
	"slices"

	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// NavLinks gathers the links of a page, as facts does its facts.
type NavLinks []ui.NavItem

func (l *NavLinks) Add(shown bool, href, label string) {
	if shown {
		*l = append(*l, ui.NavItem{Href: href, Label: label})
	}
}

// Codes are stored words in the visitor's language.
func Codes(v *web.PageRequest, list string, all []string) []string {
	return sliceutil.Map(all, func(word string) string { return v.Code(list, word) })
}

// ColleagueOptions are those who may work with a case.
func ColleagueOptions(v *web.PageRequest, list []domain.Colleague) []ui.Option {
	out := []ui.Option{{Label: v.T("team.choose")}}
	for _, c := range list {
		if len(c.Roles) > 0 && c.Roles[0] != domain.AdminIT {
			out = append(out, ui.Option{Value: string(c.ID), Label: c.Name + " (" + RoleWords(v, c.Roles) + ")"})
		}
	}
	return out
}

// sources are the ways in of form F1, "Cara masuk". They are stored as they
// stand here.
var sources = []string{
	"datang sendiri", "diantar keluarga", domain.FromBalai, "rujukan Dinsos", "rujukan SLRT-Puskesos", "LKS", "kepolisian-kejaksaan-pengadilan",
	"rumah sakit", "penjangkauan-TRC", "aduan",
}

var bases = []domain.Basis{
	domain.ByConsent, domain.ByVitalInterest, domain.ByPublicTask, domain.ByLegalDuty, domain.ByContract, domain.ByLegitimate,
}

func BasisOptions(v *web.PageRequest) []ui.Option {
	return v.Options("basis", sliceutil.Strings(bases)...)
}

// SourceOptions are the ways in, and the one that stands there if it is another.
func SourceOptions(v *web.PageRequest, now string) []ui.Option {
	all := slices.Clone(sources)
	if now != "" && !slices.Contains(all, now) {
		all = append(all, now)
	}
	return v.WithEmpty(v.Options("source", all...))
}

// Clusters are those of today.
func Clusters(v *web.PageRequest) (out []ui.Option) {
	for _, c := range domain.Clusters(v.Now().In(v.Zone)) {
		out = append(out, ui.Option{Value: c.Code, Label: c.Name.In(v.Lang)})
	}
	return out
}

// ClusterOptions are the clusters of today, and the one that stands there.
func ClusterOptions(v *web.PageRequest, now string) []ui.Option {
	out := v.WithEmpty(Clusters(v))
	if now != "" && !slices.ContainsFunc(out, func(o ui.Option) bool { return o.Value == now }) {
		former, _ := domain.ClusterOf(now)
		out = append(out, ui.Option{Value: now, Label: cmp.Or(former.Name.In(v.Lang), now)})
	}
	return out
}

func Professions(v *web.PageRequest, codes []string) []ui.Option {
	return web.NamedOptions(codes, func(p string) string { return format.Capitalize(v.Code("staff.profession", p)) })
}

// SexOptions are the answers of form F1.
func SexOptions(v *web.PageRequest) []ui.Option {
	return []ui.Option{
		{Value: "L", Label: v.T("intake.male")},
		{Value: "P", Label: v.T("intake.female")},
		{Value: domain.NotYet, Label: v.T("claim.unknown")},
	}
}

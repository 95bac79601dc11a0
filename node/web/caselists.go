package web

import (
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/report"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// sources are the ways in of form F1, "Cara masuk". They are stored as they
// stand here.
var sources = []string{
	"datang sendiri", "diantar keluarga", casework.FromBalai, "rujukan Dinsos", "rujukan SLRT-Puskesos", "LKS", "kepolisian-kejaksaan-pengadilan",
	"rumah sakit", "penjangkauan-TRC", "aduan",
}

var bases = []casework.Basis{
	casework.ByConsent, casework.ByVitalInterest, casework.ByPublicTask, casework.ByLegalDuty, casework.ByContract, casework.ByLegitimate,
}

func (v *visit) basisOptions() []ui.Option {
	return v.options("basis", stringsIn(bases)...)
}

// sourceOptions are the ways in, and the one that stands there if it is another.
func (v *visit) sourceOptions(now string) []ui.Option {
	all := slices.Clone(sources)
	if now != "" && !slices.Contains(all, now) {
		all = append(all, now)
	}
	return v.withEmpty(v.options("source", all...))
}

// clusters are those of today.
func (v *visit) clusters() (out []ui.Option) {
	for _, c := range casework.Clusters(v.now().In(v.cfg.Zone)) {
		out = append(out, ui.Option{Value: c.Code, Label: c.Name.In(v.display.Lang)})
	}
	return out
}

// clusterOptions are the clusters of today, and the one that stands there.
func (v *visit) clusterOptions(now string) []ui.Option {
	out := v.withEmpty(v.clusters())
	if now != "" && !slices.ContainsFunc(out, func(o ui.Option) bool { return o.Value == now }) {
		out = append(out, ui.Option{Value: now, Label: v.groups(report.ByCluster, now)})
	}
	return out
}

func (v *visit) ppksOptions() (out []ui.Option) {
	for _, c := range casework.Categories() {
		out = append(out, ui.Option{
			Value: c.Code,
			Label: c.Code + " " + c.Name.In(v.display.Lang),
			Hint:  c.Rule.In(v.display.Lang),
		})
	}
	return out
}

func (v *visit) professions(codes []string) []ui.Option {
	return namedOptions(codes, func(p string) string { return withCapital(v.code("staff.profession", p)) })
}

// consentWords is a consent in one line.
func (v *visit) consentWords(c casework.Consent) string {
	parts := []string{v.consentTitle(c)}
	if _, news := caseload.ProgressRecipient(c); !news { // its title says the purpose
		parts = append(parts, c.Purpose)
	}
	parts = append(parts, v.code("consent.way", caseload.WayOf(c)))
	if !c.Withdrawn.IsZero() {
		parts = append(parts, v.t("consent.withdrawn", "date", words.Date(v.ctx, c.Withdrawn)))
	} else if !c.Valid(v.now()) {
		parts = append(parts, v.t("consent.over"))
	}
	return strings.Join(parts, " · ")
}

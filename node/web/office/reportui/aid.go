package reportui

import (
	"cmp"

	"serasi/node/domain/care"
	"serasi/node/office/report"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/ui"
)

// queryAfterSigning narrows the list to what changed after the signature.
const queryAfterSigning = "setelah"

func (v *pageRequest) aidPage() error {
	period := reportparts.MonthInPath(v.PageRequest)
	q := report.AidQuery{AfterSigning: v.Query(queryAfterSigning) != "", Cursor: v.Query("dari")}
	audit, err := v.Reports.AidChanges(v.Ctx, v.By, period, q)
	return v.Present(err, ui.PageProps{Title: v.T("aid.title", "month", reportparts.MonthName(v.Ctx, period))}, aidBody(v, period, audit))
}

func (v *pageRequest) signedRupiah(n int64) string {
	if n < 0 {
		return "−" + i18n.Of(v.Ctx).Rupiah(-n)
	}
	return "+" + i18n.Of(v.Ctx).Rupiah(n)
}

func (v *pageRequest) aidTotals(audit report.AidAudit) (facts parts.Facts) {
	rupiah := i18n.Of(v.Ctx).Rupiah
	if audit.Signed != nil {
		facts.Add(v.T("aid.signed"), rupiah(*audit.Signed))
	}
	facts.Add(v.T("aid.today"), rupiah(audit.Today))
	if audit.Signed != nil && *audit.Signed != audit.Today {
		facts.Add(v.T("aid.difference"), v.signedRupiah(audit.Today-*audit.Signed))
	}
	return facts
}

func (v *pageRequest) aidFilters() []ui.NavItem {
	return []ui.NavItem{
		v.FilterChip(queryAfterSigning, "", v.T("aid.filter.all")),
		v.FilterChip(queryAfterSigning, "1", v.T("aid.filter.signed")),
	}
}

func (v *pageRequest) aidVersion(version *care.AidVersion) string {
	if version == nil {
		return v.T("aid.absent")
	}
	amount := ""
	if version.Amount > 0 {
		amount = i18n.Of(v.Ctx).Int(version.Amount) + " " + cmp.Or(version.Unit, "×")
	}
	item := cmp.Or(version.Item, v.Code("care.component", version.Component))
	author := v.OrSomebody(v.AuthorName(version.By, version.At))
	written := v.T("aid.written", "who", author, "time", i18n.Time(v.Ctx, version.At))
	return i18n.Dotted(i18n.Of(v.Ctx).Rupiah(version.Value), item, amount, v.Day(version.Day), written)
}

func (v *pageRequest) aidChangeTitle(c report.ChangedAid) string {
	return i18n.Dotted(v.T("aid.kind."+string(c.Kind)), v.signedRupiah(c.Difference), v.WordsIf(c.AfterSigning, "aid.filter.signed"))
}

func (v *pageRequest) aidChangeFacts(c report.ChangedAid) (facts parts.Facts) {
	if c.Card != nil {
		name := i18n.Dotted(caseparts.CardName(*c.Card), c.Card.Number)
		facts = append(facts, ui.Fact{Label: v.T("aid.case"), Body: ui.More(paths.Card(*c.Card), name)})
	}
	facts.Add(v.T("aid.before"), v.aidVersion(c.Before))
	facts.Add(v.T("aid.after"), v.aidVersion(c.After))
	facts.Add(v.T("aid.by"), i18n.Dotted(v.AuthorName(c.By, c.At), i18n.Time(v.Ctx, c.At)))
	reason := ""
	if c.Reason != "" {
		reason = v.Code("retract.reason", c.Reason)
	}
	facts.Add(v.T("aid.why"), i18n.Dotted(reason, c.Why))
	return facts
}

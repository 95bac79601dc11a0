package web

import (
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/web/ui"
)

const doublesPlace = "berkas#ganda"

func (s *Site) doubleRoutes() {
	s.leadsTo("GET /kasus/{id}/ganda", doublesPlace, "listDoubles", casework.ReadCase)
	s.page("POST /kasus/{id}/ganda", (*visit).judgeDouble, "judgeDouble", casework.WriteCase)
}

func (v *visit) judgeDouble() error {
	f := v.plain()
	j := casework.Judgement{Verdict: casework.Verdict(f.Value("verdict")), Why: f.Trim("why_" + f.Value("other"))}
	_, err := v.cfg.Cases.Judge(v.ctx, v.by, v.caseID(), casework.CaseID(f.Value("other")), j)
	return v.finish(f, err, v.showPapers, v.casePath("berkas"), v.t("double.done."+string(j.Verdict)))
}

// reasons says what speaks for two being one person.
func (v *visit) reasons(d caseload.Double) string {
	return strings.Join(v.codes("double.by", d.Reasons), ", ")
}

// verdictTag shows a verdict, or how likely it is while nobody has decided.
func (v *visit) verdictTag(d caseload.Double) (kind, text string) {
	switch {
	case d.Verdict == casework.SameOne:
		return ui.Good, v.t("double.is." + string(d.Verdict))
	case d.Verdict == casework.Different:
		return ui.Plain, v.t("double.is." + string(d.Verdict))
	case d.Strong:
		return ui.Bad, v.t("double.likely")
	}
	return ui.Wait, v.t("double.maybe")
}

// isPressing reports whether two cases are likely of one person, and nobody has decided.
func isPressing(d caseload.Double) bool { return d.Strong && d.Verdict == casework.Undecided }

package casefile

import (
	"serasi/node/caseload"
	"serasi/node/casework"
)

const doublesPlace = "berkas#ganda"

func doubleRoutes(r router) {
	r.LeadsTo("GET /kasus/{id}/ganda", doublesPlace, "listDoubles", casework.ReadCase)
	r.Page("POST /kasus/{id}/ganda", (*visit).judgeDouble, "judgeDouble", casework.WriteCase)
}

func (v *visit) judgeDouble() error {
	f := v.Form()
	j := casework.Judgement{Verdict: casework.Verdict(f.Value("verdict")), Why: f.Trim("why_" + f.Value("other"))}
	_, err := v.cases.Judge(v.Ctx, v.By, v.CaseID(), casework.CaseID(f.Value("other")), j)
	return v.Finish(f, err, v.showPapers, v.CasePath("berkas"), v.T("double.done."+string(j.Verdict)))
}

// isPressing reports whether two cases are likely of one person, and nobody has decided.
func isPressing(d caseload.Double) bool { return d.Strong && d.Verdict == casework.Undecided }

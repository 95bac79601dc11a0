package casefileui

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

const doublesPlace = "berkas#ganda"

func doubleRoutes(r router) {
	r.LeadsTo("GET /kasus/{id}/ganda", doublesPlace, "listDoubles", domain.ReadCase)
	r.Page("POST /kasus/{id}/ganda", (*pageRequest).judgeDouble, "judgeDouble", domain.WriteCase)
}

func (v *pageRequest) judgeDouble() error {
	f := v.Form()
	j := domain.Judgement{Verdict: domain.Verdict(f.Value("verdict")), Why: f.Trim("why_" + f.Value("other"))}
	_, err := v.Cases.Judge(v.Ctx, v.By, v.CaseID(), domain.CaseID(f.Value("other")), j)
	return v.Finish(f, err, v.showPapers, v.CasePath("berkas"), v.T("double.done."+string(j.Verdict)))
}

// isPressing reports whether two cases are likely of one person, and nobody has decided.
func isPressing(d caseload.Double) bool { return d.Strong && d.Verdict == domain.Undecided }

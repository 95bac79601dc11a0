package web

import (
	"serasi/node/request"
	"serasi/node/web/ui"
)

func (v *visit) takeDownPage() error { return v.showTakeDown(v.plain()) }

func (v *visit) showTakeDown(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("requests.new"), Lead: v.t("requests.new.lead"), Form: f}, takeDownBody(v, f))
}

func (v *visit) takeDown() error {
	f := v.plain()
	issued, err := v.cfg.Requests.TakeDown(v.ctx, v.by, ui.Read[request.Submission](f))
	if err != nil {
		return v.showFaults(f, err, v.showTakeDown)
	}
	return v.showIssuedCode(issued)
}

func (v *visit) showIssuedCode(issued request.IssuedCode) error {
	v.fresh = true
	return v.show(ui.PageProps{Title: v.t("requests.code"), Lead: v.t("requests.code.once")}, issuedCodeBody(v, issued))
}

func (v *visit) caseCodePage() error { return v.showCaseCode(v.plain()) }

func (v *visit) showCaseCode(f *ui.Form) error {
	if _, err := v.file(); err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("requests.code"), Lead: v.t("requests.code.lead"), Form: f}, caseCodeBody(v, f))
}

func (v *visit) giveCaseCode() error {
	f := v.plain()
	if err := wholeConsent(f, "givenBy", "how"); err != nil {
		return v.showFaults(f, err, v.showCaseCode)
	}
	issued, err := v.cfg.Requests.GiveCode(v.ctx, v.by, v.caseID(), ui.Read[request.CodeOrder](f))
	if err != nil {
		return v.showFaults(f, err, v.showCaseCode)
	}
	return v.showIssuedCode(issued)
}

package web

import (
	"serasi/node/request"
	"serasi/node/web/ui"
)

func (v *visit) showTakeDown(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("requests.new"), Lead: v.t("requests.new.lead"), Form: f}, takeDownBody(v, f))
}

func (v *visit) takeDown() error {
	f := v.plain()
	issued, err := v.cfg.Requests.TakeDown(v.ctx, v.by, ui.Read[request.Submission](f))
	if err != nil {
		return v.showFaults(f, err, v.showTakeDown)
	}
	return v.showIssuedCode(issued, ui.NavItem{Href: requestsPath + "/" + string(issued.ID), Label: v.t("requests.one", "number", issued.Number)})
}

func (v *visit) showIssuedCode(issued request.IssuedCode, back ui.NavItem) error {
	v.fresh = true
	return v.show(ui.PageProps{Title: v.t("requests.code"), Lead: v.t("requests.code.once")}, issuedCodeBody(v, issued, back))
}

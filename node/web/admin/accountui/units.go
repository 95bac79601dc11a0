package accountui

import (
	"serasi/node/domain"
	"serasi/node/web/ui"
)

func unitRoutes(r router) {
	r.Page("GET /unit-kerja", (*pageRequest).unitsPage, "getUnitRule", domain.ReadStatus)
	r.Page("POST /unit-kerja", (*pageRequest).confirmOneUnit, "confirmOneUnit", domain.GrantSecrecy)
}

// unitsPage says whose access widens, before the head confirms it.
func (v *pageRequest) unitsPage() error {
	rule, err := v.Accounts.UnitRule(v.Ctx, v.By)
	f := v.Form()
	return v.Present(err, ui.PageProps{Title: v.T("units.title"), Form: f}, unitsBody(v, f, rule))
}

func (v *pageRequest) confirmOneUnit() error {
	_, err := v.Accounts.ConfirmOneUnit(v.Ctx, v.By)
	return v.Pressed(err, "/", v.T("units.done"))
}

package privacyui

import (
	"errors"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/ui"
)

func basisRoutes(r router) {
	r.Page("GET /kasus/{id}/dasar", web.Unfilled((*pageRequest).showBasis), "getCase listWithdrawals", domain.ReadCase, domain.Oversee)
	r.Page("POST /kasus/{id}/dasar", (*pageRequest).decideBasis, "decideBasis", domain.WriteCase, domain.KeepPrivacy)
}

// A basisChoice is a withdrawal as its page shows it.
type basisChoice struct {
	waiting       *caseload.Withdrawal // nil: there is nothing to decide
	reads, writes bool                 // the case
}

// basisChoice reads the case, or else the list of the privacy desk.
func (v *pageRequest) basisChoice() (basisChoice, error) {
	if v.May(domain.ReadCase) {
		file, err := v.CaseFile()
		closed := errors.Is(err, domain.Forbidden) || errors.Is(err, domain.NotFound)
		if !closed || !v.May(domain.Oversee) {
			return basisChoice{waiting: file.Withdrawal, reads: true, writes: file.Can(domain.WriteCase)}, err
		}
	}
	all, err := v.Cases.Withdrawals(v.Ctx, v.By)
	if w, found := domain.First(all, func(w caseload.Withdrawal) bool { return w.Case == v.CaseID() }); found {
		return basisChoice{waiting: &w}, err
	}
	return basisChoice{}, err
}

func (v *pageRequest) afterDecision(c basisChoice) string {
	if c.reads {
		return v.CasePath()
	}
	return "/privasi"
}

func (v *pageRequest) showBasis(f *ui.Form) error {
	c, err := v.basisChoice()
	if err != nil {
		return err
	}
	if c.waiting == nil && f.Bad() {
		return domain.Conflict.Because("no withdrawn consent waits for a decision in this case")
	}
	if c.waiting == nil {
		return v.Redirect(v.afterDecision(c))
	}
	page := ui.PageProps{Title: v.T("withdrawal.title"), Form: f}
	if !c.reads {
		page.Lead, err = v.whose(v.CaseID(), c.waiting.Number)
	}
	return v.Present(err, page, basisBody(v, f, c))
}

func (v *pageRequest) decideBasis() error {
	f := v.Form()
	if err := v.Cases.DecideBasis(v.Ctx, v.By, v.CaseID(), ui.Read[caseload.BasisDecision](f)); err != nil {
		return v.ShowFaults(f, err, v.showBasis)
	}
	c, err := v.basisChoice()
	return v.Pressed(err, v.afterDecision(c), v.T("withdrawal.decided"))
}

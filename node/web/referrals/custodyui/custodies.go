// Package custodyui serves the page that shows a case's chain of custody, and the signed file that proves it.
package custodyui

import (
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

const verifyCommand = "serasi custody verify FILE --federation FINGERPRINT"

// Deps are what these pages need.
type Deps struct {
	Custody membership.Custodies
}

// Pages returns the sheet and the file of each case. They do not lie under the case's address, where
// every page says whose it is.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET /tanggung-jawab/{id}", func(v *pageRequest) error {
		sheet, err := v.Custody.Sheet(v.Ctx, v.By, domain.CaseID(v.Part("id")))
		if err != nil {
			return err
		}
		page := ui.PageProps{Title: v.T("custody.title"), Lead: answer(v.PageRequest, sheet), Print: true, About: sheet.Number}
		return v.Show(page, sheetBody(v.PageRequest, sheet))
	}, "getCustodySheet", domain.ReadCase, domain.FollowUp)
	r.Page("GET /tanggung-jawab/{id}/berkas", func(v *pageRequest) error {
		name, content, err := v.Custody.File(v.Ctx, v.By, domain.CaseID(v.Part("id")))
		if err != nil {
			return err
		}
		return v.SendFile(name, "application/octet-stream", content)
	}, "getCustodyFile", domain.ReadCase, domain.FollowUp)
	return r.Section()
}

// pageRequest is a request, with the service that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

func periodEnd(v *web.PageRequest, s membership.CustodySheet, p membership.CustodyPeriod) string {
	switch {
	case !p.Until.IsZero():
		return i18n.Time(v.Ctx, p.Until)
	case !s.Closed.IsZero():
		return v.T("custody.closed", "when", i18n.Time(v.Ctx, s.Closed))
	}
	return v.T("custody.still")
}

func signer(v *web.PageRequest, sig membership.CustodySignature) string {
	if sig.Balai == "" {
		return v.T("custody.officer")
	}
	return v.SpokenBalai(sig.Balai) // a line each, so that several handovers fit on the sheet
}

// proofFacts leave out the fingerprint of the federation, so that nobody takes it from the issuer.
func proofFacts(v *web.PageRequest, s membership.CustodySheet) []ui.Fact {
	return []ui.Fact{
		{Label: v.T("custody.issuer"), Value: v.BalaiName(s.Issuer)},
		{Label: v.T("custody.holds"), Value: i18n.Time(v.Ctx, s.Until)},
		{Label: v.T("custody.code"), Value: s.Code},
		{Label: v.T("custody.handle"), Value: i18n.InFours(s.Handle)},
	}
}

// answer says who has the case at the end.
func answer(v *web.PageRequest, s membership.CustodySheet) string {
	last, id := s.Periods[len(s.Periods)-1], "custody.lead"
	if !s.Closed.IsZero() {
		id = "custody.lead.closed"
	}
	return v.T(id, "number", s.Number, "balai", v.BalaiName(last.Balai))
}

// beginning is as much of a signature as people compare.
func beginning(signature string) string { return i18n.InFours(signature[:16]) }

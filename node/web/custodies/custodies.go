// Package custodies is the sheet that says who was responsible for a case, and the file that proves it.
package custodies

import (
	"strconv"

	"serasi/node/casework"
	"serasi/node/membership"
	"serasi/node/web"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// Pages returns the sheet and the file of each case. They do not lie under the case's address, where
// every page says whose it is.
func Pages(room membership.Custodies) (s web.Section) {
	s.Page("GET /tanggung-jawab/{id}", func(v web.Visit) error {
		sheet, err := room.Sheet(v.Ctx, v.By, casework.CaseID(v.Part("id")))
		if err != nil {
			return err
		}
		return v.Show(ui.PageProps{Title: v.T("custody.title"), Lead: v.T("custody.lead", "number", sheet.Number), Print: true}, sheetBody(v, sheet))
	}, "getCustodySheet", casework.ReadCase, casework.FollowUp)
	s.Page("GET /tanggung-jawab/{id}/berkas", func(v web.Visit) error {
		name, content, err := room.File(v.Ctx, v.By, casework.CaseID(v.Part("id")))
		if err != nil {
			return err
		}
		return v.SendFile(name, "application/octet-stream", content)
	}, "getCustodyFile", casework.ReadCase, casework.FollowUp)
	return s
}

func periodEnd(v web.Visit, s membership.CustodySheet, p membership.CustodyPeriod) string {
	switch {
	case !p.Until.IsZero():
		return words.Time(v.Ctx, p.Until)
	case !s.Closed.IsZero():
		return v.T("custody.closed", "when", words.Time(v.Ctx, s.Closed))
	}
	return v.T("custody.still")
}

func signer(v web.Visit, sig membership.CustodySignature) string {
	if sig.Balai == "" {
		return v.T("custody.officer")
	}
	return web.BalaiWords(sig.Balai)
}

func proofFacts(v web.Visit, s membership.CustodySheet) []ui.Fact {
	return []ui.Fact{
		{Label: v.T("custody.issuer"), Value: web.BalaiWords(s.Issuer)},
		{Label: v.T("custody.holds"), Value: words.Time(v.Ctx, s.Until)},
		{Label: v.T("custody.code"), Value: s.Code},
		{Label: v.T("custody.federation"), Value: s.Federation},
	}
}

func eventNumber(sig membership.CustodySignature) string { return strconv.FormatUint(sig.Event, 10) }

// beginning is as much of a signature as people compare.
func beginning(signature string) string { return words.InFours(signature[:16]) }

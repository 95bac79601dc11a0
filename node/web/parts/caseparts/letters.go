package caseparts

import (
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/referrals/programme"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// LetterAddressee is whom a list may name as the addressee.
func LetterAddressee(v *web.PageRequest, to string) string {
	if to == letter.NotTold {
		return v.T("letter.to.nottold")
	}
	return to
}

// LetterTag is how the state of a letter is shown.
func LetterTag(s letter.State) string {
	switch s {
	case letter.Signed, letter.Archived, letter.Delivered:
		return ui.Good
	case letter.Checking, letter.Initials, letter.Signing:
		return ui.Wait
	}
	return ui.Plain
}

// mayPropose reports whether the person of the case of this page can be proposed now.
func mayPropose(v *web.PageRequest) bool {
	f, err := v.CaseFileWithTasks()
	served := f.Case.State == domain.Open || f.Case.State == domain.OnOffer
	return err == nil && served && f.Can(domain.PrepareOffer) && f.Case.Died == ""
}

// wasProposed keeps a link from leading to an empty list. If that cannot be read, the list will say why.
func wasProposed(v *web.PageRequest, proposals *programme.Service, id domain.CaseID) bool {
	list, err := proposals.List(v.Ctx, v.By, programme.Query{Case: id, Limit: 1})
	return err != nil || len(list.Items) > 0
}

package web

import (
	"cmp"
	"slices"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// balaiNamer is the part of a PageRequest that names balai.
type balaiNamer struct {
	names        *directory.Names
	otherMembers func() []directory.Nameplate
}

// Nameplate is the name, place, time zone and phone number of a balai.
func (v balaiNamer) Nameplate(code domain.BalaiCode) directory.Nameplate {
	return v.names.Of(code)
}

// BalaiName is the full name of a balai.
func (v balaiNamer) BalaiName(code domain.BalaiCode) string { return v.Nameplate(code).Name }

// SpokenBalai is the name of a balai for use in a sentence.
func (v balaiNamer) SpokenBalai(code domain.BalaiCode) string { return v.Nameplate(code).Spoken() }

// BalaiTown calls a balai by its town, where there is little room.
func (v balaiNamer) BalaiTown(code domain.BalaiCode) string {
	plate := v.Nameplate(code)
	return cmp.Or(plate.Town, plate.Spoken())
}

// WithBalaiNames fits a text that the program wrote to the pages: it has names for the codes of balai, and the pages' terms.
func (v balaiNamer) WithBalaiNames(text string) string {
	return v.names.InText(i18n.InPageTerms(text))
}

// Say translates a sentence of a use case, and names the balai in it.
func (v *PageRequest) Say(english string) string { return v.forReader(v.Lang.Words(english)) }

// forReader fits a translated error or warning to the visitor. Only an IT admin reads of nodes and the ledger.
func (v *PageRequest) forReader(said string) string {
	if !slices.Contains(v.By.Roles, domain.AdminIT) {
		said = i18n.InStaffTerms(said)
	}
	return v.WithBalaiNames(said)
}

// MemberOptions are the other members, as the choices of a form.
func (v balaiNamer) MemberOptions() (options []ui.Option) {
	for _, member := range v.otherMembers() {
		options = append(options, ui.Option{Value: string(member.Code), Label: member.Name})
	}
	return options
}

package web

import (
	"strings"

	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// fillDemoBanner tells the demo's visitor, who has a tab for each role, which one this is.
func (v *PageRequest) fillDemoBanner(p *ui.PageProps) {
	if !p.Demo {
		return
	}
	plate := v.site.cfg.Names.Of(v.Balai)
	place := plate.Spoken()
	if plate.Town != "" {
		place = plate.Town + " (" + place + ")"
	}
	p.RoleAndPlace = i18n.Dotted(v.roleNames(p), place)
	if start := v.site.cfg.StartPage; start != "" {
		p.StartPage = start + "/?lang=" + string(v.Lang.Base()) + "#story"
	}
}

// roleNames is empty for a visitor who has not signed in.
func (v *PageRequest) roleNames(p *ui.PageProps) string {
	if isPartner := p.SignOut != ""; isPartner {
		return v.T("demo.partner")
	}
	var names []string
	for _, role := range v.By.Roles {
		names = append(names, v.Code("role", string(role)))
	}
	return strings.Join(names, ", ")
}

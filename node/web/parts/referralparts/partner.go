package referralparts

import (
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// AgentCookie is the name of the cookie that holds the session of a partner's agent.
func AgentCookie(v *web.PageRequest) string { return v.CookieName() + "-mitra" }

// WithAgentMenu gives a page the menu and the flash of the partner's agent whose session is token.
func WithAgentMenu(
	v *web.PageRequest, register *partnerintake.StaffService, p ui.PageProps, agent partnerintake.Agent, token string, waiting int,
) ui.PageProps {
	p.User, p.SignOut = agent.Name, "/meja/keluar"
	p.Nav = []ui.NavItem{{Href: "/meja", Label: v.T("agent.list"), Count: waiting}}
	if agent.May(partnerintake.MayCount) {
		p.Nav = append(p.Nav, ui.NavItem{Href: "/meja/tempat", Label: v.T("partner.places")})
	}
	p.Nav = append(p.Nav, ui.NavItem{Href: "/meja/akun", Label: v.T("account.password")})
	for i, item := range p.Nav {
		p.Nav[i].Current = item.Href == v.Request.URL.Path
	}
	p.Flash, _ = register.Desk().Sessions().Pop(v.Ctx, token, "flash") // the page is right without it
	return p
}

func ReplyOf(v *web.PageRequest, f *ui.Form) referral.Reply {
	return referral.Reply{Answer: f.Value("answer"), Text: f.Trim("text"), Signed: f.Trim("signed")}
}

// PartnerName is what a partner is called, or "" for a balai.
func PartnerName(v *web.PageRequest, partners *partner.Register, code domain.BalaiCode) string {
	if !partner.IsPartner(code) {
		return ""
	}
	p, _, err := partners.Partner(v.Ctx, v.By, code)
	v.WarnIf(err, "the name of a partner cannot be read")
	return p.Name
}

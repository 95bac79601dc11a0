package handoffui

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// stepsOfThePerson are the steps whose notice begins with the person. Whoever takes them has the case, and keeps it.
var stepsOfThePerson = []string{"berangkat", "serah-terima"}

// stepNotice says which step was taken, and with which balai.
func (v *pageRequest) stepNotice(h referral.Handoff, s stepLink) string {
	if slices.Contains(stepsOfThePerson, s.Slug) {
		v.namePersonOf(h)
	}
	other := h.From
	if h.Box == referral.Out {
		other = h.To
	}
	return v.T("handoff.done."+s.Slug, "balai", v.SpokenBalai(other))
}

// signedNotice says where something that the head has signed goes.
func (v *pageRequest) signedNotice(p referral.Draft) string {
	if p.What.Offer == nil {
		return v.T("prepared.done.sent.step", "balai", v.SpokenBalai(p.To))
	}
	if len(p.Sent) == 1 {
		if h, err := v.Handoffs.Get(v.Ctx, v.By, p.Sent[0]); err == nil { // the notice is true without the name, too
			v.namePersonOf(h)
		}
	}
	return v.T("prepared.done.sent", "balai", v.SpokenBalai(p.To))
}

// namePersonOf leaves out the person of a confidential case, whom the visitor may have no grant to read.
func (v *pageRequest) namePersonOf(h referral.Handoff) {
	if h.Case != "" && !h.Secret && v.May(domain.ReadCase) {
		v.NameInNotice(h.Case)
	}
}

package staffapi

import (
	"serasi/node/domain"
	"serasi/node/domain/referral"
)

func (a handoffCalls) groupRoutes() {
	r := a.chapter("handoffs")
	step := func(phase referral.Phase) handler {
		return withBody(func(c call, b referral.GroupStep) (referral.HandoffGroup, error) {
			return a.handoffs.ActOnGroup(c, c.by, c.id(), phase, b)
		})
	}
	r.get("/groups/{id}", "getGroup", domain.PrepareAnswer).does(
		"The handoffs of a collective referral; with the id of a transfer, those of the person's family", passID(a.handoffs.Group))
	r.post("/groups/{id}/answer", "answerGroup", domain.Answer, accepted).does(
		"Answer for several people, all or none; 202, a repeat changes nothing", step(referral.PhaseAnswer))
	r.post("/groups/{id}/plan", "planGroup", domain.PrepareOffer, accepted).does(
		"Announce the journey of several people with when, form.handedBy and text; 202", step(referral.PhasePlan))
	r.post("/groups/{id}/departure", "departGroup", domain.PrepareOffer, accepted).does(
		"Record that several people have set out, all or none; 202", step(referral.PhaseDeparture))
	r.post("/groups/{id}/arrival", "receiveGroup", domain.Arrive, accepted).does(
		"Record the handover of several people, all or none; 202, custody moves for each by itself", step(referral.PhaseArrival))
}

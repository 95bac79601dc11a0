package partnerintake_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

func (w *world) todo(a partnerintake.Agent, want int) {
	w.t.Helper()
	if got := must(w.Desk().Day(ctx, a, partnerintake.Query{})).Todo; len(got) != want {
		w.t.Errorf("%d referrals wait for the %s, want %d", len(got), a.Role, want)
	}
}

func (w *world) close(a partnerintake.Agent) partnerintake.PartnerAccount {
	return must(w.ChangeAccount(ctx, supervisor, a.ID(), partnerintake.PartnerAccountChange{Disabled: true}))
}

func TestAStaleDraftIsRefused(t *testing.T) {
	w := newWorld(t)
	desk, front := w.Desk(), w.agent(partnerintake.FrontOffice)
	id := must(desk.Draft(ctx, front, "", 0, partnerintake.ReferralText{Need: "kursi"}, false))
	seen := must(desk.Get(ctx, w.manager, id)).Version()
	must(desk.Draft(ctx, front, id, seen, partnerintake.ReferralText{Need: "kursi; sering kejang"}, false))
	w.is(domain.Conflict, errorOf(desk.Draft(ctx, w.manager, id, seen, partnerintake.ReferralText{Need: "kursi", Address: "Jebres"}, false)))
	if r := must(desk.Get(ctx, w.manager, id)); r.Need != "kursi; sering kejang" || r.Version() == seen {
		t.Errorf("the draft is %+v", r)
	}
}

func TestAnUrgentSignaturePassesToTheNextRole(t *testing.T) {
	w := newWorld(t)
	desk, volunteer, section := w.Desk(), w.agent(partnerintake.Facilitator), w.agent(partnerintake.SectionHead)
	toSigning := func(u domain.Urgency) partnerintake.ID {
		id := must(
			desk.Draft(ctx, volunteer, "", 0,
				partnerintake.ReferralText{Need: "obat", Urgency: u, Confidentiality: []domain.ConfidentialityGroup{"HIV"}}, true),
		)
		w.is(nil, desk.Advance(ctx, section, id, 1, ""))
		w.is(nil, desk.Advance(ctx, section, id, 2, ""))
		return id
	}
	urgent, plain := toSigning(domain.Within24h), toSigning(domain.NotUrgent)
	w.is(domain.NotFound, desk.Advance(ctx, section, urgent, 3, "1/PKS"))
	for _, a := range must(w.Accounts(ctx, supervisor, "M00001")) {
		if (a.Waiting == 2) != (a.Role == partnerintake.Manager) {
			t.Errorf("%d referrals wait for the %s alone", a.Waiting, a.Role)
		}
	}
	if left := w.close(w.manager).Waiting; left != 2 {
		t.Errorf("the manager leaves %d referrals", left)
	}
	w.todo(section, 1)
	w.todo(volunteer, 0)
	w.is(domain.NotFound, desk.Advance(ctx, section, plain, 3, "2/PKS"))
	w.is(nil, desk.Advance(ctx, section, urgent, 3, "1/PKS"))
	w.waitsFor(partnerintake.PartnerStranded, supervisor, head)
	w.todo(w.agent(partnerintake.Manager), 1)
	w.waitsFor(partnerintake.PartnerStranded)
}

func TestWhatIsReturnedToAClosedAccountWaitsForAnother(t *testing.T) {
	w := newWorld(t)
	desk, writer, other := w.Desk(), w.agent(partnerintake.Facilitator), w.agent(partnerintake.Facilitator)
	id := must(desk.Draft(ctx, writer, "", 0, partnerintake.ReferralText{Need: "obat", Urgency: domain.Within24h}, true))
	w.close(writer)
	w.is(nil, desk.Return(ctx, w.manager, id, 1, "alamatnya"))
	w.todo(w.manager, 1)
	w.close(w.manager)
	w.todo(other, 0)
	w.waitsFor(partnerintake.PartnerStranded, supervisor, head)
}

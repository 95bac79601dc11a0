package staffapi_test

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

func (d *fakeHandoffs) Group(_ context.Context, _ domain.Actor, id string) (referral.HandoffGroup, error) {
	h, err := d.find(domain.HandoffID(id))
	return referral.HandoffGroup{ID: id, Handoffs: []referral.Handoff{h}}, err
}

func (d *fakeHandoffs) ActOnGroup(
	ctx context.Context, by domain.Actor, id string, phase referral.Phase, in referral.GroupStep,
) (referral.HandoffGroup, error) {
	if err := domain.JoinFieldErrors(in.Check(phase)...); err != nil {
		return referral.HandoffGroup{}, err
	}
	return d.Group(ctx, by, id)
}

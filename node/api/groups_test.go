package api_test

import (
	"context"

	"serasi/node/casework"
	"serasi/node/casework/referral"
)

func (d *fakeHandoffs) Group(_ context.Context, _ casework.Actor, id string) (referral.HandoffGroup, error) {
	h, err := d.find(casework.HandoffID(id))
	return referral.HandoffGroup{ID: id, Handoffs: []referral.Handoff{h}}, err
}

func (d *fakeHandoffs) ActOnGroup(
	ctx context.Context, by casework.Actor, id string, phase referral.Phase, in referral.GroupStep,
) (referral.HandoffGroup, error) {
	if err := casework.Faulty(in.Check(phase)...); err != nil {
		return referral.HandoffGroup{}, err
	}
	return d.Group(ctx, by, id)
}

package staffapi_test

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

func (d *fakeHandoffs) Prepare(_ context.Context, by domain.Actor, in referral.NewDraft) (referral.Draft, error) {
	return d.keep(referral.Draft{ID: d.disk.newID(), By: by.User}, 0, in, referral.PreparedDraft)
}

func (d *fakeHandoffs) keep(p referral.Draft, version uint64, in referral.NewDraft, state string) (referral.Draft, error) {
	if err := domain.JoinFieldErrors(in.Check("SRK")...); err != nil {
		return p, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if p.Version != version {
		return p, domain.Stale(p, in)
	}
	d.acts++
	p.What, p.State, p.Version = in, state, p.Version+1
	if in.Ask && state == referral.PreparedDraft {
		p.State = referral.PreparedWaiting
	}
	if d.prepared == nil {
		d.prepared = map[string]referral.Draft{}
	}
	d.prepared[p.ID] = p
	return p, nil
}

func (d *fakeHandoffs) Prepared(_ context.Context, _ domain.Actor, id string) (referral.Draft, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	p, ok := d.prepared[id]
	if !ok {
		return p, domain.NotFound.Because("there is nothing prepared under this number")
	}
	return p, nil
}

func (d *fakeHandoffs) turn(by domain.Actor, id string, version uint64, state string) (referral.Draft, error) {
	p, err := d.Prepared(context.Background(), by, id)
	if err != nil {
		return p, err
	}
	return d.keep(p, version, p.What, state)
}

func (d *fakeHandoffs) ChangePrepared(
	ctx context.Context, by domain.Actor, id string, version uint64, in referral.NewDraft,
) (referral.Draft, error) {
	p, err := d.Prepared(ctx, by, id)
	if err != nil {
		return p, err
	}
	return d.keep(p, version, in, referral.PreparedDraft)
}

func (d *fakeHandoffs) Preparations(context.Context, domain.Actor) (list []referral.Draft, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, p := range d.prepared {
		list = append(list, p)
	}
	return list, nil
}

func (d *fakeHandoffs) SignPrepared(_ context.Context, by domain.Actor, id string, version uint64) (referral.Draft, error) {
	return d.turn(by, id, version, referral.PreparedSent)
}

func (d *fakeHandoffs) ReturnPrepared(_ context.Context, by domain.Actor, id string, version uint64, text string) (referral.Draft, error) {
	if err := domain.JoinFieldErrors(referral.Aside{Text: text}.Check()...); err != nil {
		return referral.Draft{}, err
	}
	return d.turn(by, id, version, referral.PreparedReturned)
}

func (d *fakeHandoffs) DropPrepared(_ context.Context, by domain.Actor, id string, version uint64) (referral.Draft, error) {
	return d.turn(by, id, version, referral.PreparedDropped)
}

func (d *fakeHandoffs) SendOn(_ context.Context, _ domain.Actor, id domain.HandoffID, in referral.NewOnward) (referral.Handoff, error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return referral.Handoff{}, err
	}
	h, err := d.find(id)
	h.Follows = id
	return h, err
}

func (d *fakeHandoffs) Assign(_ context.Context, _ domain.Actor, ids []domain.HandoffID, to domain.UserID) error {
	if to != "" && !domain.IsID(string(to)) {
		return domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "is not an id"})
	}
	_, err := d.find(ids[0])
	return err
}

func (d *fakeHandoffs) LayAside(_ context.Context, _ domain.Actor, id domain.HandoffID) (referral.Handoff, error) {
	return d.find(id)
}

func (d *fakeHandoffs) AddNote(_ context.Context, _ domain.Actor, id domain.HandoffID, in referral.NewHandoffNote) (referral.Handoff, error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return referral.Handoff{}, err
	}
	return d.find(id)
}

package webtest

import (
	"context"
	"encoding/json"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
	"serasi/node/web/referrals/handoffui"
)

func (d *FakeHandoffs) AddNote(
	_ context.Context, _ domain.Actor, _ domain.HandoffID, in referral.NewHandoffNote,
) (referral.Handoff, error) {
	d.H.Notes = append(d.H.Notes, referral.HandoffNote{NewHandoffNote: in, By: "SRK", At: Noon, Delivery: "unsupported"})
	d.H.Arrived = in.When
	return d.H, domain.JoinFieldErrors(in.Check()...)
}

const (
	HandoffID = "0123456789abcdef0123456789abcdef"
	GroupID   = "fedcba9876543210fedcba9876543210"
)

// FakeHandoffs is the handoffs of a test: one, which somebody may act on.
type FakeHandoffs struct {
	handoffui.Handoffs
	Store        domain.Store // if set, what is prepared needs a consent
	Now          func() time.Time
	H            referral.Handoff
	Acts         []string
	Said         referral.StepInput
	LastPrepared referral.NewDraft
	Offered      referral.NewOffer
	Refused      error
	Consented    domain.CaseID // the one case that may be offered on a consent
	Others       int           // of its group, whom the reader may not see
}

func (d *FakeHandoffs) Read(context.Context, domain.Actor, domain.HandoffID) (referral.Handoff, error) {
	return d.H, nil
}

func (d *FakeHandoffs) Get(context.Context, domain.Actor, domain.HandoffID) (referral.Handoff, error) {
	return d.H, nil
}

func (d *FakeHandoffs) List(_ context.Context, _ domain.Actor, q referral.HandoffQuery) (p domain.Page[referral.Handoff], err error) {
	if d.H.ID != "" && (q.Box == "" || q.Box == d.H.Box) && (q.Group == "" || q.Group == d.H.Group) {
		p.Items = []referral.Handoff{d.H}
	}
	if q.State == "ended" || q.Late || q.Staff != d.H.Staff && q.Staff != "" {
		p.Items = nil
	}
	if q.Within < 0 {
		return p, domain.JoinFieldErrors(domain.FieldError{Field: "within", Words: "must be 1 to 365 days"})
	}
	return p, nil
}

func (d *FakeHandoffs) Group(_ context.Context, _ domain.Actor, id string) (referral.HandoffGroup, error) {
	return referral.HandoffGroup{ID: id, Handoffs: []referral.Handoff{d.H}, Others: d.Others}, nil
}

func (d *FakeHandoffs) Preparations(context.Context, domain.Actor) ([]referral.Draft, error) {
	return []referral.Draft{{ID: HandoffID, State: referral.PreparedWaiting, To: "MGL", Name: "Budi", Changed: Noon}}, nil
}

func (d *FakeHandoffs) Prepared(context.Context, domain.Actor, string) (referral.Draft, error) {
	return referral.Draft{
		ID: HandoffID, Version: 3, State: referral.PreparedWaiting, To: "MGL", Name: "Budi", Changed: Noon, What: d.LastPrepared,
		Case: d.H.Case,
		Talk: []referral.Aside{{Name: "Kepala", At: Noon, Text: "lengkapi <b>surat</b>"}},
	}, nil
}

func (d *FakeHandoffs) ReturnPrepared(context.Context, domain.Actor, string, uint64, string) (referral.Draft, error) {
	return referral.Draft{ID: HandoffID, Case: d.H.Case, State: referral.PreparedReturned}, nil
}

func (d *FakeHandoffs) Prepare(_ context.Context, _ domain.Actor, in referral.NewDraft) (referral.Draft, error) {
	if in.Complete && d.Store != nil {
		err := d.Store.View(func(tx domain.Tx) error {
			_, err := disclosure.AuthorizeDisclosure(tx, in.Offer.Cases[0], disclosure.Balai(in.Offer.To, domain.ByConsent), d.Now())
			return err
		})
		if err != nil {
			return referral.Draft{}, err
		}
	}
	d.LastPrepared = in
	return referral.Draft{ID: HandoffID}, nil
}

func (d *FakeHandoffs) Act(
	_ context.Context, _ domain.Actor, _ domain.HandoffID, act string, in referral.StepInput,
) (referral.Handoff, error) {
	if d.Refused != nil {
		return d.H, d.Refused
	}
	if err := domain.JoinFieldErrors(in.Check(act, d.H)...); err != nil {
		return d.H, err
	}
	d.Acts, d.Said = append(d.Acts, act), in
	return d.H, nil
}

func (d *FakeHandoffs) Assign(_ context.Context, _ domain.Actor, ids []domain.HandoffID, to domain.UserID) error {
	d.Acts = append(d.Acts, "assign "+string(ids[0])+" to "+string(to))
	return nil
}

func (d *FakeHandoffs) Outbox(context.Context, domain.Actor, string, string, int) (p domain.Page[referral.Queued], err error) {
	p.Items = []referral.Queued{{ID: "0000000000000001", Handoff: HandoffID, Act: "offer", To: "MGL", State: "pending", Waits: "there is no answer from the ledger yet", Created: Noon}}
	return p, nil
}

func (d *FakeHandoffs) TryNow(context.Context, domain.Actor) error {
	d.Acts = append(d.Acts, "try now")
	return nil
}

// PutHandoff writes the rows by which the other features know of a handoff.
func (r *Services) PutHandoff(h referral.Handoff) {
	id := string(h.ID)
	r.Put(table.Correspondence, id, id, map[string]any{"summary": h.Summary})
	r.Put(table.Handoffs, domain.NodeOwner, id, struct {
		referral.Handoff
		Held string `json:"held"`
	}{h, id})
	if h.Case != "" {
		r.Put(table.CaseHandoffs, string(h.Case), id, map[string]any{"handoff": id, "at": h.Created})
	}
}

// HearOf keeps what gossip told of a balai: two of five places were free two days ago.
func (r *Services) HearOf(code domain.BalaiCode, name string) {
	body, err := json.Marshal(directory.Profile{
		Code:       code,
		Name:       name,
		Components: []string{"K7"},
		Places:     []directory.Places{{Name: "A", Total: 5, Free: 2}},
		PlacesAt:   Noon.Add(-48 * time.Hour),
	})
	r.OK(err)
	r.Put(table.Directory, domain.NodeOwner, string(code), directory.Entry{Owner: code, Version: 1, Body: body})
}

func WithHandoffs(d *FakeHandoffs) func(*Config) {
	return func(c *Config) {
		c.Handoffs = d
		c.Allowed = func(_ domain.Actor, act domain.Action) bool { return act != domain.Offer }
	}
}

func Offered() referral.Handoff {
	return referral.Handoff{
		ID: HandoffID, Kind: referral.Transfer, Box: referral.In, From: "MGL", To: "SRK", Stage: "offered", Deadline: Noon.Add(30 * time.Hour), Created: Noon,
		Group: GroupID, Actions: []string{"accept", "decline"}, Prepares: []string{"redirect"},
		Summary: &referral.Summary{Initials: "S. R.", Sex: "P", Reason: "kursi <roda>", Wanted: "fisioterapi"},
	}
}

func (d *FakeHandoffs) Offer(_ context.Context, _ domain.Actor, o referral.NewOffer) ([]referral.Handoff, error) {
	o = o.WithDefaults()
	d.Offered = o
	var faults []domain.FieldError
	for _, id := range o.Cases {
		if o.Ground(id).Basis == domain.ByConsent && id != d.Consented {
			faults = append(faults, domain.FieldError{Field: "grounds." + string(id) + ".basis", Words: "there is no consent to share this case with that balai; record it, or name another basis"})
		}
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return nil, err
	}
	return []referral.Handoff{{ID: HandoffID, Group: GroupID}}, nil
}

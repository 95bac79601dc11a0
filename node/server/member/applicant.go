package member

import (
	"context"
	"errors"
	"time"

	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// An Applicant is the new keys of a balai that has lost its node, before there is a store for them.
// ID.Admitted is set once the officers have approved.
type Applicant struct {
	ID    datadir.Identity `json:"id"`
	Filed bool             `json:"filed,omitempty"` // the inviter has confirmed the request
}

// NewApplicant draws keys for the balai of an invitation.
func NewApplicant(cfg datadir.Config, invitation string) (a Applicant, err error) {
	inv, err := ParseInvitation(invitation)
	if err != nil {
		return a, err
	}
	address := advertised(cfg)
	if inv.StandIn != nil { // nobody could pass another address on
		address = inv.StandIn.Addr
	}
	if a.ID, err = NewIdentity(ledger.NodeID(inv.Code), "", address, time.Time{}); err != nil {
		return a, err
	}
	a.ID.Federation, a.ID.Invitation = inv.Federation, invitation
	a.ID.Seal, err = handoff.PassingSealKey()
	return a, err
}

func (a Applicant) invitation() rpc.Invitation {
	inv, _ := rpc.ParseInvitation(a.ID.Invitation) // NewApplicant has read it
	return inv
}

// StandsIn reports whether the members must dial this machine, because it can dial none of them.
func (a Applicant) StandsIn() bool { return a.invitation().StandIn != nil }

// CheckBalai returns an error unless the applicant was invited as the balai of id.
func (a Applicant) CheckBalai(id datadir.Identity) error {
	if id.Code != a.ID.Code || id.Federation != a.ID.Federation {
		return notInvited(id.Code)
	}
	return nil
}

func (a Applicant) newcomer(c *Caller) (rpc.Newcomer, error) {
	self, err := a.ID.TLSKey()
	n := rpc.Newcomer{Self: self, Invitation: a.invitation(), Proxy: c.cfg.Proxy(), Network: c.cfg.Network()}
	if a.StandsIn() {
		n.StandIn = c.endpoint
	}
	return n, err
}

// Fingerprint is what the officers compare.
func (a Applicant) Fingerprint() (string, error) {
	entry, err := a.ID.Entry(a.ID.Seal)
	return fingerprint(entry), err
}

// File asks for admission. It can be repeated. A stand-in waits until the inviter and a majority have
// dialled it, and meanwhile tells progress who has; progress may be nil.
func (a *Applicant) File(ctx context.Context, c *Caller, progress func(StandInState)) (made SetupResult, err error) {
	entry, err := a.ID.Entry(a.ID.Seal)
	if err != nil {
		return made, err
	}
	if a.StandsIn() {
		made = SetupResult{Fingerprint: fingerprint(entry)}
		err = a.fileAsStandIn(ctx, c, entry, progress)
	} else {
		made, err = fileRequest(ctx, datadir.Unopened(c.cfg), &a.ID, a.invitation(), entry)
	}
	if errors.Is(err, domain.Forbidden) {
		return made, errors.Join(domain.Forbidden.Because(
			"this invitation has expired or was used by another machine: ask another balai to run serasi invite %s, and repeat the command with the new invitation",
			a.ID.Code), err)
	}
	a.Filed = a.Filed || err == nil
	return made, err
}

// StandInState says who has dialled the replacement of the only balai that can be dialled.
type StandInState struct {
	Address   string   // that the members dial
	Listen    string   // to which that address must lead on this machine
	Connected []string // codes of members
	Missing   []string
}

func (a Applicant) fileAsStandIn(ctx context.Context, c *Caller, entry ledger.MemberIdentity, progress func(StandInState)) error {
	newcomer, err := a.newcomer(c)
	if err != nil {
		return err
	}
	for told := -1; ; {
		state := c.standInState(newcomer.Invitation.StandIn)
		if progress != nil && len(state.Connected) != told {
			progress(state)
			told = len(state.Connected)
		}
		_, err := newcomer.Ask(ctx, joinEntry(newcomer.Invitation, entry))
		if !errors.Is(err, rpc.Unavailable) {
			return fromPeer(err)
		}
		if !loop.Pause(ctx, time.Second/2, nil) {
			return ctx.Err()
		}
	}
}

// AwaitApproval returns when the officers have admitted the keys, and lets c reach all members. An applicant
// that is admitted already only asks who the members are today, and does without an answer.
func (a *Applicant) AwaitApproval(ctx context.Context, c *Caller) error {
	newcomer, err := a.newcomer(c)
	if err != nil {
		return err
	}
	var reply rpc.JoinReply
	if a.ID.Admitted {
		reply, _ = newcomer.Progress(ctx)
	} else {
		l := local{cfg: c.cfg, log: datadir.Unopened(c.cfg).Log}
		reply = l.awaitOfficers(ctx, newcomer, c.Hindered)
	}
	if reply.State != rpc.JoinAdmitted {
		return ctx.Err()
	}
	a.ID.Admitted, a.ID.Introduced = true, storedPeers(reply.Peers)
	return c.introduce(a.ID.Introduced)
}

// ComeBack makes a restored folder a new incarnation under the new keys. If they are not admitted yet, the
// node waits for the officers when it runs.
func (a Applicant) ComeBack(ctx context.Context, f *datadir.Folder) (SetupResult, error) {
	id := f.ID
	if err := a.CheckBalai(id); err != nil {
		return SetupResult{}, err
	}
	id.Sign, id.TLS, id.TLSSince, id.Next = a.ID.Sign, a.ID.TLS, f.Clock().UTC(), nil
	id.Advertise, id.Given, id.Closed = a.ID.Advertise, "", a.ID.Closed
	id.Admitted, id.Invitation = a.ID.Admitted, a.ID.Invitation
	if id.Admitted {
		id.Invitation = ""
	}
	return reincarnate(ctx, f, id, a.ID.Introduced, "")
}

// ComeBack makes a restored folder a new incarnation under the keys that it has.
func ComeBack(ctx context.Context, f *datadir.Folder) (SetupResult, error) {
	return reincarnate(ctx, f, f.ID, nil, "")
}

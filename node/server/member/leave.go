package member

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// Membership describes this balai in the federation, and what keeps it from leaving.
func (m *Member) Membership(ctx context.Context, by domain.Actor) (membership.Membership, error) {
	c, err := m.authorize(ctx, by, domain.ManageNode)
	if err != nil {
		return membership.Membership{}, err
	}
	return c.membership()
}

func (rt *FederationRuntime) membership() (out membership.Membership, err error) {
	id, err := rt.folder.Identity()
	if err != nil {
		return out, err
	}
	out = membership.Membership{Code: id.Balai(), Advertise: id.Advertise}
	states, err := rt.deps.CountCases()
	if err != nil {
		return out, err
	}
	out.Files = countOpen(states)
	handoffs, err := rt.deps.Handoffs.Status()
	if err != nil {
		return out, err
	}
	out.Waiting = handoffs.Pending
	unfinished, err := rt.deps.Courier.Unfinished()
	if err != nil {
		return out, err
	}
	work, err := rt.deps.UnfinishedWork()
	if err != nil {
		return out, err
	}
	for _, kind := range work {
		unfinished = append(unfinished, string(kind))
	}
	unclosed, err := rt.deps.Handoffs.CountUnclosedCustodies()
	if err != nil {
		return out, err
	}
	after := rt.outlookOf(ledger.Leave, membership.Matter{Code: id.Balai()})
	err = rt.ledger.View(func(v ledger.View) error {
		state, _ := v.Realm()
		m, known := v.Member(id.Code)
		if !known {
			return domain.Unavailable.Because("this node has not caught up with its own admission yet")
		}
		out.Standing, out.Voter, out.Address = m.Standing.String(), m.Voter, m.Addr
		out.Cases, out.Handoffs = countHeld(v, id.Code)
		out.Keys = keysOf(v, m, id)
		needs := ledger.MinVersion(ledger.Leave, ledger.OfMember)
		if out.Cases > 0 && unclosed == 0 {
			needs = ledger.EndingsVersion
		}
		for _, why := range []struct {
			is   bool
			word string
		}{
			{unclosed > 0, "cases"},
			{out.Files > 0, "files"},
			{m.Successor != "" && states[domain.Closed] > 0, "archive"},
			{out.Handoffs > 0, "handoffs"},
			{out.Waiting > 0, "outbox"},
			{soleVoter(v, m) || after.leavesNoVoter(), "voter"},
			{state.Version < needs, "version"},
		} {
			if why.is {
				out.Stays = append(out.Stays, why.word)
			}
		}
		return nil
	})
	out.Stays = append(out.Stays, unfinished...)
	lacksMajority := after.stops() && !slices.Contains(out.Stays, "voter")
	if lacksMajority && out.Standing != ledger.Left.String() {
		out.Stays, out.Silent = append(out.Stays, "majority"), after.silentOf(after.next)
	}
	return out, err
}

// countOpen counts the cases that are neither closed nor handed over.
func countOpen(states map[domain.State]int) (open int) {
	for state, n := range states {
		if state != domain.Closed && state != domain.HandedOver {
			open += n
		}
	}
	return open
}

// keysOf lists the keys that are in force.
func keysOf(v ledger.View, m ledger.Member, id datadir.Identity) []membership.MemberKey {
	sign := membership.MemberKey{Use: "sign"}
	if key := m.SignKey(); key != nil {
		sign.Fingerprint = ledger.KeyIDOf(key).String()
	}
	if len(m.Sign) > 0 {
		if e, ok := v.Event(m.Sign[len(m.Sign)-1].From); ok {
			sign.Since = e.Time.Time()
		}
	}
	tls := membership.MemberKey{Use: "tls", Since: tlsSince(id)}
	if len(m.TLS) > 0 {
		tls.Fingerprint = ledger.KeyIDOf(m.TLS[0]).String()
	}
	if previous := previousTLSKey(m); previous != nil {
		tls.Before = ledger.KeyIDOf(previous).String()
	} else if inUse := certificateOf(id.Code, id.TLS); len(m.TLS) > 1 && bytes.Equal(m.TLS[1], inUse) {
		tls.Fingerprint = ledger.KeyIDOf(inUse).String() // its second certificate comes first for a moment
	}
	return []membership.MemberKey{sign, tls, {
		Use:         "seal",
		Fingerprint: m.SealKey().String(),
		Since:       m.SealSince.Time(),
	}}
}

// Leave ends the membership for good. The error is Conflict while this balai answers
// for something, and Invalid unless code is its own.
func (m *Member) Leave(ctx context.Context, by domain.Actor, code domain.BalaiCode) (membership.Membership, error) {
	var out membership.Membership
	if err := m.folder.Allow(ctx, by, domain.LeaveGroup); err != nil {
		return out, err
	}
	if ledger.NodeID(code) != m.id.Code {
		return out, domain.JoinFieldErrors(domain.FieldError{Field: "code", Words: "is not that of this node"})
	}
	c, err := m.connected()
	if err == nil {
		out, err = c.membership()
	}
	if err != nil {
		return out, err
	}
	if err := checkMayLeave(out); err != nil {
		return out, err
	}
	// The ledger takes this node's word that its cases are closed, so none may be reopened while the leave is under way.
	m.leaving.Add(1)
	defer m.leaving.Add(-1)
	if err := m.record(ctx, by, "leave"); err != nil {
		return out, err
	}
	welcoming := c.votersThatAcceptUs()
	err = c.announce(ctx, m.id.Code, ledger.Leave, &ledger.LeaveBody{})
	// The leader cuts off whoever has left, sometimes before its answer is on the line. Any voter may lead by then.
	cutOff := errors.Is(err, domain.Unavailable) && slices.ContainsFunc(welcoming, c.endpoint.RejectsOurKey)
	if err != nil && !cutOff {
		return out, err
	}
	m.saveDeparture(ctx, departure{At: m.clock().UTC()})
	out, err = c.membership()
	out.Standing, out.Voter = ledger.Left.String(), false // the ledger here may never hear it
	out.Stays, out.Silent = nil, nil
	return out, err
}

// departureRow is the row of Settings that holds a departure. The ledger here may lack the event, because the members
// stop speaking to a node as soon as it has left.
var departureRow = stored.Setting[departure]{ID: datadir.NotKeptRow + "left"}

type departure struct {
	Incarnation string    `json:"incarnation"` // a later one was admitted anew
	At          time.Time `json:"at"`          // zero if the balai was revoked

	Revoked bool `json:"revoked,omitempty"`
}

func (d departure) standing() ledger.MemberStatus {
	if d.Revoked {
		return ledger.Revoked
	}
	return ledger.Left
}

// recallDeparture reads whether this incarnation has left or was revoked.
func (m *Member) recallDeparture() error {
	var row departure
	if err := m.folder.Setting(departureRow, &row); err != nil {
		return err
	}
	if row.Incarnation == m.id.Raft.String() {
		m.departure.Store(&row)
	}
	return nil
}

func (m *Member) saveDeparture(ctx context.Context, row departure) {
	row.Incarnation = m.id.Raft.String()
	m.departure.Store(&row)
	if err := m.folder.SaveSetting(context.WithoutCancel(ctx), departureRow, row); err != nil {
		m.log.Warn("this node could not note that its balai is no member any more, and may report that it is refused", "err", err)
	}
}

// keepProvenDeparture stores that this balai has left or was revoked, once signed events prove it. What members
// have told lasts only some minutes, and no restart.
func (m *Member) keepProvenDeparture(c *FederationRuntime) {
	if m.departure.Load() != nil {
		return
	}
	switch c.provenStanding() {
	case ledger.Revoked:
		m.saveDeparture(c.done, departure{Revoked: true})
	case ledger.Left:
		m.saveDeparture(c.done, departure{At: timeOrZero(c.ledger.Status().Time)}) // no event came after the departure
	}
}

// provenStanding returns the standing of this incarnation. A readmitted node first reads how its earlier membership
// ended, which must not count.
func (rt *FederationRuntime) provenStanding() ledger.MemberStatus {
	var self ledger.Member
	rt.ledger.Present(func(v ledger.View) { self, _ = v.Member(rt.id.Code) })
	if self.Raft != rt.id.Raft {
		return ledger.Active
	}
	return self.Standing
}

// Left returns when this balai left the federation. It is zero if it has not.
func (m *Member) Left() time.Time {
	var row departure
	_ = m.folder.Setting(departureRow, &row) // an unreadable store has a check of its own
	if row.Incarnation == m.id.Raft.String() {
		return row.At
	}
	c := m.Connection()
	if c == nil {
		return time.Time{}
	}
	var self ledger.Member
	c.ledger.Present(func(v ledger.View) { self, _ = v.Member(m.id.Code) })
	if self.Standing != ledger.Left || self.Raft != m.id.Raft {
		return time.Time{}
	}
	// Without the row, as after an upgrade, the last event here is the nearest time: no event came after the departure.
	return timeOrZero(c.ledger.Status().Time)
}

// OwnStanding returns the standing of this balai as far as its node has proof of it, and Left also while it is leaving.
// It reads nothing from the store, so it may be called inside a transaction.
func (m *Member) OwnStanding() ledger.MemberStatus {
	if row := m.departure.Load(); row != nil {
		return row.standing()
	}
	if m.leaving.Load() > 0 {
		return ledger.Left
	}
	c := m.Connection()
	if c == nil {
		return ledger.Active
	}
	return c.provenStanding()
}

func checkMayLeave(out membership.Membership) error {
	switch {
	case slices.Contains(out.Stays, "cases"), out.Handoffs+out.Waiting+out.Files > 0: // nobody could take over what only this node has
		return domain.Conflict.Because("this balai still answers for cases or handoffs; hand them on first")
	case len(out.Stays) > 0 && out.Stays[0] == "archive":
		return domain.Conflict.Because("closed cases have not moved to the successor yet; see the page /penggabungan")
	case len(out.Stays) > 0 && out.Stays[0] == "voter":
		return errOnlyVoter
	case len(out.Stays) > 0 && out.Stays[0] == "majority":
		return voteNeeded(out.Silent)
	case slices.Contains(out.Stays, "version") && out.Cases > 0:
		return errNeedsEndings
	case len(out.Stays) > 0 && out.Stays[0] == "version":
		return refusal(ledger.NotInForce)
	case len(out.Stays) > 0 && slices.Contains(table.Works, table.Work(out.Stays[0])):
		return domain.Conflict.Because("work that only this server has is still open; serasi leave --dry-run lists it")
	case len(out.Stays) > 0:
		return domain.Conflict.Because("orders, requests, lists or messages with other balai are still open; end them first")
	}
	return nil
}

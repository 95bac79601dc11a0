package member

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"slices"
	"strings"

	"serasi/node/cluster/membership"
	"serasi/node/cluster/officer"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// A motion is a matter before the officers, with the signatures that it has and needs.
type motion struct {
	ledger.Motion
	matter   membership.Matter // with all terms filled in
	body     ledger.Body
	have     []ledger.Approval
	need     int
	standing ledger.MemberStatus
	newcomer *ledger.MemberIdentity
	effect   *membership.Effect

	needless  bool               // a switch to a version that the federation has had since its founding
	unchecked []domain.BalaiCode // members of which a switch does not know that they can follow
}

// Motion returns what an officer signs to decide a matter as it stands now.
func (m *Member) Motion(ctx context.Context, matter membership.Matter) (membership.Motion, error) {
	x, err := m.prepare(ctx, matter)
	if err != nil {
		return membership.Motion{}, err
	}
	out := membership.Motion{
		Act:      x.Act.String(),
		Code:     matter.Code,
		Content:  x.Content.String(),
		Hash:     x.Hash().String(),
		Bytes:    x.Bytes(),
		Have:     len(x.have),
		Need:     x.need,
		Terms:    x.matter.Terms,
		Effect:   x.effect,
		Standing: x.standing.String(),
	}
	if x.newcomer != nil {
		out.Content = fingerprint(*x.newcomer)
	}
	return out, nil
}

// Sign takes one officer's signature to the ledger, and carries the motion out once
// there are enough. The node only carries signatures; it has no vote in the matter.
func (m *Member) Sign(
	ctx context.Context, by domain.Actor, matter membership.Matter, s membership.Signature,
) (membership.Decision, error) {
	x, err := m.prepare(ctx, matter)
	if err != nil {
		return membership.Decision{}, err
	}
	a, err := approvalOf(s)
	if err != nil {
		return membership.Decision{}, err
	}
	if err := m.record(ctx, by, x.Act.String()); err != nil {
		return membership.Decision{}, err
	}
	if x.needless {
		return m.signNeedless(x, a)
	}
	res, err := m.Connection().propose(ctx, ledger.Command{
		Act:     ledger.Approve,
		Subject: x.Subject,
		Body:    &ledger.ApproveBody{Motion: x.Motion, Approval: a},
	})
	if err != nil {
		return membership.Decision{}, err
	}
	switch res.Refused {
	case ledger.NotRefused, ledger.NotNow: // not now: this officer has signed it before
	case ledger.TooFewOfficers:
		return membership.Decision{}, errNoOfficer
	default:
		return membership.Decision{}, refusal(res.Refused)
	}
	return m.carryOut(ctx, x, a)
}

var errNoOfficer = domain.JoinFieldErrors(domain.FieldError{
	Field: "signature",
	Words: "is not that of an officer of this federation on this motion",
})

// approvalOf reads a signature as REST carries it.
func approvalOf(s membership.Signature) (a ledger.Approval, err error) {
	if err := a.Officer.UnmarshalText([]byte(s.Officer)); err != nil {
		return a, domain.JoinFieldErrors(domain.FieldError{Field: "officer", Words: "is not the id of an officer's key"})
	}
	sig, err := hex.DecodeString(s.Signature)
	if err != nil || len(sig) != ed25519.SignatureSize {
		return a, domain.JoinFieldErrors(domain.FieldError{Field: "signature", Words: "is not a signature"})
	}
	copy(a.Sig[:], sig)
	return a, nil
}

var errSignatureNotSeen = domain.Unavailable.Because(
	"the federation has the signature, but this node's copy of the ledger is late: send the same signature again")

// carryOut proposes what officers have decided, if enough of them have. The ledger has just taken the signature signed.
func (m *Member) carryOut(ctx context.Context, was motion, signed ledger.Approval) (membership.Decision, error) {
	x, err := m.prepare(ctx, was.matter)
	if err != nil {
		if m.isOpen(was.Motion) {
			return membership.Decision{}, err
		}
		return m.decision(was, true) // another node has carried it out, so it cannot be prepared again
	}
	if x.Motion != was.Motion { // another node was quicker
		return m.decision(was, true)
	}
	// A copy that lacks this signature may lack others too. Its count would say that more are needed when none is,
	// and then nobody would carry the motion out.
	if !slices.ContainsFunc(x.have, func(a ledger.Approval) bool { return a.Officer == signed.Officer }) {
		return membership.Decision{}, errSignatureNotSeen
	}
	if len(x.have) < x.need {
		return m.decision(x, false)
	}
	ledger.Approved(x.body, x.have)
	res, err := m.Connection().propose(ctx, ledger.Command{Act: x.Act, Subject: x.Subject, Body: x.body})
	if err != nil {
		return membership.Decision{}, err
	}
	if res.Refused != ledger.NotRefused && res.Refused != ledger.MovedOn {
		return membership.Decision{}, refusal(res.Refused)
	}
	return m.decision(x, true)
}

// isOpen reports whether a motion still waits to be carried out. It does if the ledger cannot be read.
func (m *Member) isOpen(x ledger.Motion) bool {
	isOpen := true
	_ = m.view(func(_ *FederationRuntime, v ledger.View) error { // the caller has an error to report already
		isOpen = v.MotionFor(x.Act, x.Subject, x.Content) == x
		return nil
	})
	return isOpen
}

func (m *Member) decision(x motion, done bool) (membership.Decision, error) {
	code := x.matter.Code
	d := membership.Decision{
		Act:      x.Act.String(),
		Code:     code,
		Have:     len(x.have),
		Need:     x.need,
		Done:     done,
		Standing: x.standing.String(),

		Needless:  x.needless,
		Unchecked: x.unchecked,
	}
	err := m.view(func(_ *FederationRuntime, v ledger.View) error {
		if member, ok := v.Member(ledger.NodeID(code)); ok {
			d.Standing = member.Standing.String()
		}
		return nil
	})
	return d, err
}

// officerActs are what officers decide.
var officerActs = []string{"activate", "suspend", "revoke", "succeed", "seat", "council", "switch", "reassign", membership.SetBack, "void"}

// prepare turns a matter into a motion. It refuses one that the ledger could not
// carry out, so that nobody asks the officers in vain.
func (m *Member) prepare(ctx context.Context, matter membership.Matter) (out motion, err error) {
	c, err := m.connected()
	if err != nil {
		return motion{}, err
	}
	act, known := ledger.ParseAct(matter.Act)
	if !known {
		return motion{}, domain.JoinFieldErrors(domain.FieldError{
			Field: "act",
			Words: "must be one of: " + strings.Join(officerActs, ", "),
		})
	}
	out.matter = matter
	heard, after := c.reachable(), c.outlookOf(act, matter)
	err = c.checkMembers(func(v ledger.View) error {
		state, _ := v.Realm()
		out.need = int(state.K)
		var subject ledger.Subject
		switch act {
		case ledger.Activate, ledger.Suspend, ledger.Revoke:
			subject = ledger.MemberSubject(ledger.NodeID(matter.Code))
			if err := out.aboutMember(v, act); err != nil {
				return err
			}
			out.matter.Terms = nil
		case ledger.SetBack:
			subject, out.body, out.matter = ledger.FederationSubject(), &ledger.SetBackBody{}, membership.Matter{Act: matter.Act}
			if err := maySetBack(v, state, c.votersTime()); err != nil {
				return err
			}
		default:
			var err error
			if subject, err = out.withTerms(v, state, act, heard, ledger.At(c.votersTime())); err != nil {
				return err
			}
		}
		out.Motion = v.MotionFor(act, subject, ledger.ContentOf(out.body))
		out.have = v.Approvals(out.Motion)
		out.effect = effectOf(v, act, out.matter, after)
		out.effect.Needless = out.needless
		if act == ledger.Succeed {
			return after.checkMayGo()
		}
		return nil
	})
	if err == nil && act == ledger.Reassign {
		return out, c.checkOwnerIsUnseen(out.Subject, *out.matter.Terms)
	}
	if err != nil || act != ledger.Switch || out.needless {
		return out, err
	}
	out.unchecked, err = c.checkPrograms(ctx, *out.matter.Terms) // outside the view, because it waits for the network
	out.effect.Unchecked = out.unchecked
	return out, err
}

// aboutMember checks an act that names only a member.
func (x *motion) aboutMember(v ledger.View, act ledger.Act) error {
	member, known := v.Member(ledger.NodeID(x.matter.Code))
	if !known {
		return domain.NotFound.Because("there is no balai %s in the federation", x.matter.Code)
	}
	x.standing = member.Standing
	switch {
	case act == ledger.Activate && member.Pending == nil:
		return domain.Conflict.Because("%s has not asked to join", x.matter.Code)
	case act == ledger.Activate:
		x.newcomer = member.Pending
		x.body = &ledger.ActivateBody{Entry: *member.Pending}
		return nil
	case member.Docket.IsZero() || member.Standing.Out():
		return domain.Conflict.Because("%s is %s", x.matter.Code, member.Standing)
	case act == ledger.Revoke && soleVoter(v, member):
		return domain.Conflict.Because("this balai is the only voter: the ledger would end with it; name other voters first, " +
			"with serasi voters. If its server is lost or stolen, run serasi restore at another balai, and revoke it then")
	case act == ledger.Suspend:
		x.need = min(2, x.need)
	}
	x.body = &ledger.VerdictBody{}
	return nil
}

func soleVoter(v ledger.View, m ledger.Member) bool { return m.Voter && len(votersOf(v)) == 1 }

// withTerms checks an act that has terms. A motion about the council may leave out
// the terms that stay as they are.
func (x *motion) withTerms(
	v ledger.View, state ledger.FederationState, act ledger.Act, heard map[ledger.NodeID]bool, now ledger.Time,
) (s ledger.Subject, err error) {
	if x.matter.Terms == nil {
		return s, domain.JoinFieldErrors(domain.FieldError{Field: "terms", Words: "are missing"})
	}
	t := *x.matter.Terms
	if act == ledger.Council {
		fillCouncil(&t, state)
	}
	if act == ledger.Void {
		if err := fillVoid(&t, v, x.matter.Code); err != nil {
			return s, err
		}
	}
	if s, x.body, err = officer.BodyOf(act, x.matter.Code, t); err != nil {
		return s, err
	}
	x.matter.Terms = &t
	switch act {
	case ledger.Seat:
		return s, seatable(v, t.Voters, heard)
	case ledger.Succeed:
		return s, succeedable(v, ledger.NodeID(x.matter.Code), ledger.NodeID(t.Successor))
	case ledger.Switch:
		x.needless = isNeedless(v, t.Version)
		if x.needless {
			return s, nil
		}
		return s, switchable(state, t.Version)
	case ledger.Reassign:
		return s, reassignable(v, state, s, ledger.NodeID(t.To), now)
	}
	return s, nil
}

func fillCouncil(t *membership.MotionTerms, state ledger.FederationState) {
	if len(t.Officers) == 0 {
		for _, o := range state.Officers {
			t.Officers = append(t.Officers, hex.EncodeToString(o))
		}
	}
	t.K = cmp.Or(t.K, int(state.K))
	t.Seats = cmp.Or(t.Seats, int(state.Seats))
	t.Daily = state.Daily
}

// seatable refuses voters that cannot decide anything: with them the ledger
// would stand still, and only a recovery would get it going again.
func seatable(v ledger.View, voters []domain.BalaiCode, heard map[ledger.NodeID]bool) error {
	there := 0
	for _, code := range voters {
		m, known := v.Member(ledger.NodeID(code))
		if !known || m.Standing != ledger.Active {
			return domain.JoinFieldErrors(domain.FieldError{Field: "voters", Words: "names a balai that is no active member"})
		}
		if heard[m.Code] {
			there++
		}
	}
	if 2*there <= len(voters) {
		return domain.Conflict.Because("of these %d voters only %d are heard now: the ledger would stand still", len(voters), there)
	}
	return nil
}

func succeedable(v ledger.View, code, heir ledger.NodeID) error {
	m, known := v.Member(code)
	switch {
	case !known || m.Standing != ledger.Active:
		return domain.Conflict.Because("%s is no active member", code)
	case soleVoter(v, m):
		return errOnlyVoter
	}
	if m, known := v.Member(heir); !known || m.Standing != ledger.Active {
		return domain.JoinFieldErrors(domain.FieldError{Field: "successor", Words: "is no active member"})
	}
	return nil
}

func switchable(state ledger.FederationState, version int) error {
	switch {
	case version <= int(state.Version):
		return domain.Conflict.Because("version %d is in force already; it never goes back", state.Version)
	case version > int(ledger.Version):
		return domain.Conflict.Because("this program knows versions up to %d: upgrade it first", ledger.Version)
	}
	return nil
}

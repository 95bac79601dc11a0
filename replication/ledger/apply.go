package ledger

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"slices"
)

// ErrNewer means that the federation uses a ledger version that this program does not know. The node must stop applying
// entries until it is upgraded, because with older rules its ledger would differ from the others'.
var ErrNewer = errors.New("ledger: a newer version is in force, upgrade this node")

// Verify checks an Ed25519 signature. It is a parameter so that a node can
// remember what it has checked before; it must be a pure function of its
// arguments. Nil means ed25519.Verify.
type Verify func(pub ed25519.PublicKey, msg, sig []byte) bool

// A State is a ledger that can be changed. It keeps its rows in a key-value transaction.
type State struct {
	View
	kv     KV
	verify Verify
}

// New returns the ledger that is stored in kv. The result may be used only as long as kv is valid.
func New(kv KV, verify Verify) *State {
	if verify == nil {
		verify = ed25519.Verify
	}
	return &State{View: On(kv), kv: kv, verify: verify}
}

// A Result is the ledger's answer to one command: an event, or a refusal.
type Result struct {
	Event   uint64 // Event is the number of the event that the command made, or zero if the command was refused.
	Time    Time
	Outcome Outcome
	Refused Reason
}

// Encode returns the bytes in which the leader sends the result back to the node that proposed the command.
func (r Result) Encode() []byte {
	var e encoder
	e.u64(r.Event)
	e.time(r.Time)
	r.Outcome.encodeTo(&e)
	e.u8(uint8(r.Refused))
	return e.b
}

// DecodeResult reads what Encode wrote.
func DecodeResult(b []byte) (r Result, err error) {
	d := decoder{b: b}
	r.Event, r.Time = d.u64(), d.time()
	r.Outcome.decodeFrom(&d)
	r.Refused = Reason(d.u8())
	return r, d.end()
}

// Apply applies one entry of Raft's log. The result depends only on the stored state and the entry, so every node gets
// the same, and no entry makes it panic. A refused command is a result and not an error, and has no effect of its own.
// The only error is ErrNewer, which asks for an upgrade of this program, and after which nothing has changed.
func (s *State) Apply(entry []byte) (Result, error) {
	if state, founded := s.Realm(); founded && state.Version > Version {
		return Result{}, ErrNewer
	}
	e, err := DecodeEntry(entry)
	if err != nil {
		return Result{Refused: Malformed}, nil
	}
	// Deadlines that have passed by the entry's time take effect before its command. So an acceptance that comes too
	// late finds the transfer expired.
	_, _, lastEventTime := s.Head()
	for s.deriveNext(max(lastEventTime, e.Stamp)) {
	}
	return s.applyProposal(e.Stamp, e.Proposal), nil
}

// An execution holds one command while the ledger applies it, with all that is needed to check it.
type execution struct {
	*State
	stamp   Time   // stamp is the time that the leader gave the log entry.
	now     Time   // now is stamp, or the time of the last event if that is later, because a slow clock must not turn time back.
	n       uint64 // n is the sequence number that the command's event gets in the ledger if the command is accepted.
	cmd     Command
	signed  Signed
	hash    Hash // hash identifies the signed command. The next command that changes the same record must name it.
	payload []byte
	replay  bool           // replay says that the command is applied again from recorded history, and so lacks its encrypted message.
	checked *vettedCommand // checked is the result of verifying this command before Raft stored it, or nil.
	realm   FederationState
	actor   Member
}

// A rule checks one type of command and, if the command is legal, changes the ledger's rows. It must finish all
// its checks before its first change, because nothing is rolled back after a refusal.
type rule func(*execution) (Outcome, Reason)

func ruleFor(a Act) rule {
	switch a {
	case Invite:
		return (*execution).invite
	case Request:
		return (*execution).request
	case Approve:
		return (*execution).approve
	case Activate:
		return (*execution).activate
	case Rotate:
		return (*execution).rotate
	case Suspend, Revoke:
		return (*execution).verdict
	case Relocate:
		return (*execution).relocate
	case Succeed:
		return (*execution).succeed
	case Renew:
		return (*execution).renew
	case Anchor:
		return (*execution).anchor
	case Seat:
		return (*execution).seat
	case Council:
		return (*execution).council
	case Switch:
		return (*execution).switchVersion
	case Tick:
		return (*execution).tick
	case Reassign:
		return (*execution).reassign
	case Recover:
		return (*execution).recover
	case Leave:
		return (*execution).leave
	case SetBack:
		return (*execution).setBack
	case Void:
		return (*execution).void
	case Offer:
		return (*execution).offer
	case Deliver, Read:
		return (*execution).receipt
	default:
		return (*execution).step
	}
}

// applyProposal decodes and executes the command of a log entry. If the same bytes were already decoded and
// verified before Raft stored them, that work is not repeated.
func (s *State) applyProposal(stamp Time, p Proposal) Result {
	maxVersion := s.readableVersion()
	if vetted := s.vetted.take(p, maxVersion); vetted != nil {
		return s.newExecution(stamp, vetted.cmd, p, vetted).run()
	}
	cmd, err := decodeCommand(p.Bytes, maxVersion)
	if err != nil {
		return Result{Refused: Malformed}
	}
	return s.newExecution(stamp, cmd, p, nil).run()
}

// replayCommand executes a command from the ledger's recorded history again, for example from a snapshot. It makes
// the same checks as for a new command, except that the command's encrypted message may be missing.
func (s *State) replayCommand(stamp Time, cmd Command, signed Signed) Result {
	x := s.newExecution(stamp, cmd, Proposal{Signed: signed}, nil)
	x.replay = true
	return x.run()
}

func (s *State) newExecution(stamp Time, cmd Command, p Proposal, checked *vettedCommand) *execution {
	lastEvent, _, lastEventTime := s.Head()
	return &execution{
		State:   s,
		stamp:   stamp,
		now:     max(lastEventTime, stamp),
		n:       lastEvent + 1,
		cmd:     cmd,
		signed:  p.Signed,
		hash:    p.Hash(),
		payload: p.Payload,
		checked: checked,
	}
}

// run checks a command's federation, version, id and signature, and then applies the rule for its type. The order
// of all checks is part of the ledger's rules, because every node must refuse a command for the same reason.
func (x *execution) run() Result {
	var founded bool
	x.realm, founded = x.Realm()
	if !founded {
		return x.runBeforeFounding()
	}
	if x.cmd.Federation != x.realm.ID {
		return Result{Refused: WrongFederation}
	}
	if x.cmd.Version > x.realm.Version {
		return Result{Refused: NotInForce}
	}
	// A repeated command is recognised before its key is checked, so it gets its first result even if the key has been
	// replaced since.
	if result, isRepeated := x.earlierResult(); isRepeated {
		return result
	}
	if x.cmd.Act == Genesis {
		return Result{Refused: NotNow}
	}
	if why := x.authenticate(); why != NotRefused {
		return Result{Refused: why}
	}
	return x.applyRule(ruleFor(x.cmd.Act))
}

// runBeforeFounding executes a command on an empty ledger, which accepts only the Genesis that founds the federation.
func (x *execution) runBeforeFounding() Result {
	if x.cmd.Act != Genesis || x.cmd.Version > Version {
		return Result{Refused: NoFederation}
	}
	return x.applyRule((*execution).found)
}

// doneRow returns the key of the row that records the command as applied. The key includes the sending balai, so
// that one balai cannot block another's command by using its id first.
func (x *execution) doneRow() []byte { return row(rowDone, []byte(x.cmd.Actor), x.cmd.ID[:]) }

// earlierResult returns the first result of a command that was already applied. A sender that crashed or lost the answer
// can therefore send the same bytes again, and the command still takes effect only once.
func (x *execution) earlierResult() (result Result, isRepeated bool) {
	eventNumber := x.kv.Get(x.doneRow())
	if len(eventNumber) != 8 {
		return Result{}, false
	}
	e, ok := x.Event(binary.BigEndian.Uint64(eventNumber))
	if !ok || !bytes.Equal(e.Signed.Bytes, x.signed.Bytes) {
		return Result{Refused: IDTaken}, true
	}
	return Result{Event: e.N, Time: e.Time, Outcome: e.Outcome}, true
}

// authenticate checks that the command is signed with the current key of the balai that it names as its sender,
// and that this balai is not barred from sending commands. It stores that balai's record in x.actor.
func (x *execution) authenticate() Reason {
	keyOwner := x.kv.Get(row(rowKey, x.cmd.Key[:]))
	if keyOwner == nil {
		return UnknownKey
	}
	if NodeID(keyOwner) != x.cmd.Actor {
		return BadSignature
	}
	x.actor, _ = x.Member(x.cmd.Actor)
	i := slices.IndexFunc(x.actor.Sign, func(k KeySpan) bool { return KeyIDOf(k.Key) == x.cmd.Key })
	if i < 0 {
		// The key belonged to this balai, but was replaced so long ago that the balai's record no longer lists it.
		return KeyRetired
	}
	key := x.actor.Sign[i]
	hasValidSignature := x.checked.isSignedBy(key.Key) || x.verify(key.Key, signedBytes(x.signed.Bytes), x.signed.Sig[:])
	switch {
	case !hasValidSignature:
		return BadSignature
	case key.Until != 0:
		return KeyRetired
	case x.actor.Standing == Suspended:
		return ActorSuspended
	case !x.actor.Standing.MayAct():
		return KeyRetired
	}
	return NotRefused
}

// applyRule checks that a command is not out of date, has the right encrypted message and is within the sender's rate limit, and
// then calls apply. If that accepts the command, applyRule appends an event to the ledger and records the command as applied.
func (x *execution) applyRule(apply rule) Result {
	if x.cmd.Act != Genesis && !x.matchesHead() {
		return Result{Refused: MovedOn}
	}
	if why := x.checkPayload(); why != NotRefused {
		return Result{Refused: why}
	}
	if !x.affords() {
		return Result{Refused: OverBudget}
	}
	out, why := apply(x)
	if why != NotRefused {
		return Result{Refused: why}
	}
	out.Subject = x.cmd.Subject
	e := Event{
		N:       x.n,
		Time:    x.now,
		Act:     x.cmd.Act,
		Actor:   x.cmd.Actor,
		Subject: x.cmd.Subject,
		Signed:  x.signed,
		Outcome: out,
	}
	x.write(e)
	x.kv.Put(x.doneRow(), be(e.N))
	x.chargeActor()
	return Result{Event: e.N, Time: e.Time, Outcome: out}
}

// matchesHead reports whether the sender has seen the latest change of the record that its command changes. This is a compare-and-set:
// of two commands made on the same state, such as the acceptance and the withdrawal of a transfer, only the first takes effect.
func (x *execution) matchesHead() bool {
	// A balai may withdraw a transfer without knowing whether its offer has reached the ledger. If it has not, there
	// is no earlier command to compare with, so the withdrawal passes this check.
	if x.cmd.Act == Withdraw {
		if _, known := x.Handoff(x.cmd.Subject.ID()); !known {
			return true
		}
	}
	return x.cmd.Prev == x.HeadFor(x.cmd.Act, x.cmd.Subject)
}

// checkPayload checks that an encrypted message is attached only to a type of command that allows one, and matches the signed hash.
func (x *execution) checkPayload() Reason {
	if x.cmd.Payload.IsZero() {
		if len(x.payload) > 0 || x.cmd.Act == Offer {
			return WrongPayload
		}
		return NotRefused
	}
	isReceipt := x.cmd.Act == Deliver || x.cmd.Act == Read
	if x.cmd.Subject.Kind != OfHandoff || isReceipt {
		return WrongPayload
	}
	if len(x.payload) == 0 && x.replay {
		return NotRefused
	}
	if len(x.payload) == 0 || len(x.payload) > MaxPayload {
		return WrongPayload
	}
	// If the command was verified before Raft stored it, its payload was compared with the signed hash then, so that is not repeated.
	if x.checked == nil && sha256.Sum256(x.payload) != x.cmd.Payload {
		return WrongPayload
	}
	return NotRefused
}

// write appends an event to the ledger's hash chain, and makes it the last event.
func (s *State) write(e Event) {
	_, before, _ := s.Head()
	b := e.encode()
	h := chain(before, b)
	s.kv.Put(row(rowEvent, be(e.N)), append(h[:], b...))
	s.kv.Put(headRow, slices.Concat(be(e.N), h[:], be(uint64(e.Time))))
}

// readableVersion returns the highest version of the command format that the federation uses and this program also knows.
func (v View) readableVersion() uint16 {
	if r, founded := v.Realm(); founded {
		return min(Version, r.Version)
	}
	return Version
}

// Vet checks an entry before Raft stores it: the entry must decode, its payload must match the signed digest, and its
// signature must be valid. If the ledger does not list the signing key, known is false and the error is nil, because only
// Apply can decide then. A key that was replaced still counts as known, so that an entry that the leader stored before the
// replacement can still be copied to the followers.
func (v View) Vet(entry []byte, verify Verify) (known bool, err error) {
	e, err := DecodeEntry(entry)
	if err != nil {
		return false, err
	}
	maxVersion := v.readableVersion()
	cmd, err := decodeCommand(e.Bytes, maxVersion)
	if err != nil {
		return false, err
	}
	hasPayload := len(e.Payload) > 0
	namesPayload := !cmd.Payload.IsZero()
	if hasPayload != namesPayload {
		return false, ErrMalformed
	}
	if hasPayload && sha256.Sum256(e.Payload) != cmd.Payload {
		return false, ErrMalformed
	}

	keyOwner := v.r.Get(row(rowKey, cmd.Key[:]))
	if keyOwner == nil {
		return false, nil
	}
	m, _ := v.Member(NodeID(keyOwner))
	if m.Code != cmd.Actor {
		return false, errNotSignedByActor
	}
	isListed := false
	for _, k := range m.Sign {
		if KeyIDOf(k.Key) != cmd.Key {
			continue
		}
		isListed = true
		if verify(k.Key, signedBytes(e.Bytes), e.Sig[:]) {
			v.vetted.keep(&vettedCommand{e.Proposal, maxVersion, cmd, k.Key})
			return true, nil
		}
	}
	if !isListed {
		// The key was replaced so long ago that the member's record no longer lists it. Apply will refuse the command.
		return false, nil
	}
	return false, errNotSignedByActor
}

var errNotSignedByActor = errors.New("ledger: signature is not the actor's")

package ledger

import "time"

// Lease is how long the balai that is responsible for a case must have been silent before the federation's officers may
// give the case to another balai. 14 days after its own last command, a node lets staff only add to its cases and not
// edit them, so two balai never edit one case. The fifteenth day allows for wrong clocks.
const Lease = 15 * 24 * time.Hour

// KeepLastMessage is how long the ledger keeps the last encrypted message of an ended transfer or referral if nobody reads it.
const KeepLastMessage = 90 * 24 * time.Hour

// MaxMessages is how many encrypted messages one open transfer or referral may hold, so that two balai cannot fill
// the disks of all nodes. Steps without a message are still possible at this limit.
const MaxMessages = 32

// MaxExpected is how far ahead the date may be on which a balai expects to have room for a person on its waiting list.
const MaxExpected = 366 * 24 * time.Hour

func (s *State) putHandoff(h Handoff) { s.kv.Put(row(rowHandoff, h.ID[:]), h.encode()) }
func (s *State) putCustody(c Custody) { s.kv.Put(row(rowCustody, c.Case[:]), c.encode()) }

// offer applies the command by which one balai proposes a transfer or a referral to another. For a transfer, it
// also records that the case has an open transfer, so that the case cannot be offered to a second balai meanwhile.
func (x *execution) offer() (Outcome, Reason) {
	b := x.cmd.Body.(*OfferBody)
	if x.cmd.Subject.Kind != OfHandoff || !b.hasValidTerms(x.cmd.Actor) {
		return Outcome{}, BadTerms
	}
	if _, known := x.Handoff(x.cmd.Subject.ID()); known {
		// An offer is only ever the first step of a transfer or referral, so it must not overwrite one that has the same id.
		return Outcome{}, NotNow
	}
	custody, why := x.custodyFor(b)
	if why != NotRefused {
		return Outcome{}, why
	}
	destination, ok := x.Member(b.To)
	if !ok || destination.Standing != Active {
		return Outcome{}, PeerNotActive
	}
	if x.decoded.sealKeyOf(destination) != b.SealKey {
		return Outcome{}, OldSealKey
	}

	h := Handoff{
		ID: x.cmd.Subject.ID(), Kind: b.Kind, From: x.cmd.Actor, To: b.To, Case: b.Case, Group: b.Group, Stage: Offered,
		Head: x.hash, Content: b.Content, SizeBucket: b.SizeBucket, SealKey: b.SealKey, Residential: b.Residential,
		AnswerIn: b.AnswerIn, ArriveIn: b.ArriveIn, Offered: x.now, Deadline: x.now.Add(seconds(b.AnswerIn)), Last: x.n,
	}
	if h.Kind == Transfer {
		custody.Open, custody.Head = h.ID, x.hash
		x.putCustody(custody)
		h.Epoch = custody.Epoch
	}
	x.keepPayload(h.ID)
	x.due(h.Deadline, OfHandoff, h.ID[:])
	x.putHandoff(h)
	return Outcome{Stage: h.Stage, Epoch: custody.Epoch, Owner: custody.Owner, Head: h.Head}, NotRefused
}

func seconds(n uint32) time.Duration { return time.Duration(n) * time.Second }

// hasValidTerms checks the fields of a proposed transfer or referral, as far as that is possible without reading the ledger.
func (b *OfferBody) hasValidTerms(actor NodeID) bool {
	isValidPeriod := func(n uint32) bool { return seconds(n) >= MinAnswerIn && seconds(n) <= MaxAnswerIn }
	if b.To == "" || b.To == actor {
		return false
	}
	if !isValidPeriod(b.AnswerIn) {
		return false
	}
	switch b.Kind {
	case Transfer:
		namesCaseAndFile := !b.Case.IsZero() && !b.Content.IsZero()
		return namesCaseAndFile && isValidPeriod(b.ArriveIn)
	case Referral:
		// A referral only asks another balai for a service. The case and the person stay, so it must name no case and expect no arrival.
		namesCustody := !b.Case.IsZero() || !b.CaseHead.IsZero()
		expectsArrival := b.ArriveIn != 0 || b.Residential
		return !namesCustody && !expectsArrival
	default:
		return false
	}
}

// custodyFor returns the ledger's record of which balai is responsible for a case, if the sender may transfer that case
// now. The ledger first hears of a case when it is first offered for transfer, and takes the offering balai as responsible.
func (x *execution) custodyFor(b *OfferBody) (Custody, Reason) {
	if b.Kind == Referral {
		return Custody{}, NotRefused
	}
	c, known := x.Custody(b.Case)
	switch {
	case !known && b.CaseHead.IsZero():
		return Custody{Case: b.Case, Owner: x.cmd.Actor, Epoch: 1, Since: x.now}, NotRefused
	case !known || c.Head != b.CaseHead:
		return Custody{}, CaseMoved
	case c.Owner != x.cmd.Actor:
		return Custody{}, NotCustodian
	case !c.Open.IsZero():
		return Custody{}, CaseMoved
	}
	return c, NotRefused
}

// step applies a later command of a transfer or referral, such as its acceptance. The table in moves.go says which ones are legal.
func (x *execution) step() (Outcome, Reason) {
	b, isStep := x.cmd.Body.(*StepBody)
	if !isStep || x.cmd.Subject.Kind != OfHandoff {
		return Outcome{}, BadTerms
	}
	if !b.hasValidFields(x.cmd.Act) {
		return Outcome{}, BadTerms
	}
	h, known := x.Handoff(x.cmd.Subject.ID())
	if !known && x.cmd.Act == Withdraw {
		return x.withdrawBeforeOffer()
	}
	if !known {
		return Outcome{}, NoSuch
	}
	allowedSide, legal := sideOf(h.Kind, x.cmd.Act)
	if !legal {
		return Outcome{}, NotNow
	}
	if h.Side(x.cmd.Actor) != allowedSide {
		return Outcome{}, NotYours
	}
	m, legal := findMove(h.Kind, h.Stage, x.cmd.Act)
	if !legal {
		return Outcome{}, NotNow
	}
	if why := x.checkStepTerms(h, b); why != NotRefused {
		return Outcome{}, why
	}
	if why := x.checkStepMessage(h, b); why != NotRefused {
		return Outcome{}, why
	}
	return x.move(h, m, b), NotRefused
}

// checkStepTerms checks the fields of a command that confirms a person's arrival, puts them on a waiting list or suggests another balai.
func (x *execution) checkStepTerms(h Handoff, b *StepBody) Reason {
	switch x.cmd.Act {
	case Receive:
		// The receiving balai becomes responsible only if it names the hash of the very case file that the sender offered.
		if b.Content != h.Content {
			return WrongContent
		}
		// If the person will live at the receiving balai, the confirmation of their arrival must include the hash of a handover record.
		if h.Residential && b.Record.IsZero() {
			return BadTerms
		}
	case Wait:
		if b.Expected <= x.now {
			return BadTerms
		}
		// A waiting-list date that is too far ahead becomes valid as time passes, so the command is refused only for now, not for good.
		if b.Expected > x.now.Add(MaxExpected) {
			return TooSoon
		}
	case Redirect:
		if b.Redirect == h.From || b.Redirect == h.To {
			return BadTerms
		}
		if suggested, ok := x.Member(b.Redirect); !ok || suggested.Standing != Active {
			return PeerNotActive
		}
	}
	return NotRefused
}

// checkStepMessage checks that a command's message, if it has one, is encrypted for the other balai's current key,
// and that the transfer or referral has not reached its limit of messages.
func (x *execution) checkStepMessage(h Handoff, b *StepBody) Reason {
	if x.cmd.Payload.IsZero() {
		if b.SealKey != (KeyID{}) {
			return BadTerms
		}
		return NotRefused
	}
	recipient := h.From
	if x.cmd.Actor == h.From {
		recipient = h.To
	}
	if m, ok := x.Member(recipient); !ok || x.decoded.sealKeyOf(m) != b.SealKey {
		return OldSealKey
	}
	if x.countPayloads(h.ID) >= MaxMessages {
		return BadTerms
	}
	return NotRefused
}

// withdrawBeforeOffer handles the withdrawal of a transfer or referral whose first command, the offer, has not
// reached the ledger. It records the withdrawal, so that the offer is refused if it still arrives.
func (x *execution) withdrawBeforeOffer() (Outcome, Reason) {
	if !x.cmd.Payload.IsZero() {
		return Outcome{}, WrongPayload
	}
	h := Handoff{
		ID:      x.cmd.Subject.ID(),
		From:    x.cmd.Actor,
		Stage:   Withdrawn,
		Head:    x.hash,
		Offered: x.now,
		Ended:   x.now,
		Last:    x.n,
	}
	x.putHandoff(h)
	return Outcome{Stage: h.Stage, Head: h.Head}, NotRefused
}

// move applies a step that has passed all checks, such as "accept", and updates the stage and the deadline of h.
// h is a transfer, which hands a case over to another balai, or a referral, which only asks that balai for a service while
// the case stays with the sender. So only the end of a transfer updates the record of which balai is responsible for the case.
func (x *execution) move(h Handoff, m Move, b *StepBody) Outcome {
	if m.To == Cancelling {
		h.Before = h.Stage
	}
	h.Stage, h.Head, h.Last = m.To, x.hash, x.n
	if m.By == Destination && h.Answered == 0 {
		h.Answered = x.now
	}
	if m.By == Destination {
		// The sending balai has not read this new step of the receiving balai yet, so its earlier read receipt no longer counts.
		h.SourceRead = 0
	}
	switch x.cmd.Act {
	case Accept:
		h.Conditional = b.Conditional
	case Wait:
		h.Expected = b.Expected
	case Receive:
		h.Record = b.Record
	}
	if b.Reason != 0 {
		h.Reason = b.Reason
	}
	if b.Redirect != "" {
		h.Redirect = b.Redirect
	}
	h = x.reschedule(h, deadlineAfter(h, x.cmd.Act, x.now))
	if h.Stage.Ended() {
		h = x.end(h, x.now, !x.cmd.Payload.IsZero())
	}
	x.keepPayload(h.ID)
	x.putHandoff(h)
	c := x.moveCustody(h, x.hash, x.now)
	return Outcome{Stage: h.Stage, Epoch: c.Epoch, Owner: c.Owner, Head: h.Head}
}

// deadlineAfter returns the time by which the next step of a transfer or referral must follow the command act, or
// zero if there is no deadline. h already includes the effect of that command.
func deadlineAfter(h Handoff, act Act, now Time) Time {
	startsArrivalPeriod := act == Accept || act == Depart
	switch {
	case h.Stage.Ended():
		return 0
	case act == Wait && h.Expected != 0:
		// A transfer whose person is on a waiting list must not expire before the date on which the balai expects to have room.
		return max(h.Deadline, h.Expected.Add(seconds(h.AnswerIn)))
	case act == Wait, act == Answer:
		return max(h.Deadline, now.Add(seconds(h.AnswerIn)))
	case h.Kind == Transfer && startsArrivalPeriod:
		return now.Add(seconds(h.ArriveIn))
	case h.Kind == Referral && h.Stage >= Accepted:
		// An accepted referral has no deadline, because its service may last for any time.
		return 0
	default:
		return h.Deadline
	}
}

// reschedule gives a transfer or referral a new deadline, also in the ledger's index of deadlines. Zero means no deadline.
func (s *State) reschedule(h Handoff, to Time) Handoff {
	s.undue(h.Deadline, OfHandoff, h.ID[:])
	h.Deadline = to
	s.due(to, OfHandoff, h.ID[:])
	return h
}

// end marks a transfer or referral as ended, and deletes its encrypted messages so far. If the last step has a
// message of its own, end sets one more deadline, at which that message is deleted even if nobody has read it.
func (s *State) end(h Handoff, now Time, hasLastMessage bool) Handoff {
	s.dropPayloads(h.ID)
	h.Ended = now
	if !hasLastMessage {
		return s.reschedule(h, 0)
	}
	return s.reschedule(h, now.Add(KeepLastMessage))
}

// moveCustody records that a case no longer has an open transfer once that transfer ends, so that the case can be
// offered again. The receiving balai becomes responsible for the case only if it has confirmed the person's arrival.
func (s *State) moveCustody(h Handoff, head Hash, now Time) Custody {
	if h.Kind != Transfer {
		return Custody{}
	}
	c, known := s.Custody(h.Case)
	isOpenTransfer := known && c.Open == h.ID
	if !isOpenTransfer || !h.Stage.Ended() {
		return c
	}
	c.Open, c.Head = ID{}, head
	if h.Stage == Received {
		c.Owner, c.Since = h.To, now
		c.Epoch++
	}
	s.putCustody(c)
	return c
}

// receipt applies the commands by which a balai confirms that it has received or read a message of a transfer or referral. Such
// a confirmation does not count as a change of the transfer, so it never makes a simultaneous withdrawal fail as out of date.
func (x *execution) receipt() (Outcome, Reason) {
	h, known := x.Handoff(x.cmd.Subject.ID())
	if x.cmd.Subject.Kind != OfHandoff || *x.cmd.Body.(*StepBody) != (StepBody{}) {
		return Outcome{}, BadTerms
	}
	if !known {
		return Outcome{}, NoSuch
	}
	var confirmedAt *Time
	switch by := h.Side(x.cmd.Actor); {
	case x.cmd.Act == Deliver && by == Destination:
		confirmedAt = &h.Delivered
	case x.cmd.Act == Read && by == Destination:
		confirmedAt = &h.Read
	case x.cmd.Act == Read && by == Source:
		confirmedAt = &h.SourceRead
	default:
		return Outcome{}, NotYours
	}
	// An ended transfer or referral has a deadline only while its last message is kept. Once the recipient has read that
	// message, the ledger deletes it. This one read receipt is accepted even if the same balai has confirmed an earlier message.
	keepsLastMessage := h.Stage.Ended() && h.Deadline != 0
	readsLastMessage := keepsLastMessage && x.cmd.Act == Read && x.endedByOtherSide(h)
	if *confirmedAt != 0 && !readsLastMessage {
		return Outcome{}, NotNow
	}
	*confirmedAt = x.now
	if readsLastMessage {
		x.dropPayloads(h.ID)
		h = x.reschedule(h, 0)
	}
	x.putHandoff(h)
	return Outcome{Stage: h.Stage, Head: h.Head}, NotRefused
}

// endedByOtherSide reports whether somebody other than the sender of this command took the step that ended the transfer or referral.
func (x *execution) endedByOtherSide(h Handoff) bool {
	e, ok := x.Event(h.Last)
	return ok && e.Actor != x.cmd.Actor
}

// keepPayload stores the command's encrypted message, if it has one, under the id of its transfer or referral.
func (x *execution) keepPayload(id ID) {
	if x.cmd.Payload.IsZero() {
		return
	}
	payload := x.payload
	if x.replay {
		// A snapshot lists the encrypted messages after all events. So while its events are replayed, a placeholder is stored for each.
		payload = []byte{0}
	}
	x.kv.Put(row(rowPayload, id[:], be(x.n)), payload)
}

// countPayloads returns how many encrypted messages the ledger holds for one transfer or referral.
func (s *State) countPayloads(id ID) (n int) {
	s.kv.Scan(row(rowPayload, id[:]), nil, func(_, _ []byte) bool { n++; return true })
	return n
}

func (s *State) dropPayloads(id ID) {
	var keys [][]byte
	s.kv.Scan(row(rowPayload, id[:]), nil, func(k, _ []byte) bool {
		keys = append(keys, append([]byte(nil), k...))
		return true
	})
	for _, k := range keys {
		s.kv.Delete(k)
	}
}

// reassign applies a decision of the federation's officers to give a case to another balai, because the
// responsible one has been silent for longer than Lease. That also ends an open transfer of the case. If the
// command names a referral instead of a case, it ends that referral.
func (x *execution) reassign() (Outcome, Reason) {
	b := x.cmd.Body.(*ReassignBody)
	switch {
	case x.cmd.Subject.Kind == OfHandoff && x.cmd.Version >= MinVersion(Reassign, OfHandoff):
		return x.release(b)
	case x.cmd.Subject.Kind != OfCase:
		return Outcome{}, BadTerms
	}
	c, known := x.Custody(x.cmd.Subject.ID())
	if !known {
		return Outcome{}, NoSuch
	}
	if b.To == c.Owner {
		return Outcome{}, BadTerms
	}
	if to, ok := x.Member(b.To); !ok || to.Standing != Active {
		return Outcome{}, PeerNotActive
	}
	if x.now < x.Heard(c.Owner).Add(Lease) {
		return Outcome{}, LeaseNotOver
	}
	if !x.decided(int(x.realm.K), b.Approvals) {
		return Outcome{}, TooFewOfficers
	}
	x.dropMotion(x.motion())
	if h, open := x.Handoff(c.Open); open {
		h.Stage, h.Head, h.Last = Lapsed, x.hash, x.n
		x.putHandoff(x.end(h, x.now, false))
	}
	c.Owner, c.Since, c.Open, c.Head = b.To, x.now, ID{}, x.hash
	c.Epoch++
	x.putCustody(c)
	return Outcome{Epoch: c.Epoch, Owner: c.Owner, Head: c.Head}, NotRefused
}

package outbox

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/retry"
	"serasi/replication"
	"serasi/replication/ledger"
)

const lanes = 8 // destinations served at once

// attempt is what became of sending one row so far.
type attempt struct {
	n        int
	next     time.Time
	waits    string // what it waits for, in words
	answered bool   // the ledger has it; the pull will close the row
	hears    bool   // news of the ledger end the wait: the last try got no answer, or was too early for them
	anew     bool   // its command was made anew, and that was not answered yet
}

func (s *Queue) Kick() { loop.Ring(s.bell) }

func (s *Queue) attempt(id string) attempt {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.tries[id]
}

func (s *Queue) note(id string, a attempt) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.tries[id] = a
}

func (s *Queue) forget(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.tries, id)
}

// Hurry ends the backoff of rows that wait for news of the ledger; with all, that of every
// row.
func (s *Queue) Hurry(all bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, a := range s.tries {
		if (a.hears || all) && !a.answered {
			a.next = time.Time{}
			s.tries[id] = a
		}
	}
}

// Run sends what is due until ctx ends.
func (s *Queue) Run(ctx context.Context, rung <-chan struct{}) {
	for {
		next, err := s.sendDue(ctx)
		if err != nil && ctx.Err() == nil {
			s.cfg.Log.Error("the outbox cannot be read", "err", err)
		}
		timer := time.NewTimer(min(max(next, time.Millisecond), s.cfg.MaxBackoff))
		select {
		case <-ctx.Done():
			timer.Stop()
			return
		case <-s.bell:
		case <-rung:
			s.Hurry(false)
		case <-timer.C:
		}
		timer.Stop()
	}
}

// HasPending reports whether a command waits to be sent. It is true if that cannot be read.
func (s *Queue) HasPending() bool {
	rows, err := s.pending()
	return err != nil || len(rows) > 0
}

func (s *Queue) pending() (rows []Row, err error) {
	err = s.cfg.Store.View(func(tx domain.Tx) (err error) {
		rows, err = PendingOf(tx, func(r Row) bool { return r.State == Pending })
		return err
	})
	return rows, err
}

// sendDue tries each row that is due once and returns after how long the next one
// is.
func (s *Queue) sendDue(ctx context.Context) (time.Duration, error) {
	if s.cfg.Replica.Diverged.Load() || s.cfg.Replica.Restored.Load() {
		return s.cfg.Poll, nil
	}
	rows, err := s.pending()
	if err != nil {
		return s.cfg.Poll, err
	}
	byLane := map[domain.BalaiCode][]Row{}
	for _, r := range s.firstInLine(rows) {
		byLane[r.To] = append(byLane[r.To], r)
	}
	s.drain(ctx, byLane)
	return s.untilNext(rows), nil
}

func (s *Queue) drain(ctx context.Context, byLane map[domain.BalaiCode][]Row) {
	free := make(chan struct{}, lanes)
	var all sync.WaitGroup
	for _, lane := range byLane {
		all.Go(func() {
			free <- struct{}{}
			defer func() { <-free }()
			for _, r := range lane {
				if a := s.attempt(r.ID); ctx.Err() == nil && !a.answered && !time.Now().Before(a.next) {
					s.try(ctx, r)
				}
			}
		})
	}
	all.Wait()
}

// firstInLine leaves of each handoff the first row only, and of those about this
// balai itself likewise. A withdrawal overtakes the offer it takes back: it makes
// void an offer of which nobody knows whether the ledger has it. Whatever takes back also
// overtakes a step that waits for the other balai's upgrade.
func (s *Queue) firstInLine(rows []Row) (first []Row) {
	at := map[domain.HandoffID]int{}
	for _, r := range rows {
		i, taken := at[r.Handoff]
		switch {
		case !taken:
			at[r.Handoff] = len(first)
			first = append(first, r)
		case r.LedgerAct() == ledger.Withdraw && first[i].Offer != nil:
			first[i] = r
		case TakesBack(r.LedgerAct()) && s.checkRelease(first[i]) != nil:
			first[i] = r
		}
	}
	return first
}

// untilNext is how long nothing is due.
func (s *Queue) untilNext(rows []Row) time.Duration {
	wait := s.cfg.MaxBackoff
	for _, r := range s.firstInLine(rows) {
		if a := s.attempt(r.ID); !a.answered && !a.next.IsZero() {
			wait = min(wait, time.Until(a.next))
		} else if a.answered {
			wait = min(wait, s.cfg.Poll) // the pull closes it soon, and the next in line may go
		}
	}
	return wait
}

// try sends one row: sealed and signed if it is not yet, and from then on the
// same bytes.
func (s *Queue) try(ctx context.Context, r Row) {
	if why := s.checkRelease(r); why != nil {
		s.holdForRelease(ctx, r, why)
		return
	}
	r, waits, err := s.sealAndSign(ctx, r)
	if err != nil {
		s.postpone(r, "", err)
		return
	}
	if waits != "" {
		s.hold(r, waits)
		return
	}
	if r.LedgerAct() == ledger.Accept {
		s.cfg.Preconnect(r.To) // the handshakes for the file pass while the ledger commits
	}
	s.cfg.Point("outbox.before-send")
	p := r.Proposal()
	within, cancel := context.WithTimeout(ctx, s.cfg.AnswerWithin+replication.Carrying(len(p.Bytes)+len(p.Payload)))
	end := s.cfg.Step(r.Handoff, "propose "+r.LedgerAct().String())
	res, err := s.cfg.Ledger.Propose(within, p)
	end(err)
	cancel()
	s.cfg.Point("outbox.after-send")
	switch {
	case err != nil:
		s.postpone(r, "", err)
	case res.Refused == ledger.NotRefused:
		a := s.attempt(r.ID)
		a.n, a.answered, a.hears, a.waits = a.n+1, true, false, ""
		s.note(r.ID, a)
	default:
		s.handleRefusal(ctx, r, res.Refused)
	}
}

// hold keeps a row that waits for something at this node, such as a file. Looking again sends
// nothing, so it does not back off and does not count as a try.
func (s *Queue) hold(r Row, waits string) {
	a := s.attempt(r.ID)
	a.waits, a.hears = waits, true
	a.next = time.Now().Add(s.cfg.Poll)
	s.note(r.ID, a)
}

// postpone schedules the next try of a row. err means that the outcome is unknown; waits says
// what must happen first.
func (s *Queue) postpone(r Row, waits string, err error) {
	a := s.attempt(r.ID)
	a.n++
	a.waits, a.hears = waits, err != nil || waits == notPulled
	if err != nil {
		a.waits = "there is no answer from the ledger yet"
		s.cfg.Log.Debug("a command waits", "row", r.ID, "act", r.Act, "tries", a.n, "err", err)
	}
	if errors.Is(err, replication.ErrLeap) {
		a.waits = "it waits until the administrator has confirmed the date of this node"
	}
	a.next = retry.Next(a.n, s.cfg.Backoff, s.cfg.MaxBackoff)
	s.note(r.ID, a)
}

// handleRefusal does what a refusal asks for.
func (s *Queue) handleRefusal(ctx context.Context, r Row, why ledger.Reason) {
	what := remedyFor(r, why)
	if what == again {
		s.postpone(r, WordsFor(why), nil)
		return
	}
	if why == ledger.MovedOn && r.Step != nil && !s.sawMove(r) {
		s.postpone(r, notPulled, nil)
		return
	}
	err := s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		now, waiting, err := Load(tx, r.ID)
		if err != nil || !waiting || now.Command != r.Command {
			return err // the pull was quicker
		}
		if what == onward {
			if what, err = now.remedyAfterMove(tx, s.cfg.Balai); err != nil {
				return err
			}
		}
		switch what {
		case anew:
			now.Forget()
			now.Tries++
			return Put(tx, now)
		case needless:
			return s.Close(tx, now, Rejected, "it was recorded already", 0)
		default:
			return errors.Join(s.Reject(tx, now, WordsFor(why)), s.TellRefused(tx, now))
		}
	})
	if err != nil {
		s.postpone(r, "", err)
		return
	}
	s.cfg.Log.Info("the ledger refused a command", "row", r.ID, "act", r.Act, "handoff", r.Handoff, "why", why, "made anew", what == anew)
	if what == anew {
		s.renewed(r)
	}
	s.Kick() // the next in line may go, too
}

// renewed sends a row again at once after its command was remade, however long its backoff
// was. If the ledger refuses the new command too, this node lacks an event, and the row backs
// off as usual.
func (s *Queue) renewed(r Row) {
	if s.attempt(r.ID).anew {
		s.postpone(r, "it is sealed and signed again", nil)
		return
	}
	s.note(r.ID, attempt{anew: true, waits: "it is sealed and signed again"})
}

// sawMove reports whether this node has pulled the step that overtook r. Before that, a person
// who is told to look again would see nothing new.
func (s *Queue) sawMove(r Row) (saw bool) {
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		rec, found, err := record.Load(tx, r.Handoff)
		saw = !found || rec.Stage != record.StageQueued && rec.Head != r.Prev
		return err
	})
	return err == nil && saw
}

// sealAndSign returns r with the bytes to send, stored durably, or a sentence on what it waits
// for.
func (s *Queue) sealAndSign(ctx context.Context, r Row) (Row, string, error) {
	if r.IsStored() && r.Offer == nil { // it may be in the ledger, and whatever takes it back waits behind it
		return r, "", nil
	}
	var w record.Message
	var release disclosure.Release
	var stop error
	err := s.cfg.Store.View(func(tx domain.Tx) (err error) {
		if r.Handoff == "" || r.Receipt {
			return nil
		}
		rec, err := record.Need(tx, r.Handoff)
		if r.LedgerAct() == ledger.Receive && (err != nil || rec.Packet != record.PacketHere) {
			return errors.Join(errNotHere, err)
		}
		if err != nil {
			return err
		}
		if release, stop = s.cfg.Disclosure.ReleaseStep(tx, rec, r.LedgerAct(), r.HasWord); stop != nil {
			return stop
		}
		w, err = s.cfg.MessageToSeal(tx, r)
		return err
	})
	switch stopped := errors.Is(stop, domain.Forbidden) || errors.Is(stop, domain.Invalid); {
	case errors.Is(err, errNotHere):
		return r, "the file is still on its way here", nil
	case stopped && (r.Offer != nil || r.LedgerAct() == ledger.Answer):
		return r, "this may not leave any more; the offer is being withdrawn, or needs a new consent", nil
	case stopped:
		return r, "", errors.Join(errTaken, s.giveUpStopped(ctx, r))
	}
	if err != nil || r.IsStored() {
		return r, "", err
	}
	cmd, waits, err := s.command(&r, w, release)
	if err != nil || waits != "" {
		return r, waits, err
	}
	signed, err := s.cfg.Sign(cmd)
	if err != nil {
		return r, "", fmt.Errorf("sign %s: %w", r.Act, err)
	}
	r.Command, r.Bytes, r.Sig = cmd.ID, signed.Bytes, signed.Sig
	s.cfg.Point("outbox.before-store")
	err = s.cfg.Store.Update(ctx, func(tx domain.Tx) error { return s.storeBytes(tx, r) })
	s.cfg.Point("outbox.stored")
	return r, "", err
}

// giveUpStopped ends a step that a restriction has overtaken, or no other could follow it.
func (s *Queue) giveUpStopped(ctx context.Context, r Row) error {
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		if _, waiting, err := Load(tx, r.ID); !waiting {
			return err
		}
		return errors.Join(s.Reject(tx, r, "the person asked to restrict the use of their data; ask the head"), s.TellRefused(tx, r))
	})
}

var errNotHere = errors.New("handoff: the packet is not here")

// errTaken means that a row changed while its bytes were made.
var errTaken = errors.New("handoff: the outbox row has changed")

// storeBytes keeps the bytes of a command before they are first sent. Of an
// offer it also keeps what its packet will be sealed to.
func (s *Queue) storeBytes(tx domain.Tx, r Row) error {
	now, waiting, err := Load(tx, r.ID)
	if err != nil {
		return err
	}
	if !waiting || now.IsStored() || now.State != Pending {
		return errTaken
	}
	if err := Put(tx, r); err != nil || r.Offer == nil {
		return err
	}
	rec, err := record.Need(tx, r.Handoff)
	if err != nil {
		return err
	}
	rec.SealKey = r.Offer.SealKey
	return record.Put(tx, rec)
}

// command makes the command of a row, with its payload sealed to the key that
// is in force now.
func (s *Queue) command(r *Row, w record.Message, release disclosure.Release) (ledger.Command, string, error) {
	cmd := ledger.Command{ID: s.cfg.NewTimedID(), Act: r.LedgerAct(), Prev: r.Prev, Staff: r.Staff, Minute: s.cfg.Records.Now().Unix() / 60}
	switch self := ledger.MemberOf(ledger.NodeID(s.cfg.Balai)); {
	case r.Anchor != nil:
		cmd.Subject, cmd.Body = self, r.Anchor
		return s.atCurrentHead(cmd)
	case r.Rotate != nil:
		cmd.Subject, cmd.Body = self, r.Rotate
		return s.atCurrentHead(cmd)
	}
	hid, err := ledger.ParseID(string(r.Handoff))
	if err != nil {
		return cmd, "", fmt.Errorf("handoff id: %w", err)
	}
	cmd.Subject = ledger.HandoffOf(hid)
	if r.Receipt {
		cmd.Body = &ledger.StepBody{}
		return s.atCurrentHead(cmd)
	}
	if !release.Reaches(r.To) {
		return cmd, "", errors.New("handoff: the step was not released for this balai")
	}
	var text any = w
	part := r.Act
	if r.Offer != nil {
		part = packet.PartSummary
		if text, err = s.summaryOf(*r); err != nil {
			return cmd, "", err
		}
	} else if cmd.Body = r.Step; !r.HasWord {
		return cmd, "", nil
	}
	to, ok, err := s.cfg.Replica.Member(r.To)
	if err != nil {
		return cmd, "", err
	}
	if !ok || len(to.Seal) == 0 {
		return cmd, "the other balai has published no key yet", nil
	}
	if r.Payload, err = envelope.SealText(text, to.Seal, s.cfg.Replica.AddressOf(hid, s.cfg.Balai, r.To, part)); err != nil {
		return cmd, "", err
	}
	cmd.Payload = sha256.Sum256(r.Payload)
	if r.Offer != nil {
		r.Offer.SealKey = to.SealKey()
		cmd.Body = r.Offer
		return cmd, "", nil
	}
	r.Step.SealKey = to.SealKey()
	return cmd, "", nil
}

// summaryOf returns what goes sealed beside an offer.
func (s *Queue) summaryOf(r Row) (sum record.SealedOffer, err error) {
	err = s.cfg.Store.View(func(tx domain.Tx) error {
		rec, err := record.Need(tx, r.Handoff)
		if err != nil {
			return err
		}
		p, err := record.LoadCorrespondence(tx, rec)
		if err != nil {
			return err
		}
		if p.Summary == nil {
			return fmt.Errorf("handoff %s has no summary", r.Handoff)
		}
		sum, err = s.cfg.OfferToSeal(tx, rec, p.Summary.InWords())
		return err
	})
	return sum, err
}

// atCurrentHead bases cmd on the newest state of its subject. That is safe only for
// commands that no person decided: keys, anchors, and receipts of delivery and reading.
func (s *Queue) atCurrentHead(cmd ledger.Command) (ledger.Command, string, error) {
	err := s.cfg.Ledger.View(func(v ledger.View) error {
		cmd.Prev = v.HeadFor(cmd.Act, cmd.Subject)
		return nil
	})
	return cmd, "", err
}

// StaffPseudonym is the pseudonym of a person within one handoff.
func StaffPseudonym(salt string, by domain.UserID) (s ledger.Staff) {
	raw, _ := hex.DecodeString(salt)
	sum := sha256.Sum256(append(raw, by...))
	copy(s[:], sum[:])
	return s
}

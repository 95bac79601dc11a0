package outbox

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// A remedy is what the outbox does with a row whose command the ledger has refused.
type remedy uint8

const (
	sendSameLater remedy = iota + 1 // The cause of the refusal may pass, so the same bytes are sent again later.
	signAgain                       // The refused bytes can never take effect, so a new command replaces them.
	reconsider                      // The other balai has acted first, and remedyAfterMove decides between the other remedies.
	giveUp                          // The step is impossible, so the row is rejected and its author is notified.
	dropSilently                    // The goal of the step has been reached in another way, so the row is closed.
)

// handleRefusal applies the remedy for the ledger's refusal of a row's command.
func (svc *Queue) handleRefusal(ctx context.Context, row Row, why ledger.Reason) {
	chosen := remedyFor(row, why)
	if chosen == sendSameLater {
		svc.backOff(row, delay{reason: refusedForNow, refusal: why})
		return
	}
	// If the other balai has acted first, the remedy depends on its step, so the row waits until this node has pulled that.
	wasOvertaken := why == ledger.MovedOn && row.Step != nil
	if wasOvertaken && !svc.hasPulledOvertakingStep(row) {
		svc.backOff(row, delay{reason: eventNotPulled})
		return
	}
	err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		chosen, err = svc.applyRemedy(tx, row, why, chosen)
		return err
	})
	if err != nil {
		svc.backOffAfterError(row, err)
		return
	}
	isSignedAgain := chosen == signAgain
	svc.cfg.Log.Info("the ledger refused a command",
		"row", row.ID, "act", row.Act, "handoff", row.Handoff, "why", why, "made anew", isSignedAgain)
	if isSignedAgain {
		svc.scheduleNewCommand(row)
	}
	// The row has been closed or changed, so it or the next row of its handoff may be due now.
	svc.Wake()
}

// applyRemedy changes the stored row of a refused command, and returns the remedy that was finally chosen.
func (svc *Queue) applyRemedy(tx domain.Tx, refused Row, why ledger.Reason, chosen remedy) (remedy, error) {
	row, isOpen, err := Load(tx, refused.ID)
	if err != nil {
		return chosen, err
	}
	if !isOpen || row.Command != refused.Command {
		// The row was closed or changed while its command was on the way to the ledger, so the refusal is out of date.
		return chosen, nil
	}
	if chosen == reconsider {
		chosen, err = row.remedyAfterMove(tx, svc.cfg.Balai)
		if err != nil {
			return chosen, err
		}
	}
	switch chosen {
	case signAgain:
		row.DropSignature()
		row.Tries++
		return chosen, Put(tx, row)
	case dropSilently:
		if row.LedgerAct() == ledger.Depart {
			if err := svc.cfg.SendRefusedDeparture(tx, row.Handoff); err != nil {
				return chosen, err
			}
		}
		return chosen, svc.Close(tx, row, Rejected, "it was recorded already", 0)
	default:
		return chosen, svc.RejectAndNotify(tx, row, WordsFor(why))
	}
}

// scheduleNewCommand makes a row due at once after its refused command was dropped, however long its backoff was.
// If the replacement is refused too, this node probably lacks an event, and the row backs off as usual.
func (svc *Queue) scheduleNewCommand(row Row) {
	why := delay{reason: signingAgain}
	if svc.progressOf(row.ID).wasSignedAgain {
		svc.backOff(row, why)
		return
	}
	svc.setProgress(row.ID, progress{wasSignedAgain: true, delay: why})
}

// hasPulledOvertakingStep reports whether the local record of a handoff has moved past the state on which a row was based.
// Until then, a user who was told to look at the handoff again would see nothing new.
func (svc *Queue) hasPulledOvertakingStep(row Row) bool {
	var rec record.Record
	var found bool
	err := svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		rec, found, err = record.Load(tx, row.Handoff)
		return err
	})
	if err != nil {
		return false
	}
	if !found {
		// Without a record there is nothing to wait for.
		return true
	}
	return rec.Stage != record.StageQueued && rec.Head != row.Prev
}

// remedyFor chooses the remedy for every refusal of the ledger. A final refusal means that the refused bytes
// never took effect and never will, so a new command for the same step cannot make it happen twice.
func remedyFor(row Row, why ledger.Reason) remedy {
	isAutomatic := row.Receipt || row.Rotate != nil || row.Anchor != nil
	switch {
	case !why.Final():
		return sendSameLater
	case why == ledger.OldSealKey, why == ledger.KeyRetired, why == ledger.IDTaken:
		// A new command gets current keys and a new id. KeyRetired also means that this balai was revoked or has left.
		// Signing again cannot help then: the command stays queued, and the case of a queued transfer stays locked.
		return signAgain
	case row.Receipt && why == ledger.NotNow:
		// The ledger already has this receipt, from an earlier copy of this node.
		return dropSilently
	case why == ledger.MovedOn && isAutomatic:
		// No person decided this command, so it can be based on the newer state without asking anybody.
		return signAgain
	case why == ledger.MovedOn && row.Step != nil:
		return reconsider
	}
	return giveUp
}

// remedyAfterMove decides about a step that staff took before they knew of the other balai's latest step. For example,
// an arrival that was recorded offline must not be lost because the departure was recorded a minute later.
// A step that is still legal is based on the new state. One whose goal the other step has also reached is dropped silently.
// Any other is a conflict, which the step that reached the ledger first wins.
func (r *Row) remedyAfterMove(tx domain.Tx, self domain.BalaiCode) (remedy, error) {
	rec, err := record.Need(tx, r.Handoff)
	if err != nil {
		return 0, err
	}
	handoff := rec.AsLedger()
	switch {
	case slices.Contains(handoff.Actions(ledger.NodeID(self)), r.LedgerAct()):
		r.Prev = rec.Head
		return signAgain, nil
	case r.LedgerAct() == ledger.Depart:
		// The departure is already stored in the local record, and counts without the ledger.
		return dropSilently, nil
	case slices.Contains(actsThatKeepCase, r.LedgerAct()) && slices.Contains(endsThatKeepCase, handoff.Stage):
		return dropSilently, nil
	}
	return giveUp, nil
}

// The acts that want a case to stay where it is, and the final stages that leave it there.
var (
	actsThatKeepCase = []ledger.Act{ledger.Withdraw, ledger.Cancel, ledger.ConfirmCancel, ledger.Decline, ledger.Redirect}
	endsThatKeepCase = []ledger.Stage{ledger.Declined, ledger.Redirected, ledger.Withdrawn, ledger.Expired, ledger.Cancelled, ledger.Lapsed}
)

// refusalWords says for a person at the screen why a command was refused, or what it
// waits for. Some can only come of a fault of ours, and say so.
var refusalWords = map[ledger.Reason]string{
	ledger.NoFederation:    "the federation has not been founded yet",
	ledger.NotInForce:      "the other nodes do not have this version yet",
	ledger.UnknownKey:      "this node is not a member yet",
	ledger.ActorSuspended:  "this balai is suspended for now",
	ledger.PeerNotActive:   "the other balai is not an active member now",
	ledger.LeaseNotOver:    "the balai that has the case was heard too recently to take it away",
	ledger.TooSoon:         "it is too soon for this",
	ledger.OverBudget:      "this balai has sent all it may send in a day; it goes by itself as the day passes",
	ledger.NotYet:          "it rests on something that is still on its way",
	ledger.TooManyOpen:     "too many invitations or motions are open; end some first",
	ledger.StillNeeded:     "this balai still answers for cases or handoffs; hand them on first",
	ledger.Malformed:       "this node made a command that nobody understands; tell the IT admin",
	ledger.WrongFederation: "this node belongs to another federation; tell the IT admin",
	ledger.BadSignature:    "the signature of this node does not hold; tell the IT admin",
	ledger.KeyRetired:      "this node signs with a key that was replaced",
	ledger.IDTaken:         "another command has this number; it is made again",
	ledger.MovedOn:         "the other balai acted first: look at the handoff again",
	ledger.NotYours:        "only the other balai may do this",
	ledger.NotNow:          "this step is not possible any more: look at the handoff again",
	ledger.OldSealKey:      "the other balai has a new key; it is sealed again",
	ledger.NotCustodian:    "another balai is responsible for this case",
	ledger.CaseMoved:       "the case was offered elsewhere or moved in the meantime",
	ledger.TooFewOfficers:  "too few federation officers have signed",
	ledger.BadInvitation:   "the invitation is not valid any more",
	ledger.BadTerms:        "the ledger does not allow these terms: a date or a deadline is out of bounds",
	ledger.WrongPayload:    "what goes with this command is not what was signed; tell the IT admin",
	ledger.WrongContent:    "the file here is not the one that was offered",
	ledger.NoSuch:          "the ledger does not know this handoff",
}

// WordsFor returns the sentence that staff read about a refusal of the ledger.
func WordsFor(why ledger.Reason) string {
	if w, ok := refusalWords[why]; ok {
		return w
	}
	return "the ledger of a newer version refused it"
}

// RejectAndNotify rejects a row, and tells the user who took its step.
func (svc *Queue) RejectAndNotify(tx domain.Tx, row Row, reason string) error {
	if err := svc.Reject(tx, row, reason); err != nil {
		return err
	}
	return svc.notifyAuthor(tx, row)
}

// notifyAuthor tells the user who took a step that it does not count. They may be preparing a bed,
// or believe that somebody is on the way.
func (svc *Queue) notifyAuthor(tx domain.Tx, r Row) error {
	if r.By == "" || r.Handoff == "" || svc.cfg.Notify == nil {
		return nil
	}
	rec, err := record.Need(tx, r.Handoff)
	if err != nil {
		return err
	}
	n := access.Notice{
		Kind:  access.NoticeRefused + r.Act,
		Case:  rec.Case,
		About: string(rec.ID),
		By:    string(rec.Other()),
	}
	if rec.Case != "" {
		c, err := domain.CaseOf(tx, rec.Case)
		if err != nil {
			return err
		}
		n.Number = c.Number
	}
	return svc.cfg.Notify(tx, n, r.By)
}

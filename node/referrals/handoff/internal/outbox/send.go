package outbox

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication"
	"serasi/replication/ledger"
)

// maxParallelDestinations limits for how many other balai the outbox sends commands at the same time.
const maxParallelDestinations = 8

// Wake makes Run look for rows that are due. It does not block.
func (svc *Queue) Wake() { loop.Wake(svc.wake) }

// Run sends the pending rows until ctx ends. It reads them from the store in every round, so after a restart it continues
// with whatever was pending before. A value on ledgerNews retries the rows that a new event may have unblocked.
func (svc *Queue) Run(ctx context.Context, ledgerNews <-chan struct{}) {
	for {
		pause, err := svc.sendDue(ctx)
		if err != nil && ctx.Err() == nil {
			svc.cfg.Log.Error("the outbox cannot be read", "err", err)
		}
		timer := time.NewTimer(min(max(pause, time.Millisecond), svc.cfg.MaxBackoff))
		select {
		case <-ctx.Done():
			timer.Stop()
			return
		case <-svc.wake:
		case <-ledgerNews:
			svc.EndBackoffsAfterNews()
		case <-timer.C:
		}
		timer.Stop()
	}
}

// HasPending reports whether any command waits for the ledger. If the outbox cannot be read, it assumes that one does.
func (svc *Queue) HasPending() bool {
	rows, err := svc.pending()
	if err != nil {
		return true
	}
	return len(rows) > 0
}

// pending returns the rows in the state Pending, oldest first.
func (svc *Queue) pending() (rows []Row, err error) {
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		rows, err = PendingOf(tx, func(row Row) bool { return row.State == Pending })
		return err
	})
	return rows, err
}

// sendDue tries once each row that is due, and returns how long Run may sleep until the next one is due.
func (svc *Queue) sendDue(ctx context.Context) (time.Duration, error) {
	// Nothing is sent while this node's copy of the ledger cannot be trusted, because the rows may be out of date.
	if svc.cfg.Replica.Diverged.Load() || svc.cfg.Replica.Restored.Load() {
		return svc.cfg.Poll, nil
	}
	rows, err := svc.pending()
	if err != nil {
		return svc.cfg.Poll, err
	}
	byDestination := map[domain.BalaiCode][]Row{}
	for _, row := range svc.firstOfEachHandoff(rows) {
		byDestination[row.To] = append(byDestination[row.To], row)
	}
	svc.tryAll(ctx, byDestination)
	return svc.untilNextTry(svc.firstOfEachHandoff(rows)), nil
}

// firstOfEachHandoff returns the one row of each handoff that may be sent now, so that its steps reach the ledger in order.
// The commands about this balai itself, such as a key rotation, name no handoff and so form one more sequence.
func (svc *Queue) firstOfEachHandoff(rows []Row) []Row {
	var first []Row
	indexOf := map[domain.HandoffID]int{}
	for _, row := range rows {
		i, hasEarlier := indexOf[row.Handoff]
		if !hasEarlier {
			indexOf[row.Handoff] = len(first)
			first = append(first, row)
		} else if svc.overtakes(row, first[i]) {
			first[i] = row
		}
	}
	return first
}

// overtakes reports whether a later row of a handoff is sent before an earlier one.
func (svc *Queue) overtakes(later, earlier Row) bool {
	// A withdrawal does not wait for its offer. It voids the offer whether or not the ledger has already received that.
	if later.LedgerAct() == ledger.Withdraw && earlier.Offer != nil {
		return true
	}
	// A step that takes the handoff back does not wait behind one that is held until the other balai upgrades.
	return TakesBack(later.LedgerAct()) && svc.checkRelease(earlier) != nil
}

// tryAll tries the rows that are due, and returns when all tries have ended.
// The rows for one destination go one after another, and different destinations are served in parallel.
func (svc *Queue) tryAll(ctx context.Context, byDestination map[domain.BalaiCode][]Row) {
	slots := make(chan struct{}, maxParallelDestinations)
	var senders sync.WaitGroup
	for _, rows := range byDestination {
		senders.Go(func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			for _, row := range rows {
				if ctx.Err() == nil && svc.progressOf(row.ID).isDue() {
					svc.try(ctx, row)
				}
			}
		})
	}
	senders.Wait()
}

// try sends the command of one row to the ledger once, and handles the outcome.
func (svc *Queue) try(ctx context.Context, row Row) {
	if why := svc.checkRelease(row); why != nil {
		svc.holdForRelease(ctx, row, why)
		return
	}
	signed, err := svc.sealAndSign(ctx, row)
	if err != nil {
		svc.handleUnsent(ctx, row, err)
		return
	}
	result, err := svc.propose(ctx, signed)
	if err != nil {
		// Without an answer, the ledger may or may not have committed the command. The row stays pending, and the next try
		// sends the same bytes. The ledger recognises a command that it has committed, and does not apply it again.
		svc.backOffAfterError(signed, err)
		return
	}
	if result.Refused != ledger.NotRefused {
		svc.handleRefusal(ctx, signed, result.Refused)
		return
	}
	// The ledger has committed the command. The stored row stays pending until the pull applies the event and closes the row
	// in the same transaction. If the node crashes before that, the command is merely sent once more.
	svc.markCommitted(signed)
}

// propose sends the signed bytes of a row to the ledger, and waits a limited time for its answer.
func (svc *Queue) propose(ctx context.Context, row Row) (ledger.Result, error) {
	if row.LedgerAct() == ledger.Accept {
		// The case file is downloaded right after an acceptance, so the connection is set up while the ledger commits.
		svc.cfg.Preconnect(row.To)
	}
	svc.cfg.FailPoint("outbox.before-send")
	proposal := row.Proposal()
	timeout := svc.cfg.AnswerWithin + replication.Carrying(len(proposal.Bytes)+len(proposal.Payload))
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	endSpan := svc.cfg.TraceStep(row.Handoff, "propose "+row.LedgerAct().String())
	result, err := svc.cfg.Ledger.Propose(ctx, proposal)
	endSpan(err)
	svc.cfg.FailPoint("outbox.after-send")
	return result, err
}

// These errors of sealAndSign say why a row cannot be sent now. handleUnsent decides what becomes of the row.
var (
	errFileNotHere   = errors.New("handoff: the packet is not here")
	errPersonObjects = errors.New("handoff: the person's consent or restriction forbids the step")
	errNoSealKey     = errors.New("handoff: the other balai has no sealing key")
	errRowChanged    = errors.New("handoff: the outbox row has changed")
)

// sealAndSign returns the row with the signed bytes of its command. It stores new bytes durably before it returns them.
// So a row without bytes was certainly never sent, and a row with bytes is sent again unchanged, even after a crash.
func (svc *Queue) sealAndSign(ctx context.Context, row Row) (Row, error) {
	// A signed step may already be in the ledger, and later steps wait behind it, so it is sent again without any check.
	// A signed offer is checked again, because the person may have objected since, and a withdrawal can overtake it.
	if row.IsSigned() && row.Offer == nil {
		return row, nil
	}
	var content stepContent
	err := svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		content, err = svc.checkAndLoadContent(tx, row)
		return err
	})
	if err != nil {
		return row, err
	}
	if row.IsSigned() {
		return row, nil
	}

	command, err := svc.newCommand(&row, content)
	if err != nil {
		return row, err
	}
	signed, err := svc.cfg.Sign(command)
	if err != nil {
		return row, fmt.Errorf("sign %s: %w", row.Act, err)
	}
	row.Command = command.ID
	row.Bytes = signed.Bytes
	row.Sig = signed.Sig
	svc.cfg.FailPoint("outbox.before-store")
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return storeSigned(tx, row) })
	svc.cfg.FailPoint("outbox.stored")
	return row, err
}

// stepContent is the message that goes with a step, and the proof that the step may be sent to the other balai now.
type stepContent struct {
	message record.Message
	permit  disclosure.DisclosurePermit
}

// checkAndLoadContent checks that the step in a row may be sent now, and returns its content.
func (svc *Queue) checkAndLoadContent(tx domain.Tx, row Row) (stepContent, error) {
	// Receipts and commands about this balai itself say nothing of a person, so they need no permit.
	if !row.isStepOfStaff() {
		return stepContent{}, nil
	}
	// A "receive" makes this balai responsible for the case, which must not happen before it has the case file.
	if row.LedgerAct() == ledger.Receive && !hasCaseFile(tx, row.Handoff) {
		return stepContent{}, errFileNotHere
	}
	rec, err := record.Need(tx, row.Handoff)
	if err != nil {
		return stepContent{}, err
	}
	permit, err := svc.cfg.Disclosure.ReleaseStep(tx, rec, row.LedgerAct(), row.HasMessage)
	if errors.Is(err, domain.Forbidden) || errors.Is(err, domain.Invalid) {
		return stepContent{}, errPersonObjects
	}
	if err != nil {
		return stepContent{}, err
	}
	message, err := svc.cfg.MessageToSeal(tx, row)
	return stepContent{message: message, permit: permit}, err
}

// hasCaseFile reports whether the case file of a transfer is known to have arrived and passed its checks.
func hasCaseFile(tx domain.Tx, id domain.HandoffID) bool {
	rec, err := record.Need(tx, id)
	if err != nil {
		return false
	}
	return rec.Packet == record.PacketHere
}

// storeSigned stores a row with its newly signed bytes. It fails if the stored row was closed or signed in the meantime,
// for example because staff withdrew the offer. The new bytes must then never be sent.
func storeSigned(tx domain.Tx, row Row) error {
	current, isOpen, err := Load(tx, row.ID)
	if err != nil {
		return err
	}
	awaitsSignature := isOpen && current.State == Pending && !current.IsSigned()
	if !awaitsSignature {
		return errRowChanged
	}
	if err := Put(tx, row); err != nil {
		return err
	}
	if row.Offer == nil {
		return nil
	}
	// The record of the handoff keeps the id of the destination's key that the offer names.
	rec, err := record.Need(tx, row.Handoff)
	if err != nil {
		return err
	}
	rec.SealKey = row.Offer.SealKey
	return record.Put(tx, rec)
}

// handleUnsent decides what becomes of a row for which sealAndSign has returned an error.
func (svc *Queue) handleUnsent(ctx context.Context, row Row, err error) {
	switch {
	case errors.Is(err, errFileNotHere):
		svc.hold(row, delay{reason: fileNotHere})
	case errors.Is(err, errNoSealKey):
		svc.hold(row, delay{reason: noSealKey})
	case errors.Is(err, errPersonObjects):
		svc.handleObjection(ctx, row)
	default:
		svc.backOffAfterError(row, err)
	}
}

// handleObjection handles a step that the person has forbidden since it was queued, by withdrawing consent or by a restriction.
func (svc *Queue) handleObjection(ctx context.Context, row Row) {
	// An offer, or an answer to a question about it, stays queued. It is either withdrawn, or sent after a new consent.
	if row.Offer != nil || row.LedgerAct() == ledger.Answer {
		svc.hold(row, delay{reason: personObjects})
		return
	}
	// Any other step is rejected, because it would block all later steps of its handoff.
	err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		_, isOpen, err := Load(tx, row.ID)
		if err != nil {
			return err
		}
		if !isOpen {
			return nil
		}
		return svc.RejectAndNotify(tx, row, "the person asked to restrict the use of their data; ask the head")
	})
	// If the rejection could not be stored, the row is still pending and is looked at again after a backoff.
	svc.backOffAfterError(row, errors.Join(errRowChanged, err))
}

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

// Wake makes Run look for queued commands that are due to be sent. It does not block.
func (svc *Queue) Wake() { loop.Wake(svc.wake) }

// Run sends the queued commands to the ledger until ctx ends. It reads them from the database in every round, so after a restart it
// continues with whatever was queued before. A value on ledgerNews retries the commands that a new ledger event may have unblocked.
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

// pending returns shared rows, which the caller must not change.
func (svc *Queue) pending() (rows []*Row, err error) {
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		all, err := svc.open.All(tx, outboxTable.ReadOnly)
		for _, row := range all {
			if row.State == Pending {
				rows = append(rows, row)
			}
		}
		return err
	})
	return rows, err
}

// sendDue tries once each queued command that is due, and returns how long Run may sleep until the next one is due.
func (svc *Queue) sendDue(ctx context.Context) (time.Duration, error) {
	// Nothing is sent while this node's copy of the ledger contradicts the events applied so far, or is catching up after
	// a restore from backup, because the queued commands may be out of date.
	if svc.cfg.Replica.Diverged.Load() || svc.cfg.Replica.Restored.Load() {
		return svc.cfg.Poll, nil
	}
	rows, err := svc.pending()
	if err != nil {
		return svc.cfg.Poll, err
	}
	byDestination := map[domain.BalaiCode][]*Row{}
	for _, row := range svc.firstOfEachHandoff(rows) {
		byDestination[row.To] = append(byDestination[row.To], row)
	}
	svc.tryAll(ctx, byDestination)
	return svc.untilNextTry(svc.firstOfEachHandoff(rows)), nil
}

// firstOfEachHandoff returns the one queued command of each transfer or referral that may be sent now, so that its commands reach the
// ledger in order. Commands that belong to no transfer or referral, such as key rotations, form one more sequence.
func (svc *Queue) firstOfEachHandoff(rows []*Row) []*Row {
	var first []*Row
	indexOf := map[domain.HandoffID]int{}
	for _, row := range rows {
		i, hasEarlier := indexOf[row.Handoff]
		if !hasEarlier {
			indexOf[row.Handoff] = len(first)
			first = append(first, row)
		} else if svc.overtakes(*row, *first[i]) {
			first[i] = row
		}
	}
	return first
}

// overtakes reports whether a later command of a transfer or referral is sent before an earlier one that is still queued.
func (svc *Queue) overtakes(later, earlier Row) bool {
	// A withdrawal does not wait for the command that offers the case. If it reaches the ledger first, the ledger refuses the offer.
	if later.LedgerAct() == ledger.Withdraw && earlier.Offer != nil {
		return true
	}
	// A withdrawal or cancellation does not wait behind a command that is held until the other balai upgrades its software.
	return TakesBack(later.LedgerAct()) && svc.checkRelease(earlier) != nil
}

// tryAll sends the queued commands that are due, and returns when all tries have ended.
// Commands that concern the same other balai go in waves, and those for different balai go in parallel.
func (svc *Queue) tryAll(ctx context.Context, byDestination map[domain.BalaiCode][]*Row) {
	slots := make(chan struct{}, maxParallelDestinations)
	var senders sync.WaitGroup
	for _, rows := range byDestination {
		senders.Go(func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			svc.tryInWaves(ctx, rows)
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
	// The ledger has committed the command. Its row stays pending in the database until this node applies the resulting ledger event.
	// If the node crashes before that, it merely sends the command again, and the ledger ignores the repetition.
	svc.markCommitted(signed)
}

// propose sends the signed bytes of a row to the ledger, and waits a limited time for its answer.
func (svc *Queue) propose(ctx context.Context, row Row) (ledger.Result, error) {
	if row.LedgerAct() == ledger.Accept {
		// After accepting a transfer, this node downloads the case file, so it dials the other balai while the ledger commits.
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

// These errors of sealAndSign say why a queued command cannot be sent now. handleUnsent decides whether it waits or is given up.
var (
	errFileNotHere   = errors.New("handoff: the packet is not here")
	errPersonObjects = errors.New("handoff: the person's consent or restriction forbids the step")
	errNoSealKey     = errors.New("handoff: the other balai has no sealing key")
	errRowChanged    = errors.New("handoff: the outbox row has changed")
)

// sealAndSign encrypts the payload of a queued command and signs the command. It stores the signed bytes durably before it returns them.
// So a row without bytes has nothing under way to the ledger, and a row with bytes is sent again unchanged, even after a crash.
func (svc *Queue) sealAndSign(ctx context.Context, row Row) (Row, error) {
	// A signed command may already be in the ledger, and later ones wait behind it, so it is sent again without any check.
	// Only the offer of a case is checked again: the person may have withdrawn consent, and holding it back blocks no withdrawal.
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

// stepContent is the staff's message that goes with a command, and the proof that the person's data may go to the other balai now.
type stepContent struct {
	message record.Message
	permit  disclosure.DisclosurePermit
}

// checkAndLoadContent checks that a queued command may be sent now, and returns the message that goes with it.
func (svc *Queue) checkAndLoadContent(tx domain.Tx, row Row) (stepContent, error) {
	// Automatic commands, such as delivery confirmations and key rotations, hold no personal data, so no consent is checked.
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

// hasCaseFile reports whether the case file of a transfer is known to have been downloaded and verified.
func hasCaseFile(tx domain.Tx, id domain.HandoffID) bool {
	rec, err := record.Need(tx, id)
	if err != nil {
		return false
	}
	return rec.Packet == record.PacketHere
}

// storeSigned stores a queued command with its newly signed bytes. It fails if the stored row was given up or signed in the meantime, for
// example because staff withdrew the transfer. The new bytes must then never be sent.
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
	// The local record keeps the id of the other balai's key with which the case summary was encrypted.
	rec, err := record.Need(tx, row.Handoff)
	if err != nil {
		return err
	}
	rec.SealKey = row.Offer.SealKey
	return record.Put(tx, rec)
}

// handleUnsent decides whether a queued command waits or is given up, after it could not be checked, encrypted or signed.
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

// handleObjection handles a queued command that the person has since forbidden, by withdrawing consent or by
// restricting the use of their data.
func (svc *Queue) handleObjection(ctx context.Context, row Row) {
	// The offer of a case, or a reply to the other balai's question about it, stays queued until the offer is
	// withdrawn or the person consents again.
	if row.Offer != nil || row.LedgerAct() == ledger.Answer {
		svc.hold(row, delay{reason: personObjects})
		return
	}
	// Any other forbidden command is given up, because it would block all later commands of its transfer or referral.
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
	// If giving up the command could not be stored, the command is still queued and is looked at again after a backoff.
	svc.backOffAfterError(row, errors.Join(errRowChanged, err))
}

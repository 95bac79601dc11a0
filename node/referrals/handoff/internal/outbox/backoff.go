package outbox

import (
	"errors"
	"time"

	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/retry"
	"serasi/replication"
	"serasi/replication/ledger"
)

// progress is the retry state of one queued ledger command. It is kept only in memory.
// A restart loses it, with the sole effect that every queued command is tried again at once.
type progress struct {
	tries   int
	nextTry time.Time
	delay   delay
	// isCommitted is true if the ledger has committed the command. It is then not sent again while this node has yet to apply its event.
	isCommitted bool
	// wasSignedAgain is true if the ledger refused the command, and it has already been rebuilt and signed again once.
	wasSignedAgain bool
}

// isDue reports whether the queued command should be sent now.
func (p progress) isDue() bool { return !p.isCommitted && !time.Now().Before(p.nextTry) }

// A delayReason says why a queued command has not been committed to the ledger yet.
type delayReason uint8

const (
	notDelayed      delayReason = iota
	noAnswer                    // The last try failed without an answer from the ledger.
	dateUnconfirmed             // This node's clock has jumped ahead, and nothing is sent until the admin confirms the date.
	fileNotHere                 // The command completes a transfer, and waits until the case file has been downloaded.
	personObjects               // The person has withdrawn consent, or restricted the use of their data.
	noSealKey                   // The other balai has published no public key with which to encrypt the payload.
	peerUnsupported             // The other balai's version of this program is too old or unknown.
	refusedForNow               // The ledger has refused the command, but may accept the same bytes later.
	eventNotPulled              // The other balai's command reached the ledger first, and this node has yet to apply it.
	signingAgain                // The ledger has refused the signed bytes for good, so the command is rebuilt and signed again.
)

// A delay is the reason why a queued command waits, with the details that staff are shown.
type delay struct {
	reason  delayReason
	refusal ledger.Reason // This is the ledger's refusal if the reason is refusedForNow.
	cause   error         // This names the balai and its problem if the reason is peerUnsupported.
}

// mayEndWithNews reports whether a new ledger event or a finished download is a reason to retry the delayed command at once.
func (d delay) mayEndWithNews() bool {
	switch d.reason {
	case notDelayed, refusedForNow, signingAgain:
		return false
	default:
		return true
	}
}

// text returns the sentence that staff read about the delay in the outbox, or "" if there is no delay.
func (d delay) text() string {
	switch d.reason {
	case noAnswer:
		return "there is no answer from the ledger yet"
	case dateUnconfirmed:
		return "it waits until the administrator has confirmed the date of this node"
	case fileNotHere:
		return "the file is still on its way here"
	case personObjects:
		return "this may not leave any more; the offer is being withdrawn, or needs a new consent"
	case noSealKey:
		return "the other balai has published no key yet"
	case peerUnsupported:
		return record.InWords(d.cause)
	case refusedForNow:
		return WordsFor(d.refusal)
	case eventNotPulled:
		return "there is news of this handoff that is not here yet"
	case signingAgain:
		return "it is sealed and signed again"
	default:
		return ""
	}
}

// progressOf returns the retry state of a queued command. It is zero for one that has not been tried since the node started.
func (svc *Queue) progressOf(id string) progress {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	return svc.progress[id]
}

func (svc *Queue) setProgress(id string, p progress) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.progress[id] = p
}

func (svc *Queue) dropProgress(id string) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	delete(svc.progress, id)
}

// markCommitted stops the retries of a row whose command the ledger has committed.
func (svc *Queue) markCommitted(row Row) {
	p := svc.progressOf(row.ID)
	p.tries++
	p.isCommitted = true
	p.delay = delay{}
	svc.setProgress(row.ID, p)
}

// hold delays a queued command that waits for something that this node can check by itself, such as the arrival of a file.
// Checking again sends nothing, so the delay does not grow and does not count as a try.
func (svc *Queue) hold(row Row, why delay) {
	p := svc.progressOf(row.ID)
	p.delay = why
	p.nextTry = time.Now().Add(svc.cfg.Poll)
	svc.setProgress(row.ID, p)
}

// backOff counts a failed try to send a command, and schedules the next one after a pause that grows with each failure.
func (svc *Queue) backOff(row Row, why delay) {
	p := svc.progressOf(row.ID)
	p.tries++
	p.delay = why
	p.nextTry = retry.Next(p.tries, svc.cfg.Backoff, svc.cfg.MaxBackoff)
	svc.setProgress(row.ID, p)
}

// backOffAfterError schedules the next try of a command whose last try ended with an error, and not with an answer of the ledger.
func (svc *Queue) backOffAfterError(row Row, err error) {
	reason := noAnswer
	if errors.Is(err, replication.ErrLeap) {
		reason = dateUnconfirmed
	}
	svc.backOff(row, delay{reason: reason})
	svc.cfg.Log.Debug("a command waits", "row", row.ID, "act", row.Act, "tries", svc.progressOf(row.ID).tries, "err", err)
}

// EndAllBackoffs makes every queued command that is not yet committed due now. The caller then calls Wake to have them sent.
func (svc *Queue) EndAllBackoffs() {
	svc.endBackoffs(func(delay) bool { return true })
}

// EndBackoffsAfterNews makes those queued commands due now that a new ledger event or a finished download may have unblocked.
func (svc *Queue) EndBackoffsAfterNews() {
	svc.endBackoffs(delay.mayEndWithNews)
}

func (svc *Queue) endBackoffs(shouldEnd func(delay) bool) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	for id, p := range svc.progress {
		if !p.isCommitted && shouldEnd(p.delay) {
			p.nextTry = time.Time{}
			svc.progress[id] = p
		}
	}
}

// untilNextTry returns how long the sending loop may sleep before one of the queued commands needs attention again.
func (svc *Queue) untilNextTry(rows []*Row) time.Duration {
	pause := svc.cfg.MaxBackoff
	for _, row := range rows {
		p := svc.progressOf(row.ID)
		if p.isCommitted {
			// A committed command leaves the queue as soon as this node applies its event, and the next one may then be sent.
			pause = min(pause, svc.cfg.Poll)
		} else if !p.nextTry.IsZero() {
			pause = min(pause, time.Until(p.nextTry))
		}
	}
	return pause
}

package notes

import (
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/record"
)

// kindEarlyReturn is a return that was recorded while its transfer was open. It has a kind of its own since release 1.0.
const kindEarlyReturn peerqueue.Kind = "handoff early return"

func isEarlyReturn(rec record.Record, n referral.HandoffNote) bool {
	wasOpen := !rec.HasEnded() || n.At.Before(rec.Ended) || n.Delivery == string(peerqueue.Unsupported)
	return n.Kind == referral.NoteReturned && wasOpen
}

func (svc *Service) sendEarlyReturn(tx domain.Tx, permit disclosure.DisclosurePermit, m peerqueue.Message, body noteAgain) error {
	m.Kind, m.Body = kindEarlyReturn, body
	return svc.queue(tx, permit, m)
}

// MaySayBack reports whether the note is "is back", and by may check the person's medicines after an absence. Nurses
// are the first to see who has returned, and they have no right to the transfer itself. The caller has opened the case.
func (svc *Service) MaySayBack(tx domain.Tx, by domain.Actor, rec record.Record, kind referral.NoteKind) bool {
	reader, isReader := tx.(*domain.GuardedTx)
	isBack := kind == referral.NoteReturned && rec.Box == referral.Out
	if !isReader || !isBack || rec.Case == "" {
		return false
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if err != nil || svc.cfg.Authorizer.Check(tx, by, access.Assist, &c) != nil {
		return false
	}
	may, err := svc.cfg.MedicineAccess(reader, by, c, false)
	return err == nil && may.Gives
}

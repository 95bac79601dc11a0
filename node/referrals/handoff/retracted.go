package handoff

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// A sealed file cannot be changed, because the ledger has its checksum. If one of its entries was entered in error:
//
//   - an offer that was not accepted yet is withdrawn, so that the file never leaves;
//   - an accepted transfer goes on, and the destination is notified;
//   - after the transfer the sealed file is dropped. A destination that has lost it gets a fresh copy.

const withdrawnForRetraction = "Ada salah input di berkas yang sudah disegel. Rujukan perlu dikirim ulang."

func (svc *Service) answerRetracted(tx domain.Tx, fact feature.Retracted) error {
	if err := svc.documents.RequestAwaitedDocuments(tx, fact.Case.ID); err != nil { // an undo may have brought one back
		return err
	}
	if err := svc.drafts.FollowRetraction(tx, fact); err != nil || fact.Origin.Written.IsZero() {
		return err
	}
	if !fact.InForce() {
		return svc.sendRestoredEntry(tx, fact)
	}
	links, err := caseload.CaseHandoffsTable.Rows(tx, fact.Case.ID)
	if err != nil {
		return err
	}
	for _, link := range links {
		rec, _, err := record.Load(tx, link.Handoff)
		if err != nil {
			return err
		}
		if rec.Packed != nil || len(rec.Ready) > 0 {
			rec.Outdated = true
			if err := record.Put(tx, rec); err != nil {
				return err
			}
		}
	}
	if !fact.InOffer {
		return nil
	}
	return svc.withdrawSealed(tx, fact.Case.Handoff)
}

func (svc *Service) withdrawSealed(tx domain.Tx, id domain.HandoffID) error {
	rec, found, err := record.Load(tx, id)
	if !found || !rec.IsLeaving() || !rec.CanBeWithdrawn() {
		return err
	}
	waiting, _, err := outbox.PendingAct(tx, id)
	if err != nil || waiting.LedgerAct() == ledger.Withdraw {
		return err
	}
	err = svc.steps.QueueAct(tx, record.TheNode, rec, ledger.Withdraw, referral.StepInput{Reason: "lainnya", Text: withdrawnForRetraction})
	if err != nil {
		return err
	}
	return svc.records.Audit(tx, domain.Offer, ledger.Withdraw.String(), rec)
}

// sendRestoredEntry has an entry follow a case that may have left without it.
func (svc *Service) sendRestoredEntry(tx domain.Tx, fact feature.Retracted) error {
	if fact.Case.State != domain.HandedOver || !fact.Notify || fact.Origin.Written.IsZero() {
		return nil
	}
	return svc.changes.ForwardAddenda(tx, fact.Case, fact.Origin.Written)
}

// repeatRetractions raises again what was retracted or restored since the file of rec was sealed. The destination
// counts as a holder only from its acceptance on, and gets restored entries only after the handover.
func (svc *Service) repeatRetractions(tx domain.Tx, rec record.Record, s pulledEvent) error {
	if rec.Box != referral.Out || rec.Case == "" || !slices.Contains([]ledger.Act{ledger.Accept, ledger.Receive}, s.Act) {
		return nil
	}
	facts, err := caseload.RetractedDuring(tx, rec.Case, rec.ID)
	if err != nil {
		return err
	}
	for _, fact := range facts {
		fact.Notify, fact.Shared = true, true
		if err := feature.Raise(svc.cfg.Facts, tx, fact); err != nil {
			return err
		}
	}
	return nil
}

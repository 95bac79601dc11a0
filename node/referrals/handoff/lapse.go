package handoff

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/replication/ledger"
)

// inheritJourney lets an accepted transfer take the place of an ended one whose destination still has the person on its
// round. Both ends do that at the same event, so nobody records the departure and the arrival again.
func (svc *Service) inheritJourney(tx domain.Tx, rec *record.Record) error {
	id, isKnown, err := svc.cfg.Cases.Place(tx, rec.Handle)
	if err != nil || !isKnown {
		return err
	}
	ended, err := record.ReplaceLapsed(tx, id)
	if err == nil && ended.ID == "" {
		ended, err = record.ReplaceDisputed(tx, id, *rec, svc.records.Now())
	}
	if err != nil || ended.To != rec.To {
		return err
	}
	rec.InheritJourney(ended)
	return nil
}

// keepJourney applies the end of a transfer to its journey, which goes on. The caller stores rec.
func (svc *Service) keepJourney(tx domain.Tx, rec *record.Record) error {
	return record.KeepJourney(tx, rec, svc.records.Now())
}

// keepNurses notes whom to tell that a handover has overruled "is back". The caller stores rec.
func (svc *Service) keepNurses(tx domain.Tx, rec *record.Record) error {
	if rec.Back.IsZero() {
		return nil
	}
	team, err := access.TeamOf(tx, rec.Case)
	for _, member := range team {
		isNurse := member.As == string(staffing.Nurse) && !member.Guest
		if isNurse && member.Holds(svc.records.Now()) {
			rec.Nurses = append(rec.Nurses, member.User)
		}
	}
	return err
}

// endAtDestination applies the end of a transfer that was not handed over.
func (svc *Service) endAtDestination(tx domain.Tx, rec *record.Record) error {
	switch rec.Packet {
	case record.PacketLost:
		rec.Packet, rec.Trouble = record.PacketNone, ""
	case record.PacketFetching:
		rec.Packet = record.PacketNone
	}
	rec.Follow = "" // only a history that was lost had it received
	if err := families.ReplaceHalves(tx, *rec, nil); err != nil {
		return err
	}
	if err := inheritCase(tx, rec); err != nil || rec.Case == "" {
		return err
	}
	if err := svc.keepJourney(tx, rec); err != nil {
		return err
	}
	if !rec.CareContinues() {
		return svc.changes.ReleaseCopy(tx, *rec)
	}
	// Ask until the sender has seen the end too, because its answer says whether its entries go on following.
	rec.Follow = record.FollowWanted
	svc.fetches.Schedule(tx, rec.ID)
	return nil
}

// inheritCase gives a transfer whose file never came the case of the one that it replaced.
func inheritCase(tx domain.Tx, rec *record.Record) error {
	if rec.Case != "" || rec.Replaces == "" {
		return nil
	}
	lapsed, err := record.Need(tx, rec.Replaces)
	if err != nil {
		return err
	}
	c, err := domain.CaseOf(tx, lapsed.Case)
	if err != nil || c.State != domain.Arriving {
		return err
	}
	rec.Case = c.ID
	return caseload.KeepArriving(tx, c, rec.ID)
}

// releaseAfterReturn ends the care at the destination of an ended transfer, whose person has left. The caller stores rec.
func (svc *Service) releaseAfterReturn(tx domain.Tx, rec *record.Record) error {
	if err := record.SettleLapse(tx, rec, referral.LapseReturned); err != nil {
		return err
	}
	if err := svc.changes.ReleaseCopy(tx, *rec); err != nil {
		return err
	}
	return svc.followDocumentsAfterReturn(tx, rec)
}

func (svc *Service) followDocumentsAfterReturn(tx domain.Tx, rec *record.Record) error {
	return svc.documents.FollowDocuments(tx, rec, ledger.Lapse)
}

// reassignInCare applies the officers' decision to somebody who has arrived here. They keep their bed and chart,
// whichever balai is responsible now.
func (svc *Service) reassignInCare(tx domain.Tx, c domain.Case, s pulledEvent) error {
	rec, err := record.Need(tx, c.Handoff)
	if err != nil {
		return err
	}
	if !rec.HasEnded() {
		endByReassignment(&rec, s)
	}
	if err := svc.keepJourney(tx, &rec); err != nil {
		return err
	}
	if domain.BalaiCode(s.Outcome.Owner) != svc.cfg.Balai {
		return record.Put(tx, rec)
	}
	if err := record.SettleLapse(tx, &rec, referral.LapseReplaced); err != nil {
		return err
	}
	if _, err := svc.cfg.Cases.TakeOver(tx, c.ID, rec.ID, s.Outcome.Epoch, s.Time.Time()); err != nil {
		return err
	}
	return record.Put(tx, rec)
}

func endByReassignment(rec *record.Record, s pulledEvent) {
	rec.Stage, rec.Head, rec.Event = ledger.Lapsed.String(), s.Outcome.Head, s.N
	rec.Ended, rec.Deadline = s.Time.Time(), record.WallTime(0)
}

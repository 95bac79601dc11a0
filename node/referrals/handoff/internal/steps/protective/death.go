package protective

import (
	"errors"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// followStop carries a death only while a handoff is open. Its pages and lists outlast it, so the row of an ended handoff
// goes on following the case: a death is taken back, or somebody dies whom the transfer has left on the road.

// isDeathOutdated reports whether the row of an ended handoff is wrong about whether its person has died.
func isDeathOutdated(tx domain.Tx, rec record.Record) (bool, error) {
	mayBeOnTheRoad := rec.Box == referral.Out && rec.HasFailed() && rec.Place().HasLeftSender()
	if !rec.HasEnded() || !rec.Died && !mayBeOnTheRoad {
		return false, nil
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if errors.Is(err, domain.NotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	switch {
	case c.Died != "": // a balai that the person hides from is told nothing new
		return !rec.Died && c.Unsettled == rec.ID && !c.Hidden, nil
	case !rec.Died:
		return false, nil
	case rec.Box == referral.Out:
		return true, nil
	}
	return isTakenBackHere(tx, rec, c)
}

// isTakenBackHere is for the destination, whose copy may simply never have had the death. Its staff take a death back after
// the handover, or by agreeing to the notice of a sender that ran release 1.0 then.
func isTakenBackHere(tx domain.Tx, rec record.Record, c domain.Case) (bool, error) {
	steps, err := domain.StepsTable.Rows(tx, c.ID)
	takenBack := caseload.Bundle{Case: c, Steps: steps}.DeathTakenBack()
	return !takenBack.IsZero() && !takenBack.Before(rec.Stopped), err
}

// followDeathAfterEnd corrects the row. The sender tells the destination, unless that has taken the case over.
func (svc *Service) followDeathAfterEnd(tx domain.Tx, rec record.Record) error {
	isOutdated, err := isDeathOutdated(tx, rec)
	if err != nil {
		return err
	}
	if !isOutdated {
		return nil
	}
	rec.Died, rec.DeathUndone = !rec.Died, rec.Died
	switch { // a withdrawn consent or a restriction stays what it was at the end
	case rec.Died && rec.Stop == 0:
		rec.Stop = disclosure.Died
	case !rec.Died && rec.Stop == disclosure.Died:
		rec.Stop = 0
	}
	rec.SetStopped(rec.Stop != 0, svc.cfg.Records.Now())
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	if rec.Box == referral.In || !rec.HasFailed() {
		return nil
	}
	return svc.sendStop(tx, rec)
}

// hasToldOfUndoneDeath reports whether a restored destination must hear again that the person of an ended handoff lives.
func hasToldOfUndoneDeath(rec record.Record) bool {
	return rec.Box == referral.Out && rec.HasFailed() && rec.DeathUndone && !rec.Erased
}

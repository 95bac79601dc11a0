package protective

import (
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/handoff/internal/record"
)

// These messages protect a person, so they are received also when their sender's budget is spent.
// Each counts only while it is news.

// incomingFrom returns a handoff that a balai has offered to this one.
func incomingFrom(tx casework.Tx, from casework.BalaiCode, id casework.HandoffID) (record.Record, bool) {
	if !casework.IsID(string(id)) {
		return record.Record{}, false
	}
	rec, found, err := record.Load(tx, id)
	return rec, err == nil && found && rec.Box == referral.In && rec.From == from && !rec.Erased
}

func stopIsNews(tx casework.Tx, from casework.BalaiCode, m stopMessage) bool {
	rec, found := incomingFrom(tx, from, m.Handoff)
	if !found || !m.Stopped {
		return false
	}
	restricted := rec.Stop == standing.Restricted
	return rec.Stopped.IsZero() || m.Died && !rec.Died || m.Restricted && !restricted && m.Died == rec.Died
}

func isVisible(tx casework.Tx, id casework.CaseID) bool {
	c, err := casework.CaseOf(tx, id)
	return err == nil && !c.Hidden
}

func (svc *Service) hideIsNews(tx casework.Tx, _ casework.BalaiCode, m hideMessage) bool {
	if !casework.IsID(m.Handle) {
		return false
	}
	if owner, err := svc.cfg.Replica.OwnerOf(m.Handle); err != nil || owner == "" || owner == svc.cfg.Balai {
		return false
	}
	id, err := svc.cfg.Records.CaseOf(tx, m.Handle)
	return err == nil && id != "" && isVisible(tx, id)
}

func stillHiddenIsNews(tx casework.Tx, from casework.BalaiCode, m stillHiddenMessage) bool {
	rec, found := incomingFrom(tx, from, m.Handoff)
	return found && rec.Case != "" && rec.HiddenAt == nil && isVisible(tx, rec.Case)
}

func dangerIsNews(tx casework.Tx, from casework.BalaiCode, m dangerMessage) bool {
	rec, found := incomingFrom(tx, from, m.Handoff)
	if !found || rec.HasEnded() || len(m.Signs) == 0 {
		return false
	}
	p, err := record.LoadCorrespondence(tx, rec)
	return err == nil && (p.Danger == nil || m.At.After(p.Danger.At) && len(m.Signs) > len(p.Danger.Signs))
}

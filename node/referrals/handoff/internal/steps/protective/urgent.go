package protective

import (
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// These messages protect a person, so they are received also when their sender's budget is spent.
// Each counts only while it is news.

// incomingFrom returns a handoff that a balai has offered to this one.
func incomingFrom(tx domain.Tx, from domain.BalaiCode, id domain.HandoffID) (record.Record, bool) {
	if !domain.IsID(string(id)) {
		return record.Record{}, false
	}
	rec, found, err := record.Load(tx, id)
	return rec, err == nil && found && rec.Box == referral.In && rec.From == from && !rec.Erased
}

func stopIsNews(tx domain.Tx, from domain.BalaiCode, m stopMessage) bool {
	rec, found := incomingFrom(tx, from, m.Handoff)
	if !found || !m.Stopped {
		return false
	}
	restricted := rec.Stop == disclosure.Restricted
	return rec.Stopped.IsZero() || m.Died && !rec.Died || m.Restricted && !restricted && m.Died == rec.Died
}

func isVisible(tx domain.Tx, id domain.CaseID) bool {
	c, err := domain.CaseOf(tx, id)
	return err == nil && !c.Hidden
}

func (svc *Service) hideIsNews(tx domain.Tx, _ domain.BalaiCode, m hideMessage) bool {
	if !domain.IsID(m.Handle) {
		return false
	}
	if owner, err := svc.cfg.Replica.OwnerOf(m.Handle); err != nil || owner == "" || owner == svc.cfg.Balai {
		return false
	}
	id, err := svc.cfg.Records.CaseOf(tx, m.Handle)
	return err == nil && id != "" && isVisible(tx, id)
}

func stillHiddenIsNews(tx domain.Tx, from domain.BalaiCode, m stillHiddenMessage) bool {
	rec, found := incomingFrom(tx, from, m.Handoff)
	return found && rec.Case != "" && rec.HiddenAt == nil && isVisible(tx, rec.Case)
}

func dangerIsNews(tx domain.Tx, from domain.BalaiCode, m dangerMessage) bool {
	rec, found := incomingFrom(tx, from, m.Handoff)
	if !found || rec.HasEnded() || len(m.Signs) == 0 {
		return false
	}
	p, err := record.LoadCorrespondence(tx, rec)
	return err == nil && (p.Danger == nil || m.At.After(p.Danger.At) && len(m.Signs) > len(p.Danger.Signs))
}

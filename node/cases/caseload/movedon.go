package caseload

import (
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

// whereNow reports whether a case that has left this balai has gone on from the balai that it went to. If so, now is the
// balai that is responsible today. It is empty if the copy here is hidden or its person restricted: this balai then
// must not lead anybody to them.
func (cs *Cases) whereNow(tx domain.Tx, c domain.Case) (hasMovedOn bool, now domain.BalaiCode, _ error) {
	if c.State != domain.HandedOver || cs.cfg.ResponsibleFor == nil {
		return false, "", nil
	}
	responsible := cs.cfg.ResponsibleFor(c)
	if responsible == "" || responsible == c.To || responsible == cs.cfg.Balai {
		return false, "", nil
	}
	person, err := disclosure.Of(tx, c.ID)
	if err != nil {
		return false, "", err
	}
	if c.Hidden || person.Restricted {
		return true, "", nil
	}
	return true, responsible, nil
}

// withPresentBalai corrects a card that names the balai to which its case went first.
func (cs *Cases) withPresentBalai(tx domain.Tx, card domain.Card, c domain.Case) (domain.Card, error) {
	if card.To == "" {
		return card, nil
	}
	hasMovedOn, now, err := cs.whereNow(tx, c)
	if hasMovedOn {
		card.MovedOn, card.To = true, now
	}
	return card, err
}

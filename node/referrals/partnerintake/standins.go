package partnerintake

import (
	"cmp"
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// An office is the accounts of one partner.
type office []PartnerAccount

func (c *core) officeOf(tx domain.Tx, code domain.BalaiCode) (o office, err error) {
	all, err := c.agents.All(tx)
	for _, u := range all {
		if u.Unit == string(code) {
			o = append(o, accountOf(u))
		}
	}
	return o, err
}

func (o office) where(wanted func(PartnerAccount) bool) (ids []domain.UserID) {
	for _, a := range o {
		if !a.Disabled && wanted(a) {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// takers are those whose step the next one of k is.
func (o office) takers(k Card) []domain.UserID {
	return o.where(func(a PartnerAccount) bool {
		if k.State == Draft {
			return a.ID == k.Writer
		}
		return a.Role.May(chainRights[k.State])
	})
}

// standIns says who takes the next step of k if its takers are gone: the highest role that is left. A
// check, the initials and the signature pass on only for an urgent referral, since they are an
// authority. A volunteer stands in only for what they wrote.
func (o office) standIns(k Card) (ids []domain.UserID, stranded bool) {
	if !k.State.Unsent() || k.Shredded || o.takers(k) != nil {
		return nil, false
	}
	if k.State != Draft && k.Urgency == domain.NotUrgent {
		return nil, true
	}
	for _, role := range slices.Backward(Roles) {
		ids = o.where(func(a PartnerAccount) bool { return a.Role == role && (role.May(MaySeeAll) || a.ID == k.Writer) })
		if ids != nil {
			return ids, false
		}
	}
	return nil, k.State != Draft || k.Urgency != domain.NotUrgent
}

// StandsIn reports whether the agent takes the next step of r in place of somebody who is gone.
func (a Agent) StandsIn(r InboundReferral) bool { return slices.Contains(r.standIns, a.ID()) }

// MayTakeStep reports whether the agent may take r to its next state, or send it back.
func (a Agent) MayTakeStep(r InboundReferral) bool { return a.MayAdvance(r.State) || a.StandsIn(r) }

func (c *core) followClosedAccount(tx domain.Tx, closed feature.ClosedAccount) error {
	if !closed.OfPartner {
		return nil // what the balai owes waits for roles
	}
	return c.UpdateStandIns(tx)
}

// UpdateStandIns brings the stand-ins of all referrals up to the accounts as they are.
func (c *core) UpdateStandIns(tx domain.Tx) error {
	cards, err := allCards(tx)
	for _, k := range cards {
		if !k.State.Unsent() {
			continue
		}
		o, err := c.officeOf(tx, k.Partner)
		if ids, stranded := o.standIns(k); err == nil && (stranded != k.Stranded || !slices.Equal(ids, k.StandIns)) {
			k.StandIns, k.Stranded = ids, stranded
			err = putCard(tx, k)
		}
		if err != nil {
			return err
		}
	}
	return err
}

// waitingFor counts the referrals whose next step only a can take, or could if it were open.
func (c *core) waitingFor(tx domain.Tx, a PartnerAccount) (int, error) {
	o, err1 := c.officeOf(tx, a.Partner)
	cards, err2 := allCards(tx)
	return o.waitingFor(a, cards), cmp.Or(err1, err2)
}

func (o office) waitingFor(a PartnerAccount, cards []Card) (n int) {
	a.Disabled = false
	o = append(slices.DeleteFunc(slices.Clone(o), func(other PartnerAccount) bool { return other.ID == a.ID }), a)
	for _, k := range cards {
		if k.Partner != a.Partner || !k.State.Unsent() || k.Shredded {
			continue
		}
		standIns, _ := o.standIns(k)
		if slices.Equal(append(o.takers(k), standIns...), []domain.UserID{a.ID}) {
			n++
		}
	}
	return n
}

func (c *core) accountsWithWaiting(tx domain.Tx, code domain.BalaiCode) ([]PartnerAccount, error) {
	o, err1 := c.officeOf(tx, code)
	cards, err2 := allCards(tx)
	for i, a := range o {
		if !a.Disabled {
			o[i].Waiting = o.waitingFor(a, cards)
		}
	}
	return o, cmp.Or(err1, err2)
}

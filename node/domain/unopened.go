package domain

import "errors"

// Unopened is a case that the authorizer has yet to judge. Whoever has one can ask the authorizer about it, and
// read nothing of it. The zero value is no case in particular.
type Unopened struct{ c *Case }

// UnopenedCase finds a case whoever asks. The error is NotFound if it was erased or never was.
func UnopenedCase(tx Tx, id CaseID) (Unopened, error) {
	c, err := CaseOf(UnguardedTx(tx), id)
	return Unopened{&c}, err
}

// Unopened is for a case that was read already, or that stands in for one which is not here. c may be nil.
func (c *Case) Unopened() Unopened { return Unopened{c} }

// HandedOver reports whether another balai has the case now, which decides what the authorizer is asked.
func (u Unopened) HandedOver() bool { return u.c != nil && u.c.State == HandedOver }

// May is the authorizer's verdict.
func (u Unopened) May(tx Tx, g Authorizer, by Actor, act Action) error {
	return g.Check(tx, by, act, u.c)
}

// Sees returns how much of the case by may see: the whole of it, or, once another balai has it,
// where it went and what is left to do here. The error is that of the authorizer.
func (u Unopened) Sees(tx Tx, g Authorizer, by Actor) (whole bool, err error) {
	err = u.May(tx, g, by, ReadCase)
	if u.HandedOver() && errors.Is(err, Forbidden) && u.May(tx, g, by, FollowUp) == nil {
		return false, nil
	}
	return err == nil, err
}

// Open opens the case for act and returns it, and opens the rows under other keys that belong to it,
// such as that of an offer. It leaves the line alone. If the case is hidden the error is missing.
func (g *GuardedTx) Open(act Action, u Unopened, missing error, others ...string) (*Case, error) {
	if u.c != nil && u.c.ID != "" {
		others = append(others, string(u.c.ID))
	}
	if err := g.judge(act, u.c, missing); err != nil {
		return nil, err
	}
	for _, owner := range others {
		g.opensFor(act, owner, u.c)
	}
	return u.c, nil
}

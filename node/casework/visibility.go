package casework

import "errors"

// Sees returns how much of c by may see: the whole of it, or, once another balai
// has the case, where it went and what is left to do here. The error is that of
// the gate.
func Sees(tx Tx, g Gate, by Actor, c Case) (whole bool, err error) {
	err = g.Check(tx, by, ReadCase, &c)
	if c.State == HandedOver && errors.Is(err, Forbidden) && g.Check(tx, by, FollowUp, &c) == nil {
		return false, nil
	}
	return err == nil, err
}

package casework

import (
	"errors"
	"slices"
)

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

// PersonFor reads the person of c as by, who may read c, may know them. What was
// written down with another case of theirs that by may not see is left out: to lead
// one case of somebody opens no other. What came with a case from another balai is
// all of its file.
func PersonFor(tx Tx, g Gate, by Actor, c Case) (Person, error) {
	p, err := PersonOf(tx, c)
	if err != nil || len(p.Cases) < 2 || c.From != "" {
		return p, err
	}
	var closed []Case
	for _, id := range p.Cases {
		other, err := CaseOf(tx, id)
		if id == c.ID || errors.Is(err, NotFound) { // erased since
			continue
		}
		if err == nil {
			_, err = Sees(tx, g, by, other)
		}
		switch {
		case errors.Is(err, Forbidden):
			closed = append(closed, other)
		case err != nil:
			return Person{}, err
		}
	}
	if len(closed) > 0 {
		p.Claims = slices.DeleteFunc(slices.Clone(p.Claims), func(cl Claim) bool { return cl.By != by.User && !cl.writtenWith(c, closed) })
	}
	return p, nil
}

// writtenWith reports whether cl was surely written down with c and not with one of the
// others. A claim does not name its case: its author and its time tell.
func (cl Claim) writtenWith(c Case, others []Case) bool {
	elsewhere := slices.ContainsFunc(others, func(o Case) bool {
		return cl.By == o.Lead || cl.By == o.By && cl.By == c.Lead || o.Opened.After(c.Opened) && !cl.At.Before(o.Opened) && cl.By != c.Lead
	})
	switch {
	case cl.By == "" || cl.At.Before(c.Opened):
		return false
	case cl.By == c.By && cl.At.Equal(c.Opened): // typed as it was opened
		return true
	}
	return (cl.By == c.Lead || cl.By == c.By) && !elsewhere
}

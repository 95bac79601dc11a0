package handoff

import (
	"errors"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
)

// refusals collects why the people of a group are refused, so that the user can fix all at once.
type refusals struct {
	faults []casework.Fault
	first  error // the first refusal that is not about a field; it gives the kind and the words
}

// add notes a refusal under the field that stands for one person. It returns every other error.
func (rs *refusals) add(field string, err error) error {
	if !isRefusal(err) && standing.ObstacleIn(err) == 0 {
		return err
	}
	faults := casework.Faults(err)
	for _, f := range faults {
		rs.faults = append(rs.faults, casework.Fault{Field: field + "." + f.Field, Words: f.Words})
	}
	if len(faults) == 0 {
		rs.faults = append(rs.faults, casework.Fault{Field: field, Words: inWords(err)})
		if rs.first == nil {
			rs.first = err
		}
	}
	return nil
}

func (rs *refusals) err() error {
	if rs.first == nil {
		return casework.Faulty(rs.faults...)
	}
	kind, words := casework.Explain(rs.first)
	return kind.Detailed(words, rs.faults, nil)
}

// refusalOfCase says which case of a collective offer was refused while it was packed or frozen.
func refusalOfCase(o referral.NewOffer, id casework.CaseID, err error) error {
	if len(o.Cases) == 1 {
		return err
	}
	var refused refusals
	other := refused.add("cases."+string(id), err)
	return errors.Join(other, refused.err())
}

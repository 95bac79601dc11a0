package familytracing

import (
	"context"
	"errors"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/revocation"
)

// What keeps a case out of tracing, as far as those who read it may know.
const (
	Secret     = "secret"
	Restricted = "restricted"
	Unwilling  = "unwilling"
	Unclassed  = "unclassed" // it has no category, so nobody knows yet whether it is secret
	Elsewhere  = "elsewhere" // another balai answers for it
	NotOpen    = "not open"  // it is still found, but nothing new begins in it
)

var refusals = map[string]error{
	Secret:     domain.Conflict.Because("no other balai is asked or told about a confidential case"),
	Restricted: domain.Conflict.Because("the person asked to restrict the use of their data; ask the head"),
	Unwilling:  domain.Conflict.Because("this person does not want to be looked for at other balai"),
	Unclassed:  domain.Conflict.Because("give the case its category first: until then nobody knows whether it is confidential"),
	Elsewhere:  domain.Conflict.Because("another balai answers for this case"),
	NotOpen:    domain.Conflict.Because("other balai are asked only from an open case"),
}

// obstacleOf returns what keeps a case out of all tracing, or "".
func obstacleOf(tx domain.Tx, c domain.Case) (string, error) {
	if c.State == domain.HandedOver || c.State == domain.Arriving {
		return Elsewhere, nil
	}
	stands, err1 := disclosure.Of(tx, c.ID)
	unwilling, err2 := isUnwilling(tx, c)
	switch {
	case err1 != nil || err2 != nil:
		return "", errors.Join(err1, err2)
	case stands.Secret:
		return Secret, nil
	case stands.Restricted:
		return Restricted, nil
	case unwilling:
		return Unwilling, nil
	case len(c.PPKS) == 0:
		return Unclassed, nil
	}
	return "", nil
}

// obstacleToBegin is obstacleOf for a new question or notice.
func obstacleToBegin(tx domain.Tx, c domain.Case) (string, error) {
	obstacle, err := obstacleOf(tx, c)
	if (obstacle == "" || obstacle == Unclassed) && c.State != domain.Open {
		obstacle = NotOpen
	}
	return obstacle, err
}

func refusal(obstacle string, err error) error {
	if err != nil {
		return err
	}
	return refusals[obstacle]
}

// isUnwilling reads the newest wish in some cases of one person.
func isUnwilling(tx domain.Tx, cases ...domain.Case) (bool, error) {
	var newest care.Record[care.TracingWish]
	for _, c := range cases {
		if pending, err := revocation.PendingFor(tx, c.ID); err != nil || pending.Has(table.TracingOptOut) {
			return true, err
		}
		wishes, err := care.RecordsOf(tx, care.TracingWishesTable, c.ID)
		if err != nil {
			return false, err
		}
		if n := len(wishes); n > 0 && !wishes[n-1].Written.Before(newest.Written) {
			newest = wishes[n-1]
		}
	}
	return newest.Data.Unwilling, nil
}

// mayLeave says whether a balai may learn that the person of a case is here. Beyond obstacleOf it minds
// their other cases and likely doubles, of which staff must learn nothing: so a no has no words.
func (s *Service) mayLeave(tx domain.Tx, id domain.CaseID, to domain.BalaiCode) (permit disclosure.DisclosurePermit, may bool, err error) {
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) {
		return permit, false, nil
	} else if err != nil {
		return permit, false, err
	}
	if obstacle, err := obstacleOf(tx, c); obstacle != "" || err != nil {
		return permit, false, err
	}
	all, err := domain.CasesIncludingConfidential(tx, c)
	if err != nil {
		return permit, false, err
	}
	if unwilling, err := isUnwilling(tx, all...); unwilling || err != nil {
		return permit, false, err
	}
	if permit, err = s.cfg.Cases.MayTrace(tx, c, to); disclosure.ObstacleIn(err) != 0 {
		return permit, false, nil
	}
	return permit, err == nil, err
}

// SetWish writes down whether the person wants to be looked for and found. A no ends all that is under way.
func (s *Service) SetWish(ctx context.Context, by domain.Actor, id domain.CaseID, wish care.TracingWish) error {
	by.TakesBack = wish.Unwilling
	return s.cfg.WriteCase(ctx, by, Right, "tracing wish", id, func(r *domain.GuardedTx, c domain.Case) error {
		_, err := caseload.SaveRecord(s.cfg.Cases, r, by.User, care.TracingWishesTable, care.Record[care.TracingWish]{Case: id, Data: wish})
		if err != nil || !wish.Unwilling {
			return err
		}
		return s.endOfCase(r, c.ID, func(TrackingRecord) bool { return true })
	})
}

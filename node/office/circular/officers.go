package circular

import (
	"time"

	"serasi/node/cluster/multisig"
	"serasi/node/domain"
)

// officers are today's council, and the sittings up to today's.
type officers struct {
	multisig.Council
	sittings multisig.Sittings
}

var errNoOfficers = domain.Unavailable.Because("this node has not heard yet who the federation officers are")

func (s *Service) officers() (o officers, err error) {
	o.Council, err = s.cfg.Members.Council()
	if err == nil {
		o.sittings, err = s.cfg.Members.Sittings()
	}
	if err == nil && (o.K == 0 || o.today().ID != o.Sitting) { // the ledger may have moved between the two
		err = errNoOfficers
	}
	return o, err
}

func (o officers) today() multisig.Sitting {
	if len(o.sittings) == 0 {
		return multisig.Sitting{}
	}
	return o.sittings[len(o.sittings)-1]
}

// earliestDate is the first whole second of today's sitting.
func (o officers) earliestDate() time.Time {
	return o.today().Began.Add(time.Second - 1).Truncate(time.Second)
}

func (o officers) tally(e entry, approvals []multisig.Approval) multisig.Tally {
	return o.Tally(o.sittings.Of(e.text.Made, e.SeenIn), Purpose, e.Signed.Text, approvals)
}

// judge counts the signatures of e, and reports whether the list keeps it.
func (o officers) judge(e *entry, now time.Time) (keep bool) {
	if e.SeenIn == "" {
		e.SeenIn = o.Sitting
	}
	tally := o.tally(*e, e.Signed.Approvals)
	e.Signed.Approvals = tally.Valid
	switch {
	case e.published():
		return true
	case tally.Outcome == multisig.Passed:
		e.Published = now
		return true
	case tally.Outcome == multisig.Open:
		return len(tally.Valid) > 0
	}
	// A proposal from a clock that was ahead is remembered, or a member could bring it back as a new one.
	e.Signed.Approvals = nil
	return o.sittings.Of(e.text.Made, "").ID != o.sittings.Of(e.text.Made, e.SeenIn).ID
}

// checkDate refuses a signature on a proposal that has lapsed, or that is dated into a later sitting.
func (o officers) checkDate(l list, t Text, now time.Time) error {
	e, _ := l.find(t.ID())
	e.text = t
	switch {
	case e.published(): // officers sign it again for newcomers
		return nil
	case o.tally(e, nil).Outcome == multisig.Lapsed:
		return domain.Conflict.Because("the council has changed since this was proposed, so its signatures have ended: propose it again")
	case t.Made.After(now.AddDate(0, 0, 1)) && t.Made.After(o.earliestDate()):
		return domain.Conflict.Because("this circular is dated in the future: check the clock, and propose it again")
	}
	return nil
}

package partner

import (
	"cmp"
	"errors"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/referral"
)

// ReferralTimes are what a report counts of a referral. They outlast an erasure.
type ReferralTimes struct {
	Sent     time.Time `json:"sent"`
	Accepted time.Time `json:"accepted,omitzero"`
	Declined time.Time `json:"declined,omitzero"`
	Ended    time.Time `json:"ended,omitzero"` // it waits no longer, with or without one of these
}

// after lets an answer correct one of the same month. That of an earlier month has been reported, and stays.
func (t ReferralTimes) after(o referral.PartnerReferral, now time.Time) ReferralTimes {
	t.Sent = o.At
	if o.State == referral.OutsideClosed || o.State == referral.OutsideRecalled {
		t.Ended = cmp.Or(t.Ended, now.UTC())
	}
	if o.Reply == nil {
		return t
	}
	unlessCorrected := func(at time.Time) time.Time {
		if at.In(now.Location()).Format("2006-01") == now.Format("2006-01") {
			return time.Time{}
		}
		return at
	}
	switch o.Reply.Answer {
	case "daftar tunggu":
		t.Accepted, t.Declined = unlessCorrected(t.Accepted), unlessCorrected(t.Declined)
	case "tidak datang":
		t.Ended = cmp.Or(t.Ended, o.Reply.At)
	case "ditolak":
		t.Accepted, t.Declined = unlessCorrected(t.Accepted), cmp.Or(t.Declined, o.Reply.At)
	default:
		t.Accepted, t.Declined = cmp.Or(t.Accepted, o.Reply.At), unlessCorrected(t.Declined)
	}
	return t
}

// times reads the letter itself for a row of 0.7 or earlier, which did not note when a letter was closed or recalled.
func (m indexRow) times(tx domain.Tx, id domain.HandoffID) (ReferralTimes, error) {
	if m.Case == "" || !m.Times.Sent.IsZero() {
		return m.Times, nil
	}
	o, err := loadOutside(tx, m.Case, id)
	if errors.Is(err, domain.NotFound) || errors.Is(err, rowcache.ErrDamaged) {
		return ReferralTimes{Sent: m.At, Ended: m.At}, nil
	}
	last := o.At
	if o.Reply != nil {
		last = o.Reply.At
	}
	return ReferralTimes{}.after(o, last), err
}

// TimesOfReferrals returns those of all referrals to partners. It asks no permission.
func TimesOfReferrals(tx domain.Tx) (all []ReferralTimes, err error) {
	err = outsideIndexTable.Each(tx, domain.NodeOwner, "", func(id string, m indexRow) error {
		times, err := m.times(tx, domain.HandoffID(id))
		all = append(all, times)
		return err
	})
	return all, err
}

// EndReferralsOf is for a case that is being erased, whose letters nobody can answer or close afterwards.
func EndReferralsOf(tx domain.Tx, id domain.CaseID, now time.Time) error {
	letters, err := referral.OutsidesTable.Rows(tx, id)
	for _, o := range letters {
		m, err := indexRowOf(tx, o.ID)
		if errors.Is(err, domain.NotFound) {
			continue
		}
		if err != nil {
			return err
		}
		if m.Times, err = m.times(tx, o.ID); err != nil {
			return err
		}
		m.Times.Ended = cmp.Or(m.Times.Ended, now)
		if err := outsideIndexTable.Put(tx, domain.NodeOwner, o.ID, m); err != nil {
			return err
		}
	}
	return err
}

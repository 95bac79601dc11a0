package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
)

// The figures of referrals to and from partners.
const toPartners, fromPartners = "partner.sent", "partner.got"

func readPartnerReferrals(tx domain.Tx) (map[string][]partner.ReferralTimes, error) {
	sent, err := partner.TimesOfReferrals(tx)
	if err != nil {
		return nil, err
	}
	var got []partner.ReferralTimes
	err = partnerintake.PartnerReferralCardsTable.Each(tx, domain.NodeOwner, "", func(_ string, k partnerintake.Card) error {
		times := partner.ReferralTimes{Sent: k.Sent}
		switch k.State {
		case partnerintake.Sent:
		case partnerintake.Accepted:
			times.Accepted = k.Answered
		case partnerintake.Declined:
			times.Declined = k.Answered
		case partnerintake.Withdrawn:
			times.Ended = cmp.Or(k.Withdrawn, k.Changed)
		default: // a draft
			return nil
		}
		got = append(got, times)
		return nil
	})
	return map[string][]partner.ReferralTimes{toPartners: sent, fromPartners: got}, err
}

// partnerReferrals keeps no list, because a partner's name can tell why somebody was referred.
func (p period) partnerReferrals(t tallies, all map[string][]partner.ReferralTimes, was *snapshot) {
	byItsEnd := func(at time.Time) bool { return !at.IsZero() && at.Before(p.until) }
	addIf := func(counts bool, code string) {
		if counts {
			t.of(code).value++
		}
	}
	for code, list := range all {
		for _, r := range list {
			addIf(p.has(r.Sent), code)
			addIf(p.has(r.Accepted), code+".accepted")
			addIf(p.has(r.Declined), code+".declined")
			addIf(byItsEnd(r.Sent) && !slices.ContainsFunc([]time.Time{r.Accepted, r.Declined, r.Ended}, byItsEnd), code+".waiting")
		}
	}
	// Cards are deleted years after they were sent, which may be months before their answer.
	if was == nil || p.today < domain.DayOf(p.from.AddDate(partnerintake.CardsKeptYears-1, 0, 0)) {
		return
	}
	for _, f := range was.Report.Figures {
		if strings.HasPrefix(f.Code, fromPartners) {
			t.of(f.Code).value = f.Value
		}
	}
}

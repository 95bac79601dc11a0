package partnerintake

import (
	"context"
	"maps"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// Labels are what an API keeps with a referral to know it again, such as the systems of the sender's numbers.
// They lie on the card and so outlive an erasure: they must say nothing of the person.
type Labels map[string]string

// with returns l and those of more that it lacks.
func (l Labels) with(more Labels) Labels {
	if len(more) == 0 {
		return l
	}
	all := maps.Clone(more)
	maps.Copy(all, l)
	return all
}

// Labels are those that the referral was handed in with. The partner has them also while it is veiled.
func (r InboundReferral) Labels() Labels { return r.labels }

// A Heading is what a partner always knows of its referral.
type Heading struct {
	ID     ID
	Number string
	Labels Labels
}

// KnowsNews returns Unavailable just after a start, when an accepted referral would look like one that is only
// received. A person looks again; a program would act on it.
func (s *PartnerService) KnowsNews() error {
	if !s.cfg.Cases.ProgressKnown() {
		return domain.Unavailable.Because("this node is not ready yet")
	}
	return nil
}

// Find returns those of the agent's referrals that pick chooses. It shows pick only those whose heading fits,
// and opens no others. The audit trail names each case of which it gives news.
func (s *PartnerService) Find(
	ctx context.Context, a Agent, fits func(Heading) bool, pick func([]InboundReferral) ([]InboundReferral, error),
) (picked []InboundReferral, err error) {
	err = s.read(ctx, a, MayDraft, ofReferral, func(tx *domain.GuardedTx) error {
		cards, err := s.cardsWhere(tx, func(k *Card) bool { return a.sees(*k) && fits(Heading{k.ID, k.Number, k.Labels}) })
		if err != nil {
			return err
		}
		if err := s.KnowsNews(); err != nil {
			return err
		}
		all := make([]InboundReferral, 0, len(cards))
		told, known := map[ID]domain.CaseID{}, senders{}
		for _, k := range cards {
			rec, err := s.forList(tx, a, *k, known)
			if err != nil {
				return err
			}
			if !s.visible(a, rec) {
				continue
			}
			if all = append(all, rec.shownToPartner()); rec.partnerHears() {
				told[k.ID] = k.Case
			}
		}
		picked, err = pick(all)
		for _, r := range picked {
			tx.AlsoAbout(told[r.ID])
		}
		return err
	})
	return stored.ZeroOnError(picked, err)
}

// forList opens the file only of a referral of which the partner may hear. Of the others, the card has all that is shown.
func (s *PartnerService) forList(tx domain.Tx, a Agent, k Card, known senders) (*record, error) {
	rec := &record{Card: k, sender: a.Partner}
	if k.Consent != "" && !k.Shredded || rec.partnerHears() {
		return s.completeFrom(tx, k, known)
	}
	return rec, nil
}

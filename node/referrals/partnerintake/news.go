package partnerintake

import (
	"cmp"
	"context"
	"fmt"

	"serasi/node/domain"
)

// News is one thing that a partner's program can read of a referral now.
type News struct {
	Referral ID
	Kind     string // one of NewsKinds
	Mark     string // tells it from other news of its kind, before or later; it may be shown only as a digest

	of domain.CaseID // for the audit trail
}

// NewMessage is the kind of news that the balai has written to the partner.
const NewMessage = "message"

// NewsKinds are in the order in which they usually come.
var NewsKinds = []string{string(Received), NewMessage, string(Accepted), string(Declined), "served", "referred", "left", string(Withdrawn)}

// newsOf looks only at what shownToPartner gives. That the balai has answered is no news by itself: of a referral
// that is veiled, the news are the same before and after.
func newsOf(rec *record) []News {
	r := rec.shownToPartner()
	all := []News{{Referral: r.ID, Kind: string(Received)}}
	add := func(kind string, mark ...any) { all = append(all, News{r.ID, kind, fmt.Sprint(mark...), rec.Case}) }
	for i, m := range r.Messages {
		if m.FromBalai {
			add(NewMessage, i, m.At.UnixNano())
		}
	}
	if r.State == Declined || r.State == Withdrawn {
		add(string(r.State))
	}
	p := r.Progress
	for kind, day := range map[string]domain.Day{string(Accepted): p.Accepted, "served": p.Served, "referred": p.Referred, "left": p.Left} {
		if day != "" && r.State == Accepted {
			add(kind, rec.Consent, day) // after a second consent, the partner is told again
		}
	}
	return all
}

// NewsFor returns, in no order, all that the program of a partner can read of some referrals or, without ids, of all.
// Nothing of it may leave but through TellNews. The error is Unavailable just after a start; with any
// other come the news of the referrals that could be read.
func (s *PartnerService) NewsFor(tx domain.Tx, partner domain.BalaiCode, ids ...ID) (all []News, err error) {
	if err := s.KnowsNews(); err != nil {
		return nil, err
	}
	var cards []Card
	if len(ids) == 0 {
		cards, err = allCards(tx)
	} else {
		cards, err = cardsByID(tx, domain.StringsOf(ids...))
	}
	a := Agent{Role: Program, actor: domain.Actor{User: domain.UserID(digestOf("program", s.cfg.Balai, partner))}}
	a.Partner.Code = partner
	for _, k := range cards {
		if !a.sees(k) {
			continue
		}
		if rec, failed := s.complete(tx, k); failed != nil {
			err = cmp.Or(err, failed)
		} else if s.visible(a, rec) {
			all = append(all, newsOf(rec)...)
		}
	}
	return all, err
}

// ofNews is what the audit trail calls the news of referrals.
const ofNews = "news of referrals"

// TellNews lets pick choose what a program is about to be told. It returns once that is in the audit trail, with a
// line for each case.
func (s *PartnerService) TellNews(ctx context.Context, a Agent, pick func(domain.Tx) ([]News, error)) error {
	return s.read(ctx, a, MayDraft, ofNews, func(tx *domain.GuardedTx) error {
		told, err := pick(tx)
		for _, n := range told {
			tx.AlsoAbout(n.of)
		}
		if len(told) == 1 {
			tx.Line.Why = string(told[0].Referral)
		}
		return err
	})
}

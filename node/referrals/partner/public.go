package partner

import (
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// wrongCode is the answer to every code that opens nothing, whatever the cause,
// so that guesses learn nothing.
func wrongCode() error {
	return domain.JoinFieldErrors(domain.FieldError{
		Field: "code",
		Words: "opens no letter that waits for an answer; check it against the letter, or call the balai",
	})
}

// Note returns what the public page shows of the letter with a reply code:
// nothing of the person it is about. Source is the address the question comes
// from, which is counted and never stored.
//
// The error is Invalid for a code that opens nothing, and TooMany.
func (r *Register) Note(_ context.Context, source, code string) (n referral.PartnerReferralNote, err error) {
	err = r.cfg.Store.View(func(tx domain.Tx) error {
		o, err := r.byCode(tx, source, code)
		if err == nil {
			n = referral.PartnerReferralNote{
				From:     r.cfg.Balai,
				To:       o.Name,
				At:       o.At,
				Due:      o.Due,
				Answered: o.State == referral.OutsideAnswered,
			}
		}
		return err
	})
	return n, err
}

// ReplyTo files what the partner answers with its code.
func (r *Register) ReplyTo(ctx context.Context, source, code string, in referral.Reply) error {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return err
	}
	line := domain.Actor{Via: "partner"}.Did("partner answers", "answer of a partner")
	return r.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		o, err := r.byCode(tx, source, code)
		if err != nil {
			return err
		}
		line.Case, line.Handoff = o.Case, o.ID
		if err := r.FileReply(tx, o, in); err != nil {
			return err
		}
		return r.cfg.Record(tx, line)
	})
}

// FileReply stores the partner's own answer to o. The caller has made sure who answers, and writes the audit line.
func (r *Register) FileReply(tx domain.Tx, o referral.PartnerReferral, in referral.Reply) error {
	in.By, in.At = "", r.now()
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return err
	}
	if err := r.setReply(&o, in); err != nil {
		return err
	}
	o.Version++
	return r.putOutside(tx, o)
}

// OpenLettersTo returns the referrals that p may read and answer with an account, the newest first.
// All others reach it on paper only: those of secret cases, and those without a consent that holds now.
func (r *Register) OpenLettersTo(tx domain.Tx, p Partner) (list []referral.PartnerReferral, err error) {
	err = outsideIndexTable.Each(tx, domain.NodeOwner, "", func(id string, m indexRow) error {
		if !m.isOpenTo(p) {
			return nil
		}
		o, found, err := r.OpenLetterTo(tx, p, domain.HandoffID(id))
		if found {
			list = append(list, o)
		}
		return err
	})
	slices.SortFunc(list, func(a, b referral.PartnerReferral) int { return b.At.Compare(a.At) })
	return list, err
}

func (m indexRow) isOpenTo(p Partner) bool {
	return m.To == p.Code && matchesState("open", referral.PartnerReferral{State: m.State})
}

// OpenLetterTo returns one of the referrals that OpenLettersTo lists.
func (r *Register) OpenLetterTo(tx domain.Tx, p Partner, id domain.HandoffID) (none referral.PartnerReferral, found bool, err error) {
	if !domain.IsID(string(id)) {
		return none, false, nil
	}
	var m indexRow
	if _, err := outsideIndexTable.Get(tx, domain.NodeOwner, id, &m); err != nil || !m.isOpenTo(p) {
		return none, false, err
	}
	tx = domain.UnguardedTx(tx) // no authorizer knows a partner: the person's consent decides
	o, err := loadOutside(tx, m.Case, id)
	if errors.Is(err, domain.NotFound) { // erased
		return none, false, nil
	} else if err != nil {
		return none, false, err
	}
	permit, may, err := r.cfg.Cases.MayRead(tx, o.Case, disclosure.Partner(r.cfg.Balai, o.Partner, o.Name, domain.ByConsent).IsNamedIn)
	if !may {
		return none, false, err
	}
	return r.forPartner(tx, permit, o)
}

// forPartner returns o once it is signed, and while this balai has the case.
func (r *Register) forPartner(
	tx domain.Tx, permit disclosure.DisclosurePermit, o referral.PartnerReferral,
) (none referral.PartnerReferral, found bool, err error) {
	if found = permit.Covers(o.Case) && permit.Case().State != domain.HandedOver; found && o.SignedLater {
		found, err = isSigned(tx, o)
	}
	if !found {
		return none, false, err
	}
	return r.withOverdue(o), true, err
}

// byCode finds the letter that waits under a code, and counts those that are
// wrong.
func (r *Register) byCode(tx domain.Tx, source, code string) (o referral.PartnerReferral, err error) {
	if !r.tries.allowed(source, r.now()) {
		return o, domain.TooMany.Because("too many wrong codes; try again in an hour")
	}
	o, err = findByCode(tx, code)
	if errors.Is(err, domain.NotFound) {
		r.tries.wrong(source, r.now())
		return referral.PartnerReferral{}, wrongCode()
	}
	return o, err
}

func findByCode(tx domain.Tx, code string) (o referral.PartnerReferral, err error) {
	tidied, ok := normalizeCode(code)
	if !ok {
		return o, errNoLetter
	}
	id, err := access.OpenCode(tx, replyCodes, hashOf(tidied))
	if err != nil {
		return o, err
	}
	m, err := indexRowOf(tx, domain.HandoffID(id))
	if err != nil {
		return o, err
	}
	return loadOutside(tx, m.Case, domain.HandoffID(id))
}

package partner

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
)

// shares say which partners have a letter about a person.
func (r *Register) shares() []feature.Share {
	return []feature.Share{
		{Way: wayLetter, Hears: feature.SubjectNoticeKinds, Given: lettersOf},
		{Way: wayLetter, Hears: []feature.SubjectNoticeKind{feature.Correction}, Given: r.addresseesOf},
	}
}

const wayLetter = "letter"

// lettersOf counts a referral that was recalled too: the paper is still there.
func lettersOf(tx domain.Tx, c domain.Case) (list []feature.Holding, _ error) {
	sent, err1 := referral.OutsidesTable.Rows(tx, c.ID)
	letters, err2 := letter.LettersTable.Rows(tx, c.ID)
	if len(sent) == 0 {
		return nil, err1
	}
	p, err3 := domain.PersonOf(tx, c)
	for _, o := range sent {
		paper, signed := domain.First(letters, func(l letter.Letter) bool { return l.Handoff == o.ID && l.State.Final() })
		if o.SignedLater && !signed && o.Reply == nil { // it has not left the office
			continue
		}
		list = append(list, feature.Holding{
			Thing: feature.Thing{Way: wayLetter, Ref: string(o.ID)}, Holder: o.Partner, Partner: o.Name, Since: o.At,
			Paper: paper.Number, Idle: o.State == referral.OutsideRecalled, Unaware: c.NeedsGrant(),
			Kinds: kindsIn(letters, o.ID, p), Basis: o.Letter.Basis,
		})
	}
	return list, errors.Join(err1, err2, err3)
}

// kindsIn returns the kinds of claim in the letters of a referral. One without a stored letter named the person at least.
func kindsIn(letters []letter.Letter, id domain.HandoffID, p domain.Person) []domain.DetailKind {
	var kinds []domain.DetailKind
	for _, l := range letters {
		if l.Handoff == id && l.State.Final() {
			kinds = append(kinds, l.Gave(p)...)
		}
	}
	if len(kinds) == 0 {
		return []domain.DetailKind{domain.DetailName, domain.DetailBorn}
	}
	return kinds
}

// addresseesOf lists the offices that got a signed letter without a referral, such as a social report. Their typed
// name may tell of the person, and a list of holders outlives an erasure. So each is called after its first letter.
func (r *Register) addresseesOf(tx domain.Tx, c domain.Case) (list []feature.Holding, _ error) {
	letters, err := letter.LettersTable.Rows(tx, c.ID)
	letters = slices.DeleteFunc(letters, func(l letter.Letter) bool {
		neverLeft := !l.State.Final() || !l.Revoked.IsZero() && l.State != letter.Delivered
		return neverLeft || l.Handoff != "" || l.To.Private || l.Balai != r.cfg.Balai
	})
	if err != nil || len(letters) == 0 {
		return nil, err
	}
	slices.SortStableFunc(letters, func(a, b letter.Letter) int { return a.Created.Compare(b.Created) })
	p, err := domain.PersonOf(tx, c)
	for _, l := range letters {
		first, _ := domain.First(letters, func(other letter.Letter) bool { return strings.EqualFold(other.To.Name, l.To.Name) })
		list = append(list, feature.Holding{
			Thing:   feature.Thing{Way: wayLetter, Ref: string(l.ID)},
			Holder:  domain.BalaiCode(strings.ToUpper(fmt.Sprintf("S%.7s", first.ID))),
			Partner: "Penerima surat " + first.Number,
			Since:   l.Signed(),
			Paper:   l.Number,
			Unaware: c.NeedsGrant(),
			Kinds:   l.Gave(p),
			Basis:   domain.ByPublicTask, // as the letter, which needed no consent
		})
	}
	return list, err
}

// openReferrals keeps a case from moving in a merger until the partner's answer is read, because that answer would
// come to this balai.
var openReferrals = feature.TableHooks{
	Table: table.Outsides,
	Unfinished: feature.UnfinishedWhere(referral.OutsidesTable, func(o referral.PartnerReferral) (bool, []domain.CaseID) {
		return o.State == referral.OutsideSent || o.State == referral.OutsideAnswered, []domain.CaseID{o.Case}
	}),
}

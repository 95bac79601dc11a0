package datarights_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

func (b *balai) claim(claims ...domain.IdentityDetail) {
	b.pass(time.Minute)
	_, _, err := b.cases.AddClaims(ctx, worker, b.id, claims)
	b.is(nil, err)
	b.settle()
}

func TestEveryKindOfClaimIsCorrectedWhereItWasGiven(t *testing.T) {
	special := map[domain.DetailKind][2]string{
		domain.DetailBorn: {"1970", "1971"}, domain.DetailSex: {"L", "P"}, domain.DetailRegion: {"33.72", "33.71"},
		domain.DetailName: {"Paimen", "Paimin"},
	}
	for _, kind := range domain.DetailKinds() {
		t.Run(string(kind), func(t *testing.T) {
			values, isSpecial := special[kind]
			if !isSpecial {
				values = [2]string{"080000000001", "080000000007"}
			}
			w, mgl, _, srk := newWorld(t)
			srk.claim(domain.IdentityDetail{Kind: kind, Value: values[0]})
			w.want("0", srk.count())
			srk.writeToHospital(true)
			mgl.writeToHospital(true)
			srk.more[0].Kinds, mgl.more[0].Kinds = []domain.DetailKind{kind}, nil
			srk.claim(domain.IdentityDetail{Kind: kind, Value: values[1]})
			mgl.decide(feature.Correction, "")
			w.want("done, MGL:done, BTR:waiting, M00001:to write", srk.states(feature.Correction))
			w.want(values[1], rows[domain.Person](mgl, table.Persons)[0].Value(kind))
			w.want(values[1], must(srk.service.Letter(ctx, dpo, srk.notice(feature.Correction).ID, hospital)).News.Claims[0].Value)
		})
	}
}

func TestACorrectionTellsNothingThatWasNotGiven(t *testing.T) {
	w, _, _, srk := newWorld(t)
	srk.writeToHospital(true)
	srk.claim(domain.IdentityDetail{Kind: domain.DetailName, Value: "Paimin"},
		domain.IdentityDetail{Kind: domain.DetailDomicile, Value: "Rumah Aman"})
	paper := must(srk.service.Letter(ctx, dpo, srk.notice(feature.Correction).ID, hospital))
	said := strings.Join(w.wire, "")
	w.want("1 true false", len(paper.News.Claims), strings.Contains(said, "Paimin"), strings.Contains(said, "Rumah Aman"))
}

func TestALetterThatHasNotLeftGivesWayToTheNextCorrection(t *testing.T) {
	w, _, _, srk := newWorld(t)
	srk.writeToHospital(true)
	srk.claim(domain.IdentityDetail{Kind: domain.DetailName, Value: "Paimin"}, domain.IdentityDetail{Kind: domain.DetailBorn, Value: "1971"})
	first := srk.notice(feature.Correction).ID
	srk.claim(domain.IdentityDetail{Kind: domain.DetailName, Value: "Paiman"})
	left := must(srk.service.Letter(ctx, dpo, first, hospital)).News.Claims
	w.want("1 1971", len(left), left[0].Value)
	srk.claim(domain.IdentityDetail{Kind: domain.DetailBorn, Value: "1972"})
	w.is(domain.Conflict, errorOf(srk.service.Letter(ctx, dpo, first, hospital)))
}

func TestACorrectionGoesOnTheBasisOfWhatItCorrects(t *testing.T) {
	w, _, _, srk := newWorld(t)
	consent := srk.writeToHospital(false)
	srk.more[0].Basis = domain.ByVitalInterest
	srk.correct("Paimin")
	w.want("done, MGL:waiting, BTR:waiting, M00001:to write", srk.states(feature.Correction))
	srk.put(table.Consents, string(consent.ID), consent)
	srk.withdraw(consent.ID)
	w.want("done, MGL:waiting, BTR:waiting, M00001:withheld", srk.states(feature.Correction))
}

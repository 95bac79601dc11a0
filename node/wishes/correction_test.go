package wishes_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/room"
)

func (b *balai) claim(claims ...casework.Claim) {
	b.pass(time.Minute)
	_, _, err := b.cases.AddClaims(ctx, worker, b.id, claims)
	b.is(nil, err)
	b.settle()
}

func TestEveryKindOfClaimIsCorrectedWhereItWasGiven(t *testing.T) {
	special := map[casework.ClaimKind][2]string{
		casework.ClaimBorn: {"1970", "1971"}, casework.ClaimSex: {"L", "P"}, casework.ClaimRegion: {"33.72", "33.71"},
		casework.ClaimName: {"Paimen", "Paimin"},
	}
	for _, kind := range casework.ClaimKinds() {
		t.Run(string(kind), func(t *testing.T) {
			values, isSpecial := special[kind]
			if !isSpecial {
				values = [2]string{"080000000001", "080000000007"}
			}
			w, mgl, _, srk := newWorld(t)
			srk.claim(casework.Claim{Kind: kind, Value: values[0]})
			w.want("0", srk.count())
			srk.writeToHospital(true)
			mgl.writeToHospital(true)
			srk.more[0].Kinds, mgl.more[0].Kinds = []casework.ClaimKind{kind}, nil
			srk.claim(casework.Claim{Kind: kind, Value: values[1]})
			mgl.decide(room.Correction, "")
			w.want("done, MGL:done, BTR:waiting, M00001:to write", srk.states(room.Correction))
			w.want(values[1], rows[casework.Person](mgl, table.Persons)[0].Value(kind))
			w.want(values[1], must(srk.room.Letter(ctx, dpo, srk.wish(room.Correction).ID, hospital)).News.Claims[0].Value)
		})
	}
}

func TestACorrectionTellsNothingThatWasNotGiven(t *testing.T) {
	w, _, _, srk := newWorld(t)
	srk.writeToHospital(true)
	srk.claim(casework.Claim{Kind: casework.ClaimName, Value: "Paimin"}, casework.Claim{Kind: casework.ClaimDomicile, Value: "Rumah Aman"})
	paper := must(srk.room.Letter(ctx, dpo, srk.wish(room.Correction).ID, hospital))
	said := strings.Join(w.wire, "")
	w.want("1 true false", len(paper.News.Claims), strings.Contains(said, "Paimin"), strings.Contains(said, "Rumah Aman"))
}

func TestALetterThatHasNotLeftGivesWayToTheNextCorrection(t *testing.T) {
	w, _, _, srk := newWorld(t)
	srk.writeToHospital(true)
	srk.claim(casework.Claim{Kind: casework.ClaimName, Value: "Paimin"}, casework.Claim{Kind: casework.ClaimBorn, Value: "1971"})
	first := srk.wish(room.Correction).ID
	srk.claim(casework.Claim{Kind: casework.ClaimName, Value: "Paiman"})
	left := must(srk.room.Letter(ctx, dpo, first, hospital)).News.Claims
	w.want("1 1971", len(left), left[0].Value)
	srk.claim(casework.Claim{Kind: casework.ClaimBorn, Value: "1972"})
	w.is(casework.Conflict, errorOf(srk.room.Letter(ctx, dpo, first, hospital)))
}

func TestACorrectionGoesOnTheBasisOfWhatItCorrects(t *testing.T) {
	w, _, _, srk := newWorld(t)
	consent := srk.writeToHospital(false)
	srk.more[0].Basis = casework.ByVitalInterest
	srk.correct("Paimin")
	w.want("done, MGL:waiting, BTR:waiting, M00001:to write", srk.states(room.Correction))
	srk.put(table.Consents, string(consent.ID), consent)
	srk.withdraw(consent.ID)
	w.want("done, MGL:waiting, BTR:waiting, M00001:withheld", srk.states(room.Correction))
}

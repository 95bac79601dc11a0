package handoff

import (
	"encoding/json"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps/families"
)

func FuzzFamilyOfAnOffer(f *testing.F) {
	own, other := strings.Repeat("a", 32), strings.Repeat("b", 32)
	f.Add(`{"links":[{"handle":"` + other + `","relations":[{"kind":"child"},{"kind":"boss"},{"kind":"ward","other":"x"}]}]}`)
	f.Add(`{"links":[{"handle":"` + own + `","relations":[{"kind":"child"}]},{"handle":"x"}],"household":[{"sex":"<b>"}]}`)
	f.Fuzz(func(t *testing.T, text string) {
		var offer record.SealedOffer
		if json.Unmarshal([]byte(text), &offer) != nil {
			return
		}
		for i, m := range offer.ClippedSummary().Household {
			if i >= referral.MaxHousehold || len(m.Sex) > 1 || len(m.AgeBand) > 5 {
				t.Errorf("member %d is kept: %+v", i, m)
			}
		}
		for i, l := range families.WellFormedLinks(offer.Links, own) {
			for _, r := range l.Relations {
				if i >= families.MaxLinks || l.Handle == own || !domain.IsID(l.Handle) || r.Other != "" || !r.IsWellFormed() {
					t.Errorf("link %d is kept: %+v", i, l)
				}
			}
		}
	})
}

func TestAnOlderNodeReadsTheSizeOfAFamilyAsText(t *testing.T) {
	sum := referral.Summary{Journey: "kursi roda", Household: make([]referral.AccompanyingMember, 3)}
	text, err := json.Marshal(record.SealedOffer{Summary: sum.InWords()})
	var old struct{ Journey string }
	if err != nil || json.Unmarshal(text, &old) != nil || old.Journey != "Satu keluarga: 4 orang.\nkursi roda" {
		t.Errorf("an older node reads %q: %v", old.Journey, err)
	}
}

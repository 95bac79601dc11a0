package partner_test

import (
	"maps"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
)

func TestALetterCountsInTheMinistrysField(t *testing.T) {
	w := open(t)
	in := letter(w.hospital().Code)
	for _, in.Bidang = range []referral.Bidang{"", referral.Protection} {
		if _, err := w.Refer(t.Context(), head, w.theCase(domain.Open, in.Partner), in); err != nil {
			t.Fatal(err)
		}
	}
	var got map[string]int
	err := w.store.View(func(tx domain.Tx) (err error) {
		got, err = care.MonthCounts(tx, "2026-03")
		return err
	})
	if want := map[string]int{"referred.rehabilitasi": 1, "referred.jaminan": 1}; err != nil || !maps.Equal(got, want) {
		t.Errorf("the month has %v, want %v: %v", got, want, err)
	}
}

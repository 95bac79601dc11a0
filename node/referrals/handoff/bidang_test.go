package handoff_test

import (
	"maps"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

func TestEachPersonOfferedCountsInTheMinistrysField(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, _, _ := offeredTransfer(t) // names no field
		two := letter("SRK", mgl.open("SRK"), mgl.open("SRK"))
		two.Bidang = referral.Protection
		mgl.offer(two)
		mgl.wantError(store{mgl.disk, &life{}}.View(func(tx domain.Tx) error {
			got, err := care.MonthCounts(tx, "2026-03")
			if want := map[string]int{"referred.rehabilitasi": 1, "referred.jaminan": 2}; !maps.Equal(got, want) {
				t.Errorf("the month has %v, want %v", got, want)
			}
			return err
		}), nil)
	})
}

package format_test

import (
	"testing"

	"serasi/node/web/parts/format"
)

func TestAmountsAreReadAsOfficesTypeThem(t *testing.T) {
	for typed, want := range map[string]string{
		"Rp 300.000,-": "300000", "Rp. 300.000.-": "300000", "rp300000": "300000", "IDR 1,250,000.00": "1250000", "300 000": "300000",
		"Rp\u00a01.500.000,00": "1500000", "12": "12", "1.5": "1.5", "2,500": "2,500", "Rp 300.000,50": "Rp 300.000,50", "300rb": "300rb",
	} {
		if got := format.PlainAmount(typed); got != want {
			t.Errorf("%q is read as %q, want %q", typed, got, want)
		}
	}
}

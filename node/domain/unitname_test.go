package domain_test

import (
	"testing"

	"serasi/node/domain"
)

func TestTheUnitIsRenamedOnlyWhereItIsAWord(t *testing.T) {
	sentra := domain.Indonesian.WithUnit("sentra")
	for text, want := range map[string]string{
		"Balai ini dan kepala balainya.":     "Sentra ini dan kepala sentranya.",
		"antarbalai, balai-balai, BALAI|JAM": "antarsentra, sentra-sentra, SENTRA|JAM",
		"Ke balai {{.balai}}":                "Ke sentra {{.balai}}",
		"[balai](menyiapkan-balai.md)":       "[sentra](menyiapkan-balai.md)",
	} {
		if got := sentra.NameUnit(text); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		for _, other := range []domain.Language{sentra.WithUnit(""), domain.English.WithUnit("sentra")} {
			if got := other.NameUnit(text); got != text {
				t.Errorf("%s changes %q to %q", other, text, got)
			}
		}
	}
	const typed = "{balai} balai.crt https://serasi.balai.example --balai “libur balai” `kepala balai` <!--role.kepala balai-->"
	if got := sentra.NameUnit(typed); got != typed {
		t.Errorf("what must be typed became %q", got)
	}
}

func TestAnErrorRenamesTheUnitAndKeepsItsValues(t *testing.T) {
	sentra := domain.Indonesian.WithUnit("sentra")
	for english, want := range map[string]string{
		"The servers of 3 balai have a critical fault":  "Server 3 sentra mengalami gangguan",
		"The server of Balai Desa has a critical fault": "Server Balai Desa mengalami gangguan",
		"ditulis di balai desa":                         "ditulis di balai desa",
	} {
		if got := sentra.Words(english); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

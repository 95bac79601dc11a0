package letter_test

import (
	"strings"
	"testing"

	"serasi/node/domain/danger"
	"serasi/node/domain/referral"
)

func TestAReferralLetterSaysWhatItAsksAndHowUrgently(t *testing.T) {
	w := newWorld(t)
	for _, tt := range []struct {
		change func(*referral.Handoff)
		says   []string
	}{
		{func(h *referral.Handoff) { h.Residential = true }, []string{"Sifat: Biasa", "menyediakan satu tempat tidur"}},
		{func(h *referral.Handoff) { h.Kind = referral.Referral }, []string{"Sifat: Biasa", "memberikan layanan"}},
		{func(h *referral.Handoff) { h.Summary.Dangers = []danger.Kind{danger.Threat} }, []string{"Sifat: Segera", "mendesak", "layanannya."}},
	} {
		h := w.offered(w.newCase("Rahmawati Contoh"), referral.Out, "queued")
		tt.change(&h)
		text := w.along(head, h, "offer", referral.StepInput{}).Letter.Plain(1000)
		for _, want := range tt.says {
			if !strings.Contains(text, want) {
				t.Errorf("the letter lacks %q:\n%s", want, text)
			}
		}
	}
}

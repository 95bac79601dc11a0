package pages_test

import (
	"testing"
	"time"

	"serasi/node/domain/referral"
)

func TestPageSaysWhatBecameOfAnUnreadableOffer(t *testing.T) {
	w, d, id := statusWorld(t)
	for _, tt := range []struct {
		box    referral.Box
		resend referral.Resend
		want   []string
	}{
		{referral.In, referral.Resend{Incoming: referral.ResendWaiting}, []string{"mengirim ulang surat", "Isinya sedang dikirim ulang."}},
		{referral.In, referral.Resend{Incoming: referral.ResendFailed}, []string{"sebelum langkah berikutnya", "dibaca di balai ini"}},
		{referral.Out, referral.Resend{Outgoing: referral.ResendWaiting}, []string{"sedang dikirim ulang ke"}},
		{referral.Out, referral.Resend{Outgoing: referral.ResendFailed}, []string{"tarik rujukan ini dan buat yang baru"}},
	} {
		d.H = ex("").seenFrom(tt.box, id)
		d.H.Resend, d.H.Ticks.Read = tt.resend, time.Time{}
		if tt.box == referral.In {
			d.H.Summary = nil
			saying("offer", referral.UnreadableText)(&d.H)
		}
		page := w.Get(handoffPath)
		for _, want := range tt.want {
			w.See(page, want)
		}
		w.SeeNone(page, "cannot be opened")
		w.SeeNone(page, "Belum ada tanda bahwa rujukan ini dibaca")
	}
}

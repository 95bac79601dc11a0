package browser_test

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/testdata/long"
)

func TestAReferralIsOneShortPageAndItsLetterOneSheet(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	srk := startChecked(t, "SRK", "MGL", "GWA", "BTR", "BKS").Of("SRK")
	const sentence = "Perlu latihan berjalan dan pendampingan keluarga setiap hari. "
	c := srk.Edit(srk.Open("Wagiyo Contoh", map[string]any{"need": sentence}), domain.Patch{Alert: new("Mudah kejang.")})
	p := open(t, srk)
	p.signIn("head")
	p.visit("/kasus/" + string(c.ID) + "/rujuk")
	p.see("Yang menjawab", "Perlu latihan berjalan")
	p.endsAbove(1240, "main button.main") // three balai, the kind, health and the consent

	const sheetWidth, sheetHeight = 658, 1016 // pixels of A4 inside the margins of a letter
	p.width(sheetWidth)
	ask(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	for _, sentences := range []int{1, 3, 6} {
		text := strings.Repeat(sentence, sentences)
		h := srk.Offer(srk.Open("Wagiyo Contoh", nil).ID, "BTR", map[string]any{
			"reason": text, "wanted": text, "given": text, "health": text, "journey": text,
		})
		var letters domain.Page[letter.Card]
		srk.Must("head", "GET", "/letters?handoff="+string(h.ID), nil, &letters)
		p.visit("/surat/" + string(letters.Items[0].ID))
		p.endsAbove(sheetHeight, ".letter > :nth-last-child(1 of :not(.annex))")
	}
}

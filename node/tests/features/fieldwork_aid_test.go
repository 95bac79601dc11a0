package features_test

import (
	"strings"
	"testing"

	"serasi/node/care/fieldwork"
)

func TestAidThatAnotherPhoneSentWaits(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		id := b.open("Paimin").ID
		give := func(item string) {
			b.TakeAlong("worker", id).Send(fieldEntry{Kind: fieldwork.KindService, Case: id, Values: values(
				"component", "K7", "base", "keluarga", "activity", "Alat bantu", "item", item, "value", "1500000")})
		}
		give("kursi roda")
		give("kruk")
		give("Kursi  Roda.")
		waiting := b.waiting("worker", fieldwork.RepeatedAid)[0]
		b.wantIn(b.read("worker", "/field/entries/"+waiting.ID), `"earlier":[{`, `"item":"kursi roda"`)
		if strings.Contains(b.part(id, "services"), "Roda.") {
			t.Error("the second wheelchair is filed before anybody has looked")
		}
		b.accept("worker", fieldwork.RepeatedAid)
		b.wantIn(b.part(id, "services"), "Roda.")
	})
}

package care_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func TestAnItemIsKnownInAnySpelling(t *testing.T) {
	for pair, want := range map[[2]string]bool{
		{"kursi roda", " Kursi  RODA."}: true, {"kursi roda", "kursiroda"}: true, {"kursi roda", "Bantuan kursi-roda anak"}: true,
		{"kursi roda", "korsi roda"}: true, {"kursi roda", "krusi roda"}: true, {"kursi roda", "koersi roda"}: true,
		{"kursi roda", "kursi rod"}: true, {"kaca mata", "Kacamata baca"}: true, {"Beras 10 kg", "5kg beras"}: true,
		{"tongkat", "tongkaz"}: true, {"Bantuan", "bantuan"}: true,
		{"kursi roda", "kursi lipat"}: false, {"kasur", "kapur"}: false, {"sepatu", "sepeda"}: false, {"kaki palsu", "gigi palsu"}: false,
		{"Bantuan beras", "Bantuan kasur"}: false, {"Bantuan", "Bantuan kasur"}: false, {"", ""}: false, {"", "kasur"}: false,
	} {
		if care.SameItem(pair[0], pair[1]) != want || care.SameItem(pair[1], pair[0]) != want {
			t.Errorf("%q: want %v", pair, want)
		}
	}
}

func TestRoutineAidIsOnlyDoubtedOnTheSameDay(t *testing.T) {
	for _, tt := range []struct {
		days []domain.Day
		want bool
	}{
		{nil, false},
		{[]domain.Day{"2024-01-10"}, true},
		{[]domain.Day{"2024-01-10", "2025-06-01"}, true},
		{[]domain.Day{"2026-05-10", "2026-05-10"}, true},
		{[]domain.Day{"2026-04-10", "2026-05-10"}, false},
		{[]domain.Day{"2026-04-10", "2026-05-10", "2026-06-10"}, true},
	} {
		var earlier []care.ReceivedAid
		for _, day := range tt.days {
			earlier = append(earlier, care.ReceivedAid{Day: day})
		}
		if got := care.IsUnexpectedRepeat(earlier, "2026-06-10"); got != tt.want {
			t.Errorf("after %v: %v", tt.days, got)
		}
	}
}

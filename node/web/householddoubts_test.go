package web_test

import (
	"net/http"
	"testing"

	"serasi/node/casework"
)

func TestThePageAsksAboutASecondHead(t *testing.T) {
	w := newStrictWorld(t, ani)
	c := w.open(casework.NotUrgent, named("Keluarga Darmo"))
	at := "/kasus/" + string(c.ID) + "/anggota/baru"
	head := func(name string, more ...string) []string {
		return append(more, "name", name, "role", "head", "since.d", "1", "since.m", "11", "since.y", "2026")
	}
	w.post(at, head("Darmo")...)
	if a := w.post(at, head("Karto")...); a.StatusCode != http.StatusUnprocessableEntity || !a.has("sudah punya kepala") || !a.has(`name="sure"`) {
		t.Fatalf("a second head: %d", a.StatusCode)
	}
	w.post(at, head("Karto", "sure", "ya")...)
	if doubts, err := w.load.HouseholdDoubts(t.Context(), ani, c.ID); err != nil || len(doubts) != 1 || doubts[0].Doubt != "second head" {
		t.Errorf("after the tick: %v, %v", doubts, err)
	}
}

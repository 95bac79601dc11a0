package pages_test

import (
	"net/http"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestThePageAsksAboutASecondHead(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Keluarga Darmo"))
	at := "/kasus/" + string(c.ID) + "/anggota/baru"
	head := func(name string, more ...string) []string {
		return append(more, "name", name, "role", "head", "since.d", "1", "since.m", "11", "since.y", "2026")
	}
	w.Post(at, head("Darmo")...)
	if a := w.Post(at, head("Karto")...); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("sudah punya kepala") || !a.Has(`name="sure"`) {
		t.Fatalf("a second head: %d", a.StatusCode)
	}
	w.Post(at, head("Karto", "sure", "ya")...)
	if doubts, err := w.Cases.HouseholdDoubts(t.Context(), webtest.Ani, c.ID); err != nil || len(doubts) != 1 || doubts[0].Doubt != "second head" {
		t.Errorf("after the tick: %v, %v", doubts, err)
	}
}

package pages_test

import (
	"regexp"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/tests/webtest"
)

func TestAGroupHandoverNamesWhoStaysBehind(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	w := webtest.New(t, webtest.WithHandoffs(d), func(c *webtest.Config) {
		c.Allowed = func(domain.Actor, domain.Action) bool { return true }
	})
	open := func(name string) string { return string(w.OpenCase(domain.NotUrgent, webtest.Named(name)).ID) }
	mother, boy, baby := open("Marni"), open("Rizal"), open("Arif")
	w.SignIn()
	for _, child := range []string{boy, baby} {
		w.Post("/kasus/"+mother+"/kerabat", "other", child, "kind", "child")
	}
	send := func(group []string, more ...string) webtest.Answer {
		for _, id := range group {
			more = append(more, "cases", id, "dasar."+id, string(domain.ByVitalInterest), "alasan."+id, "banjir")
		}
		return w.Post("/rujukan/kolektif", append(more,
			"to", "MGL", "kind", string(referral.Transfer), "reason", "penuh", "wanted", "tempat", "residential", "1")...)
	}
	asked := send([]string{mother, boy})
	w.See(asked, "Bila Marni pindah, mereka tetap di sini", `href="/kasus/`+baby+`"`, `href="#f-tetap"`)
	w.SeeNone(asked, `href="/kasus/`+boy+`"`, "Bila Rizal pindah")
	seen := regexp.MustCompile(`name="tetap" value="(\w+)"`).FindStringSubmatch(asked.HTML)
	if seen == nil {
		t.Fatal("there is nothing to confirm")
	}
	w.See(send([]string{mother, baby}, "tetap", seen[1]), `href="/kasus/`+boy+`"`)
	if len(d.Offered.Cases) > 0 {
		t.Fatal("sent before anybody saw who stays")
	}
	if send([]string{mother, boy}, "tetap", seen[1]); len(d.Offered.Cases) != 2 {
		t.Errorf("after the answer %d are offered", len(d.Offered.Cases))
	}
	if send([]string{mother, boy, baby}); len(d.Offered.Cases) != 3 {
		t.Error("a family that travels together is asked about")
	}
}

func TestARelativeWhoMovedKeepsALine(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	child, aunt := w.OpenCase(domain.NotUrgent, webtest.Named("Rizal")), w.OpenCase(domain.NotUrgent, webtest.Named("Sumarni"))
	at := "/kasus/" + string(child.ID)
	w.See(w.Post(at+"/kerabat", "other", string(aunt.ID), "kind", "guardian"), "Juga dilayani di sini")
	aunt.State, aunt.To, aunt.Ended = domain.HandedOver, "MGL", w.Now
	w.Put(table.Cases, string(aunt.ID), string(aunt.ID), aunt)
	page := w.Get(at + "/orang")
	w.See(page, "walinya", "Dilayani di Sentra Antasena sejak 22 November 2026", "Sekarang tidak ada wali")
	w.SeeNone(page, "Juga dilayani di sini")
}

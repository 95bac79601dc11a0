package web_test

import (
	"regexp"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/web"
)

func TestAGroupHandoverNamesWhoStaysBehind(t *testing.T) {
	d := &tray{h: offered()}
	w := newWorld(t, desks(d), func(c *web.Config) {
		c.Allowed = func(casework.Actor, casework.Action) bool { return true }
	})
	open := func(name string) string { return string(w.open(casework.NotUrgent, named(name)).ID) }
	mother, boy, baby := open("Marni"), open("Rizal"), open("Arif")
	w.signIn()
	for _, child := range []string{boy, baby} {
		w.post("/kasus/"+mother+"/kerabat", "other", child, "kind", "child")
	}
	send := func(group []string, more ...string) answer {
		for _, id := range group {
			more = append(more, "cases", id, "dasar."+id, string(casework.ByVitalInterest), "alasan."+id, "banjir")
		}
		return w.post("/rujukan/kolektif", append(more,
			"to", "MGL", "kind", string(referral.Transfer), "reason", "penuh", "wanted", "tempat", "residential", "1")...)
	}
	asked := send([]string{mother, boy})
	w.see(asked, "Bila Marni pindah, mereka tetap di sini", `href="/kasus/`+baby+`"`, `href="#f-tetap"`)
	w.seeNone(asked, `href="/kasus/`+boy+`"`, "Bila Rizal pindah")
	seen := regexp.MustCompile(`name="tetap" value="(\w+)"`).FindStringSubmatch(asked.body)
	if seen == nil {
		t.Fatal("there is nothing to confirm")
	}
	w.see(send([]string{mother, baby}, "tetap", seen[1]), `href="/kasus/`+boy+`"`)
	if len(d.offered.Cases) > 0 {
		t.Fatal("sent before anybody saw who stays")
	}
	if send([]string{mother, boy}, "tetap", seen[1]); len(d.offered.Cases) != 2 {
		t.Errorf("after the answer %d are offered", len(d.offered.Cases))
	}
	if send([]string{mother, boy, baby}); len(d.offered.Cases) != 3 {
		t.Error("a family that travels together is asked about")
	}
}

func TestARelativeWhoMovedKeepsALine(t *testing.T) {
	w := newStrictWorld(t, ani)
	child, aunt := w.open(casework.NotUrgent, named("Rizal")), w.open(casework.NotUrgent, named("Sumarni"))
	at := "/kasus/" + string(child.ID)
	w.see(w.post(at+"/kerabat", "other", string(aunt.ID), "kind", "guardian"), "Juga dilayani di sini")
	aunt.State, aunt.To, aunt.Ended = casework.HandedOver, "MGL", w.now
	w.put(table.Cases, string(aunt.ID), string(aunt.ID), aunt)
	page := w.get(at + "/orang")
	w.see(page, "walinya", "Dilayani di Antasena sejak 22 November 2026", "Sekarang tidak ada wali")
	w.seeNone(page, "Juga dilayani di sini")
}

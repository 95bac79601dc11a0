package web_test

import (
	"regexp"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
)

// menu returns the labels of the top line on a wide screen, and those under the name.
func (w *world) menu(path string) (top, own []string) {
	line, folded, _ := strings.Cut(between(w.get(path).body, "<nav", "</nav>"), "<details")
	labels := func(html string) (all []string) {
		html = regexp.MustCompile(`<li class="hp">.*?</li>`).ReplaceAllString(html, "")
		for _, m := range regexp.MustCompile(`<(?:a|button) ([^>]*)>([^<]*)`).FindAllStringSubmatch(html, -1) {
			label := strings.TrimSpace(m[2])
			if strings.Contains(m[1], "aria-current") {
				label = "*" + label
			}
			all = append(all, label)
		}
		return all
	}
	return labels(line), labels(folded)
}

func (w *world) seeMenu(who casework.Actor, path, want string) {
	w.t.Helper()
	w.become(who)
	if top, _ := w.menu(path); strings.Join(top, ", ") != want {
		w.t.Errorf("%s at %s: %q, want %s", who.Roles, path, top, want)
	}
}

func TestTheMenuFollowsRoleAndBalai(t *testing.T) {
	w := newStrictWorld(t, head)
	w.seeMenu(ani, "/kasus", "Hari ini, *Kasus, Kotak masuk, Balai lain, Laporan saya")

	w.become(head)
	w.post("/hunian/asrama", "name", "Melati", "beds", "A / 1")
	w.post("/penjangkauan/baru", "kind", "natural", "place", "Selo", "day.d", "21", "day.m", "11", "day.y", "2026")
	w.seeMenu(ani, "/penjangkauan", "Hari ini, Kasus, Kotak masuk, Asrama, Balai lain, *Kegiatan")
	w.seeNone(w.get("/penjangkauan"), `href="/bengkel"`, `href="/kursus"`)

	w.become(head)
	w.post("/bengkel/janji", "kruk", "14")
	w.seeMenu(head, "/bengkel/janji", "Hari ini, Kasus, Kotak masuk, Balai lain, Laporan, *Pengaturan")
	w.seeMenu(supervisor, "/laporan", "Hari ini, Kasus, Kotak masuk, Asrama, Balai lain, *Laporan")
	w.become(ani)
	w.see(w.get("/bengkel"), `href="/penjangkauan"`)

	for _, role := range access.Roles {
		w.become(actor(0xb0, "Siapa", role))
		if top, own := w.menu("/tampilan"); len(top) == 0 || len(top) > 6 || len(own) > 5 { // the sixth is training
			t.Errorf("%s has %q on top and %q under the name", role, top, own)
		}
	}

	w.become(head)
	w.post("/direktori/balai", "name", "Sentra Uji", "mode", "SRP")
	w.seeMenu(ani, "/loket", "Hari ini, Kasus, Kotak masuk, *Loket, Balai lain, Kegiatan")
}

func TestSomebodyWithTwoRolesLosesNoEntry(t *testing.T) {
	both := head
	both.Roles = []casework.Role{casework.Head, casework.DPO}
	top, own := newStrictWorld(t, both).menu("/tampilan")
	if len(top) != 6 || !strings.Contains(strings.Join(own, ","), "Privasi") {
		t.Errorf("%q on top, %q under the name", top, own)
	}
}

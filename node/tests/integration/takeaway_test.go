package integration_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestListPagesCanBeTakenAway(t *testing.T) { virtual.Test(t, testListPagesCanBeTakenAway) }

func testListPagesCanBeTakenAway(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	var course struct{ ID string }
	b.Must("head", http.MethodPost, "/courses",
		map[string]any{"name": "Pijat", "trade": "pijat", "from": "2020-01-01", "until": "2099-01-01", "places": 3}, &course)
	b.Must("head", http.MethodPost, "/partners", map[string]string{"name": "LKS Kasih", "kind": "lks"}, nil)
	w := &bench{t: t, b: b}
	head, worker := w.enter("head", domain.Head, access.NoRelation), w.enter("worker", domain.Worker, access.NoRelation)
	for who, paths := range map[*person][]string{
		worker: {"/dampingan", "/bengkel", "/kursus", "/kursus/" + course.ID, "/penjangkauan", "/usulan"},
		head: {
			"/loket/nomor", "/loket/bulan", "/kotak?pintu=home", "/kotak?pintu=partner&lihat=all",
			"/ekspedisi", "/direktori/lks", "/direktori/lokasi",
			"/mitra", "/mitra/M00001/akun",
		},
	} {
		for _, path := range paths {
			separator := "?"
			if strings.Contains(path, "?") {
				separator = "&"
			}
			status, text := w.send(who, who.browser, "", http.MethodGet, path+separator+"bentuk=csv", "", "")
			if status != http.StatusOK || !strings.Contains(text, ";") || strings.Contains(text, "<html") {
				t.Errorf("%s: %d, %.200q", path, status, text)
			}
		}
	}
}

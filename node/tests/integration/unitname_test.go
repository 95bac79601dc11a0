package integration_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestEachNodeHasItsOwnUnitName(t *testing.T) { virtual.Test(t, testEachNodeHasItsOwnUnitName) }

func testEachNodeHasItsOwnUnitName(t *testing.T) {
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		if filepath.Base(cfg.Dir) == "SRK" {
			cfg.UnitName = "sentra"
		}
	}, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")

	tags, oldWord := regexp.MustCompile(`<[^>]*>`), regexp.MustCompile(`(?i).{0,40}balai.{0,40}`)
	for path, login := range map[string]string{
		"/": "head", "/pengaturan": "head", "/titipan": "head", "/kotak": "head", "/laporan/2026-01": "head", "/nasional": "head",
		"/bantuan": "head", "/bantuan/cara/menyiapkan-balai": "head", "/pantau": "admin", "/pantau/SRK": "admin",
	} {
		page := pageOf(t, srk, login, path)
		if found := oldWord.FindString(tags.ReplaceAllString(page, " ")); found != "" || !strings.Contains(page, `<html lang="id"`) {
			t.Errorf("%s says %q, or is not marked as Indonesian", path, found)
		}
	}

	for b, unit := range map[*nodetest.Balai]string{srk: "sentra", mgl: "balai"} {
		person := b.Open("Wati Balai", nil)
		b.Note(person.ID, "progress", "Bertemu di balai desa.")
		for path, want := range map[string][]string{
			"/kasus/" + string(person.ID):            {"Wati Balai", "Bertemu di balai desa."},
			"/kasus/" + string(person.ID) + "/rujuk": {"Rujuk ke " + unit + " lain"},
			"/bantuan":                               {"Menyiapkan " + unit, "/bantuan/cara/menyiapkan-balai"},
		} {
			page := pageOf(t, b, "head", path)
			for _, text := range want {
				if !strings.Contains(page, text) {
					t.Errorf("%s at the %s lacks %q", path, unit, text)
				}
			}
		}
		caller := *b.As("admin")
		caller.Language = "id"
		checkup, err := caller.Health(t.Context())
		if err != nil || !strings.Contains(fmt.Sprint(checkup), "Alamat untuk "+unit+" lain") {
			t.Errorf("REST at the %s says %v, %v", unit, checkup, err)
		}
	}

	offer := mgl.Offer(mgl.Open("Sri Contoh", nil).ID, "SRK", nil)
	srk.WaitStage(offer.ID, "offered")
	var draft json.RawMessage
	srk.Must("head", http.MethodPost, "/letters", map[string]any{"kind": "answer", "handoff": offer.ID}, &draft)
	if !strings.Contains(string(draft), "Nomor kasus di sentra pengirim") {
		t.Errorf("a new letter says %s", draft)
	}
}

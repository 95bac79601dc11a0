package integration_test

import (
	"net/http"
	"net/url"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/directory"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestAMemberIsAskedOnceForItsName(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r := noticeRound{nodetest.Start(t, nil, "TMG", nodetest.Unnamed), t}
		tmg, unnamed := r.Of("TMG"), r.Of(nodetest.Unnamed)
		r.hasTasks(tmg, "head", directory.BalaiUnnamed, 0)
		form, page := r.hasTasks(unnamed, "head", directory.BalaiUnnamed, 1), r.pagesOf(unnamed, "head")
		page(form, url.Values{"sentra": {"3"}}, "sudah memakai nama ini")
		page(form, url.Values{"sentra": {"23"}}, "sekarang bernama Sentra Efata")
		r.WaitForName(unnamed.Code, "Sentra Efata")
		unnamed.Stop()
		unnamed.Start()
		r.hasTasks(unnamed, "head", directory.BalaiUnnamed, 0)

		found, err := tmg.As("head").Directory(t.Context(), client.DirectoryQuery{Q: "Efata"})
		if err != nil || len(found.Items) != 1 || !found.Items[0].Connected {
			t.Errorf("the directory lists %+v: %v", found.Items, err)
		}
		consents := "/kasus/" + string(tmg.Open("Paimin", nil).ID) + "/persetujuan"
		r.pagesOf(tmg, "worker")(consents, nil, `value="`+unnamed.Code+`"`, "Sentra Efata")
		r.Check()
	})
}

func TestARenamedBalaiChangesEverywhereButInSignedLetters(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r, ctx := noticeRound{nodetest.Start(t, nil, "TMG", "KPG"), t}, t.Context()
		tmg := r.Of("TMG")
		refer := func(name string) (handoff, letter string) {
			h := tmg.Offer(tmg.Open(name, nil).ID, "KPG", nil)
			tmg.WaitStage(h.ID, "offered")
			letters, err := tmg.As("head").ListLetters(ctx, client.ListLettersQuery{Handoff: string(h.ID)})
			if err != nil || len(letters.Items) != 1 || letters.Items[0].Number == "" {
				t.Fatalf("letters %+v: %v", letters.Items, err)
			}
			return "/rujukan/" + string(h.ID), "/surat/" + letters.Items[0].ID
		}
		var settings map[string]any
		tmg.Must("head", http.MethodGet, "/letters/settings", nil, &settings)
		delete(settings, "version")
		tmg.Must("head", http.MethodPut, "/letters/settings", nodetest.At{Body: settings}, nil) // stores the default letterhead
		handoff, signed := refer("Paimin")

		for code, name := range map[string]string{"TMG": "Sentra Harapan", "KPG": "Sentra Cendana"} {
			own := map[string]any{"code": code, "name": name} // as a program of an earlier release sends it
			r.Of(code).Must("head", http.MethodPut, "/directory/own", nodetest.At{Body: own}, nil)
			r.WaitForName(code, name)
		}
		_, later := refer("Sumirah")
		page := r.pagesOf(tmg, "head")
		page(signed, nil, "SENTRA TERPADU KARTINI", "Yth. Kepala Sentra Efata", "Temanggung")
		page(later, nil, "SENTRA HARAPAN", "Yth. Kepala Sentra Cendana", "Temanggung")
		page(handoff, nil, "Sentra Harapan", "Sentra Cendana")
		page("/direktori?cari=efata", nil, "Sentra Cendana", "Kupang")
		page("/nasional", nil, "Cendana")
		r.pagesOf(tmg, "admin")("/pantau", nil, "Cendana", "Kupang")
		r.hasTasks(tmg, "head", directory.NewLetterhead, 0)
		r.Check()
	})
}

// Earlier releases stored no profile until somebody filled it in, and knew five balai by their codes.
func TestAFolderWithoutAProfileKeepsItsNameOrAsksForOne(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r := noticeRound{nodetest.Start(t, nil, "MGL", "TMG"), t}
		dropProfile := func(tx domain.Tx) error { return tx.Delete(table.Settings, domain.NodeOwner, caseload.ProfileRow) }
		for _, b := range r.Balai {
			b.Stop()
			b.Adjust(func(cfg *datadir.Config) {
				r.ok(errOf(datadir.Use(*cfg, func(f *datadir.Folder) (any, error) { return nil, f.DB.Update(t.Context(), dropProfile) })))
			})
			b.Start()
		}
		r.WaitForName("TMG", "TMG")
		r.WaitForName("MGL", "Sentra Antasena")
		r.hasTasks(r.Of("MGL"), "head", directory.BalaiUnnamed, 0)
		r.hasTasks(r.Of("TMG"), "head", directory.BalaiUnnamed, 1)
		r.Check()
	})
}

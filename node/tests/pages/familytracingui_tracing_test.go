package pages_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestTracingOnItsPages(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	in := domain.Intake{
		Claims: []domain.IdentityDetail{webtest.Named("Sutinah")}, PPKS: []string{"08"}, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask,
	}
	c, _, _, err := w.Cases.Open(t.Context(), webtest.Ani, in)
	w.OK(err)
	at := "/kasus/" + string(c.ID) + "/telusur"
	w.See(w.Post(at, "basis", "consent"), "perlu disertai tahun lahir")
	w.Post(at, "basis", "consent", "year", "1955")
	w.Post(at+"/pengumuman", "kind", "found", "sex", "P", "age", "75+", "province", "33", "month", "2020-02")
	w.See(w.Get(at), "Pertanyaan sedang dikirim", "Perempuan, 75 tahun ke atas", "Ditemukan di Jawa Tengah, Februari 2020")
	w.Post(at+"/kehendak", "unwilling", "1")
	w.See(w.Get(at), "PM menolak penelusuran. Datanya tidak ditanyakan")
	w.See(w.Get("/telusur"), "Tidak ada pengumuman")
}

func TestAQuestionIsOfferedForSomebodyWithoutPapers(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	w.Post("/kasus/baru", "name", "Sutinah", "urgency", "normal", "basis", "vital interest", "standing", "stated")
	w.See(w.Get("/kasus/terdaftar"), "Tanyakan apakah PM dikenal di balai lain", "/telusur")

	nik := domain.IdentityDetail{Kind: domain.DetailNIK, Value: "3372014107550001", Standing: domain.Documented}
	for offered, c := range map[bool]domain.Case{true: w.OpenCase(domain.NotUrgent, webtest.Named("Karto")), false: w.OpenCase(domain.NotUrgent, webtest.Named("Wagirah"), nik)} {
		if w.Get("/kasus/"+string(c.ID)).Has("Dikenal di balai lain?") != offered {
			t.Errorf("the first page offers a question: want %v", offered)
		}
		w.See(w.Get("/kasus/"+string(c.ID)+"/orang"), "Dikenal di balai lain?")
	}
}

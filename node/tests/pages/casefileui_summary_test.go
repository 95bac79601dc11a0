package pages_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func summaryOf(w *webtest.World, path string) webtest.Answer {
	a := w.Get(path)
	a.HTML = "<main " + webtest.Between(a.HTML, `id="tentang"`, "</section>")
	return a
}

func TestTheSummaryShowsWhatTheFormsWereTold(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.See(summaryOf(w.World, w.At), "Belum tercatat", "Jenis kelamin", "Alergi")
	rapid := w.Begun("F2")
	w.Post(rapid+"/keselamatan", "kekerasan", "yes", "pm.sex", "P")
	w.Post(rapid+"/kesehatan", "obat", "yes", "obat_apa", "Amlodipin 5 mg, tadi pagi; Tenofovir")
	w.Post(rapid+"/kebutuhan", "kontak", "Kakaknya Budi 081200001111")
	w.Post(rapid+"/kesimpulan", "simpulan", "medis")
	w.Post(w.At+"/obat/alergi", "to", "penisilin")
	summary := summaryOf(w.World, w.At)
	w.See(summary, "Perempuan", "tanda kekerasan", "penisilin", "Amlodipin 5 mg (dari asesmen", "tidak ditampilkan",
		"Budi, kakak, 081200001111", "Perlu medis dahulu")
	w.SeeNone(summary, "Tenofovir", "tadi pagi")
	w.See(w.Get(w.At+"/orang"), "Budi", "081200001111")
	letter := w.Get(w.At + "/rujuk")
	w.See(letter, "PM alergi terhadap penisilin.", "belum dikonfirmasi, yaitu Amlodipin 5 mg.")
	w.SeeNone(letter, "Tenofovir", "Obat apa")

	if w.Store.Holds(table.Medicines, "Amlodipin") {
		t.Error("an answer has scheduled a medicine")
	}
	w.See(w.Get(w.At+"/obat"), `value="Amlodipin 5 mg"`)
	w.PostOrder(w.At+"/obat", "allergiesCompared", "1", "name", "Amlodipin 10 mg",
		"dose", "1 tablet", "times", "07:00", "prescriber", "dr. Contoh")
	full := w.Begun("F3")
	w.Post(full+"/sosial", "rumah", "Menumpang di pasar")
	w.Post(full+"/analisis", "analisis", "Telantar sejak Mei", "rekomendasi", "Layanan residensial")
	summary = summaryOf(w.World, w.At)
	w.See(summary, "Amlodipin 10 mg, 1 tablet", "Menumpang di pasar", "Telantar sejak Mei. Layanan residensial.", "belum ditandatangani")
	w.SeeNone(summary, "belum dikonfirmasi", "Perlu medis dahulu")
}

func TestAnAssessmentMakesNoContactOfSomebodyBarred(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	_, err := w.Cases.AddSomeone(t.Context(), webtest.Ani, w.C.ID, care.RelatedPersonDetails{Name: "Darto Contoh", Barred: true})
	w.OK(err)
	w.Post(w.Begun("F2")+"/kebutuhan", "kontak", "Pak Darto 081200002222\nSri 081200003333")
	for _, a := range []webtest.Answer{w.Get(w.At), w.Get(w.At + "/orang")} {
		w.See(a, "081200003333")
		w.SeeNone(a, "081200002222")
	}
}

const returningNIK = "3372041708900042"

// comeBack closes a case of Ani's, and has somebody register its person again under a misspelt name.
func comeBack(t *testing.T, by domain.Actor) (w *webtest.World, first, second domain.CaseID) {
	w = webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Joko Santoso"), webtest.Stated(domain.DetailSex, "L"),
		webtest.Stated(domain.DetailBorn, "1990-08-17"), webtest.Stated(domain.DetailNIK, returningNIK))
	w.Post("/kasus/"+string(c.ID)+"/formulir/F2/kebutuhan", "kontak", "Budi, kakak, 081200001111")
	_, err := w.Cases.Close(t.Context(), webtest.Ani, c.ID, c.Version, "mengundurkan diri", "")
	w.OK(err)
	w.Become(by)
	w.Post("/kasus/baru", "name", "Joko Santosa", "age", "36", "urgency", "normal", "basis", "consent", "ini", string(c.ID))
	o, err := w.Cases.Get(t.Context(), webtest.Head, c.ID)
	w.OK(err)
	return w, c.ID, o.Also[0].ID
}

func wantIdentity(w *webtest.World, by domain.Actor, id domain.CaseID, want string) {
	w.T.Helper()
	o, err := w.Cases.Get(w.T.Context(), by, id)
	w.OK(err)
	p := o.Person
	got := strings.Join([]string{p.Name(), p.Value(domain.DetailBorn), p.Value(domain.DetailSex), p.Value(domain.DetailNIK)}, " ")
	if strings.TrimSpace(got) != want {
		w.T.Errorf("%s reads %q, want %q", by.Name, got, want)
	}
}

func TestWhoComesBackKeepsTheirIdentity(t *testing.T) {
	const known, typed = "Joko Santoso 1990-08-17 L " + returningNIK, "Joko Santosa 1989..1990"
	t.Run("registered by the worker", func(t *testing.T) {
		w, _, second := comeBack(t, webtest.Ani)
		wantIdentity(w, webtest.Ani, second, known)
	})
	t.Run("registered at the counter, by mistake", func(t *testing.T) {
		w, first, second := comeBack(t, webtest.CounterClerk)
		w.OK(w.Cases.GiveWorker(t.Context(), webtest.Head, second, webtest.Ani.User))
		wantIdentity(w, webtest.Ani, second, known)
		w.Become(webtest.Ani)
		w.See(w.Get("/kasus/"+string(second)), "Dari kasus sebelumnya", "081200001111")
		w.See(w.Get("/kasus/"+string(second)+"/formulir/F2/kebutuhan"), "Budi, kakak, 081200001111</textarea>")
		_, err := w.Cases.Judge(t.Context(), webtest.Ani, second, first, domain.Judgement{Verdict: domain.Different, Why: "orang lain"})
		w.OK(err)
		wantIdentity(w, webtest.Ani, second, typed)
		wantIdentity(w, webtest.Ani, first, known)
	})
	t.Run("given to a worker who may not read the first case", func(t *testing.T) {
		w, _, second := comeBack(t, webtest.CounterClerk)
		other, at := webtest.Actor(0xa9, "Wati", domain.Worker), "/kasus/"+string(second)
		w.Put(table.Users, domain.NodeOwner, string(other.User), domain.User{ID: other.User, Roles: other.Roles})
		w.OK(w.Cases.GiveWorker(t.Context(), webtest.Head, second, other.User))
		w.Become(other)
		w.SeeNone(w.Post(at+"/klaim", "sebelumnya", "1"), "Santoso", "081200001111")
		wantIdentity(w, other, second, typed)
		w.Become(webtest.Supervisor)
		w.See(w.Get(at), "Joko Santoso", "Salin identitas")
		w.Post(at+"/klaim", "sebelumnya", "1")
		wantIdentity(w, other, second, known)
	})
}

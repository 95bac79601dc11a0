package pages_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
	"serasi/node/tests/webtest"
)

func TestTheSafetyPlanUnfoldsFromTheNextStep(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	at := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Siti")).ID)
	plan := `action="` + at + "/formulir/" + forms.SafetyPlan + "/"
	w.SeeNone(w.Get(at), plan)
	w.Post(at+"/formulir/F2/keselamatan", "_versi", "0", "bunuh_diri", "rencana")
	w.See(w.Get(at), plan, "<textarea")
}

func TestTheBandCreditsEachSignToItsOwnOrigin(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	at := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Siti")).ID)
	w.Post(at+"/formulir/F2/keselamatan", "_versi", "0", "bunuh_diri", "rencana")
	w.Now = w.Now.Add(10 * time.Minute)
	w.Post(at+"/kejadian/baru", "kind", "kekerasan", "account", "Dipukul")
	lines := strings.Split(webtest.Between(w.Get(at).HTML, `<section class="alarm"`, "</section>"), "<p>")[1:]
	if len(lines) != 2 {
		t.Fatalf("the band says %q", lines)
	}
	for i, want := range [][]string{{"Punya rencana bunuh diri", "12.00", "asesmen cepat"}, {"12.10", "laporan kejadian"}} {
		w.See(webtest.Answer{Response: w.Get(at).Response, HTML: lines[i]}, want...)
	}
}

func TestTheFormOfAnIncidentTakesALongAccountOfWhatWasDone(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	at := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Siti")).ID)
	long := strings.Repeat("a", domain.MaxText-len("\nDiantar pulang"))
	saved := w.Post(at+"/kejadian/baru", "kind", "sakit", "account", "Demam", "done", long+"\r\nDiantar pulang", "told", "Pak Lurah")
	if w.See(saved, long, "Diantar pulang", "Pak Lurah"); strings.HasSuffix(saved.Request.URL.Path, "/baru") {
		t.Error("the incident is refused")
	}
}

func TestPagesSayWhomAnAlertDoesNotReach(t *testing.T) {
	store, mail := new(domaintest.Store), access.AlertWays{Mail: true}
	accounts, err := access.New(access.Config{Store: store, AlertWays: mail})
	if err != nil {
		t.Fatal(err)
	}
	w := webtest.NewStrict(t, webtest.Ani, func(c *webtest.Config) { c.People = accounts })
	w.OK(store.Update(t.Context(), func(tx domain.Tx) error {
		return tx.Put(table.Users, domain.NodeOwner, string(webtest.Ani.User), domain.User{ID: webtest.Ani.User, Name: "Ani Pekerja", Roles: webtest.Ani.Roles})
	}))
	w.OK(store.Update(t.Context(), access.Duty{Users: []domain.UserID{webtest.Ani.User}}.Put))
	w.See(w.Get("/piket"), "Ani Pekerja belum mengisi alamat")
	w.See(w.Get("/akun"), "Anda tidak menerima notifikasi")

	_, err = accounts.SetAlerts(t.Context(), webtest.Ani, access.AlertAddress{Mail: "ani@balai.test"})
	w.OK(err)
	w.SeeNone(w.Get("/piket"), "Tidak semua yang piket")
	w.SeeNone(w.Get("/akun"), "Anda tidak menerima notifikasi", "gagal terkirim")

	accounts.NoteDeliveries(mail, map[domain.UserID]time.Time{webtest.Ani.User: webtest.Noon})
	w.See(w.Get("/piket"), "Ani Pekerja belum menyatakan")
	w.See(w.Get("/akun"), "Email terakhir kepada Anda dikirim", "Emailnya sudah sampai")
	w.See(w.Post("/akun/kabar/sampai", "way", "mail"), "Terima kasih")
	w.SeeNone(w.Get("/piket"), "Tidak semua yang piket")
	w.SeeNone(w.Get("/akun/kabar"), "Emailnya sudah sampai")
	_, err = accounts.SetAlerts(t.Context(), webtest.Ani, access.AlertAddress{Mail: "ani2@balai.test"})
	w.OK(err)
	w.See(w.Get("/piket"), "Ani Pekerja belum menyatakan")

	accounts.NoteFailingAlerts(mail, []domain.UserID{webtest.Ani.User})
	duty := w.Get("/piket")
	w.See(duty, "Email terakhir kepada Ani Pekerja gagal")
	w.SeeNone(duty, "@balai.test", "belum menyatakan")
	w.See(w.Get("/akun"), "Email terakhir kepada Anda gagal")
	w.See(w.Get("/akun/kabar"), "Email terakhir kepada Anda gagal")
}

func TestAFearOfSelfHarmMarksThePersonAsSuch(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	at := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Siti")).ID)
	const silent = "Rencana ini tidak mengirim notifikasi kepada siapa pun"
	w.See(w.Get(at+"/formulir/"+forms.SafetyPlan), silent, at+"/kejadian/baru")
	w.See(w.Get(at+"/kejadian/baru"), `value="menyakiti diri"`)
	w.See(w.Post(at+"/kejadian/baru", "kind", "menyakiti diri", "account", "Ia bilang ingin mati"), "Menyakiti diri, atau ingin melakukannya")
	w.See(w.Get(at), "berpikir untuk bunuh diri atau menyakiti diri", "Jangan ditinggal sendiri", "dari laporan kejadian")
	w.SeeNone(w.Get(at+"/formulir/"+forms.SafetyPlan), silent)
}

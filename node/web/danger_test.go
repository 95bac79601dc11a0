package web_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/forms"
	"serasi/node/casework/table"
	"serasi/node/web"
)

func TestTheSafetyPlanUnfoldsFromTheNextStep(t *testing.T) {
	w := newStrictWorld(t, ani)
	at := "/kasus/" + string(w.open(casework.NotUrgent, named("Siti")).ID)
	plan := `action="` + at + "/formulir/" + forms.SafetyPlan + "/"
	w.seeNone(w.get(at), plan)
	w.post(at+"/formulir/F2/keselamatan", "_versi", "0", "bunuh_diri", "rencana")
	w.see(w.get(at), plan, "<textarea")
}

func TestTheFormOfAnIncidentTakesALongAccountOfWhatWasDone(t *testing.T) {
	w := newStrictWorld(t, ani)
	at := "/kasus/" + string(w.open(casework.NotUrgent, named("Siti")).ID)
	long := strings.Repeat("a", casework.MaxText-len("\nDiantar pulang"))
	saved := w.post(at+"/kejadian/baru", "kind", "sakit", "account", "Demam", "done", long+"\r\nDiantar pulang", "told", "Pak Lurah")
	if w.see(saved, long, "Diantar pulang", "Pak Lurah"); strings.HasSuffix(saved.Request.URL.Path, "/baru") {
		t.Error("the incident is refused")
	}
}

func TestPagesSayWhomAnAlertDoesNotReach(t *testing.T) {
	store, mail := new(caseworktest.Store), access.AlertWays{Mail: true}
	accounts, err := access.New(access.Config{Store: store, AlertWays: mail})
	if err != nil {
		t.Fatal(err)
	}
	people, err := access.NewPrivacy(access.PrivacyConfig{
		Accounts: accounts, Shred: func(context.Context, ...string) error { return nil }, Forget: func(casework.CaseID) {}, Zone: wib,
	})
	if err != nil {
		t.Fatal(err)
	}
	w := newStrictWorld(t, ani, func(c *web.Config) { c.People = people })
	w.ok(store.Update(t.Context(), func(tx casework.Tx) error {
		return tx.Put(table.Users, casework.NodeOwner, string(ani.User), casework.User{ID: ani.User, Name: "Ani Pekerja", Roles: ani.Roles})
	}))
	w.ok(store.Update(t.Context(), access.Duty{Users: []casework.UserID{ani.User}}.Put))
	w.see(w.get("/piket"), "Ani Pekerja belum mengisi alamat")
	w.see(w.get("/akun"), "Anda tidak dikabari")

	_, err = accounts.SetAlerts(t.Context(), ani, access.AlertAddress{Mail: "ani@balai.test"})
	w.ok(err)
	w.seeNone(w.get("/piket"), "Tidak semua yang piket")
	w.seeNone(w.get("/akun"), "Anda tidak dikabari", "gagal terkirim")

	accounts.NoteDeliveries(mail, map[casework.UserID]time.Time{ani.User: noon})
	w.see(w.get("/piket"), "Ani Pekerja belum menyatakan")
	w.see(w.get("/akun"), "Email terakhir kepada Anda dikirim", "Emailnya sudah sampai")
	w.see(w.post("/akun/kabar/sampai", "way", "mail"), "Terima kasih")
	w.seeNone(w.get("/piket"), "Tidak semua yang piket")
	w.seeNone(w.get("/akun/kabar"), "Emailnya sudah sampai")
	_, err = accounts.SetAlerts(t.Context(), ani, access.AlertAddress{Mail: "ani2@balai.test"})
	w.ok(err)
	w.see(w.get("/piket"), "Ani Pekerja belum menyatakan")

	accounts.NoteFailingAlerts(mail, []casework.UserID{ani.User})
	duty := w.get("/piket")
	w.see(duty, "Email terakhir kepada Ani Pekerja gagal")
	w.seeNone(duty, "@balai.test", "belum menyatakan")
	w.see(w.get("/akun"), "Email terakhir kepada Anda gagal")
	w.see(w.get("/akun/kabar"), "Email terakhir kepada Anda gagal")
}

func TestAFearOfSelfHarmMarksThePersonAsSuch(t *testing.T) {
	w := newStrictWorld(t, ani)
	at := "/kasus/" + string(w.open(casework.NotUrgent, named("Siti")).ID)
	const silent = "Rencana ini tidak mengabari siapa pun"
	w.see(w.get(at+"/formulir/"+forms.SafetyPlan), silent, at+"/kejadian/baru")
	w.see(w.get(at+"/kejadian/baru"), `value="menyakiti diri"`)
	w.see(w.post(at+"/kejadian/baru", "kind", "menyakiti diri", "account", "Ia bilang ingin mati"), "Menyakiti diri, atau ingin melakukannya")
	w.see(w.get(at), "berpikir untuk bunuh diri atau menyakiti diri", "Jangan ditinggal sendiri", "dari laporan kejadian")
	w.seeNone(w.get(at+"/formulir/"+forms.SafetyPlan), silent)
}

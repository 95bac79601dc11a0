package pages_test

import (
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/webtest"
)

const suicidePlan = "punya rencana bunuh diri"

var unitSupervisor = webtest.Actor(0xb7, "Sari", domain.Supervisor)

func caseAtRisk(t *testing.T) (*webtest.World, domain.Case, string) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Siti"))
	at := "/kasus/" + string(c.ID)
	w.Post(at+"/formulir/F2/keselamatan", "_versi", "0", "bunuh_diri", "rencana")
	return w, c, at
}

func TestClosingWithARiskNeedsTheSupervisorAndAContact(t *testing.T) {
	w, c, at := caseAtRisk(t)
	const needed = "harus disetujui supervisor"
	form := w.Get(at + "/selesai")
	w.See(form, needed, "Ajukan ke supervisor")
	w.See(w.Post(at+"/selesai", "_versi", form.Seen(), "given", "Informasi", "destination", "Selo"), needed)
	record := []string{"_versi", form.Seen(), "reason", "reunifikasi", "outcome", "sebagian", "destination", "Selo", "after", "Kunjungan"}
	w.See(w.Post(at+"/terminasi", record...), "Ada yang perlu diperbaiki", needed)
	record = append(record, "contact", "Pak Darmo 0812", "contactDay.d", "1", "contactDay.m", "1")
	w.See(w.Post(at+"/terminasi", append(record, "contactDay.y", "")...), "isi tanggal, bulan dan tahun")
	record = append(record, "contactDay.y", "2040")
	w.See(w.Post(at+"/terminasi", record...), "Penutupan kasus menunggu keputusan")

	w.Become(unitSupervisor)
	w.See(w.Get(at+"/terminasi"), suicidePlan, "Pak Darmo", "Setujui penutupan kasus", "kembalikan?hal=closure")
	w.See(w.Post(at+"/kembalikan", "subject", "closure"), "Ada yang perlu diperbaiki")
	w.Post(at+"/kembalikan", "subject", "closure", "reason", "Hubungi puskesmas dulu")
	w.Become(webtest.Ani)
	w.See(w.Get(at+"/terminasi"), "Hubungi puskesmas dulu", `value="Pak Darmo 0812"`, `value="Selo"`)
	w.Post(at+"/terminasi", record...)

	w.Become(unitSupervisor)
	o, err := w.Cases.Get(t.Context(), unitSupervisor, c.ID)
	w.OK(err)
	w.See(w.Post(at+"/terminasi/setujui", "request", string(o.Review.Closure.ID)), "Kasus ditutup.", suicidePlan)
	const listed = "Kasus ditutup saat PM masih berisiko tinggi"
	w.See(w.Get("/"), listed)
	w.See(w.Get(at+"/bahaya"), `name="tindaklanjut"`)
	w.See(w.Post(at+"/bahaya", "tindaklanjut", o.Danger.Signs[0].ID, "words", "Puskesmas sudah mendampingi"), "Puskesmas sudah mendampingi")
	w.SeeNone(w.Get("/"), listed)
}

func TestWhoeverSignsALetterSeesTheRisk(t *testing.T) {
	w, c, _ := caseAtRisk(t)
	draft, err := w.Letters.Begin(t.Context(), webtest.Ani, letter.NewLetter{Kind: letter.ReferralLetter, Case: c.ID})
	w.OK(err)
	w.Become(unitSupervisor)
	w.See(w.Get("/surat/"+string(draft.Letter.ID)), `class="alarm"`, suicidePlan)
}

func TestThePagesOfAPersonWhoReturns(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	first := w.OpenCase(domain.NotUrgent, webtest.Named("Siti"))
	_, err := w.Cases.AddSomeone(t.Context(), webtest.Ani, first.ID, care.RelatedPersonDetails{Name: "Warso Menantu", Barred: true})
	w.OK(err)
	old := "/kasus/" + string(first.ID)
	w.Post(old+"/obat/alergi", "_versi", "0", "to", "amoksisilin")
	w.Rewrite(first, func(c *domain.Case) { c.Alert, c.State = "Sering kejang", domain.Closed })
	in := domain.Intake{Again: first.ID, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask}
	c, _, _, err := w.Cases.Open(t.Context(), webtest.Ani, in)
	w.OK(err)
	at := "/kasus/" + string(c.ID)
	w.See(w.Get(at), "Sering kejang", "amoksisilin", "Jangan dihubungi", "Warso Menantu")
	w.See(w.Get(at+"/orang"), "Sering kejang", "Warso Menantu")
	medicine := []string{"dose", "1 tablet", "times", "07:00", "prescriber", "dr. Laksmi", "every", "1", "unit", "week", "name"}
	w.See(w.PostOrder(at+"/obat", append(medicine, "Amoksisilin")...), `name="despiteAllergy"`)
	w.See(w.PostOrder(at+"/obat", append(medicine, "Metotreksat", "allergiesCompared", "1")...), "tiap 7 hari · pukul 07.00", "berikutnya")

	o, err := w.Cases.Get(t.Context(), webtest.Ani, c.ID)
	w.OK(err)
	w.See(w.Get(at+"/peringatan"), `name="warning"`)
	w.SeeNone(w.Post(at+"/peringatan", "warning", o.Protection.Warnings[0].ID, "why", "Sudah pulih"), "Sering kejang")

	version := w.Get(old + "/buka-lagi").Seen()
	w.See(w.Post(old+"/buka-lagi", "_versi", version), "Mana yang dilanjutkan?", c.Number)
	w.See(w.Post(old+"/buka-lagi", "_versi", version, "which", string(c.ID)), "tetap ditutup")
	w.See(w.Post(old+"/buka-lagi", "_versi", version, "which", string(first.ID)), "Kasus dibuka kembali")
}

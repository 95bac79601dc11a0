package pages_test

import (
	"net/http"
	"testing"

	"serasi/node/care/shift"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/webtest"
	"serasi/node/web/care/shiftui"
)

// refusedAt fails unless a form came back with a message at a field.
func refusedAt(w *webtest.World, a webtest.Answer, field string) {
	w.T.Helper()
	if a.StatusCode != http.StatusUnprocessableEntity {
		w.T.Errorf("%s answers %d without %s", a.Request.URL.Path, a.StatusCode, field)
	}
	w.See(a, `id="f-`+field+`-err"`)
}

func TestNoAllergiesIsAnAnswerOfItsOwn(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	chart := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Siti")).ID) + "/obat"
	const unknown, none = "Alergi belum diketahui.", "Tidak ada alergi."

	refusedAt(w, w.Post(chart+"/alergi", "to", " "), "to")
	both := w.Post(chart+"/alergi", "to", "udang", "to.none", "1")
	refusedAt(w, both, "to")
	w.See(both, `value="udang"`)
	w.See(w.Get(chart), unknown, `name="to.none"`)

	w.See(w.Post(chart+"/alergi", "to", "", "to.none", "1"), none)
}

func TestConsentIsTheBasisOnlyOnceSomebodyHasAgreed(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	const unasked = "Persetujuan: belum ditanyakan"
	w.Send("/kasus/baru", "/kasus/terdaftar", "name", "Karto", "urgency", "normal")
	at := w.CaseOf("Karto")
	w.See(w.Get(at+"/berkas"), unasked)

	asked := []string{"scope", "processing", "purpose", "layanan harian", "how", "spoken", "givenBy", "person"}
	unanswered := w.Post(at+"/persetujuan", asked...)
	refusedAt(w.World, unanswered, "answer")
	w.See(unanswered, `value="layanan harian"`)
	w.See(w.Get(at+"/berkas"), unasked)

	w.Send(at+"/persetujuan", at, append(asked, "answer", "agrees")...)
	w.SeeNone(w.Get(at+"/berkas"), unasked)

	w.Send("/kasus/baru", "/kasus/terdaftar", "name", "Yusuf", "urgency", "24h")
	w.See(w.Get(w.CaseOf("Yusuf")+"/berkas"), "Kepentingan vital")
}

func TestTheIntakeAsksHowUrgentItIs(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	refused := w.Post("/kasus/baru", webtest.WithHiddenFields(w.Ask("/kasus/baru?lengkap=1"), "name", "Karto", "standing", "stated")...)
	refusedAt(w.World, refused, "urgency")
	w.See(refused, `value="Karto"`)
}

func TestHelpOnTheSpotShowsNoOutcome(t *testing.T) {
	w := webtest.NewCareWorld(t)
	given := []string{"_versi", w.Ask(w.At + "/selesai").Seen(), "given", "tiket bus", "destination", "Klaten"}
	w.Send(w.At+"/selesai", w.At, given...)
	ending := w.Get(w.At + "/rencana")
	w.See(ending, "tiket bus")
	w.SeeNone(ending, "Tercapai")

	correction := w.At + "/terminasi/ralat"
	w.Post(correction, "_versi", w.Ask(correction).Seen(), "reason", "reunifikasi")
	ending = w.Get(w.At + "/rencana")
	w.See(ending, "tiket bus", "Reunifikasi")
	w.SeeNone(ending, "Tercapai")
}

func TestARevisedPlanAsksWithWhomItWasMade(t *testing.T) {
	w := webtest.NewCareWorld(t)
	goals := w.At + "/rencana/tujuan"
	goal := []string{
		"problem", "belum bisa berjalan", "aim", "berjalan", "component", "K4a", "activity", "fisioterapi", "base", "residensial",
		"from.d", "22", "from.m", "11", "from.y", "2026", "until.d", "22", "until.m", "12", "until.y", "2026",
	}
	w.Send(goals, w.At+"/rencana", goal...)
	w.Send(w.At+"/rencana", w.At+"/rencana", "_versi", "1", "withPerson", "1")
	w.Become(webtest.Supervisor)
	w.Send(w.At+"/rencana/setujui", w.At, "_versi", "2")
	w.Become(webtest.Ani)

	approved, err := w.Cases.Care().File(t.Context(), webtest.Ani, w.C.ID, care.PartPlan)
	w.OK(err)
	form := w.Ask(goals)
	drop := goals + "/" + string(approved.Plan.Current.Data.Goals[0].ID) + "/hapus"
	if a := w.Post(drop, "_versi", form.Seen()); a.StatusCode != http.StatusConflict {
		t.Errorf("dropping a goal of the approved plan answers %d", a.StatusCode)
	}
	w.See(form, `name="_revisi"`, `name="withPerson" value="1">`)
	goal = append(goal, "_versi", form.Seen(), "_revisi", "1")
	refusedAt(w.World, w.Post(goals, goal...), "withPerson")
	w.Send(goals, w.At+"/rencana", append(goal, "withFamily", "1")...)

	file, err := w.Cases.Care().File(t.Context(), webtest.Ani, w.C.ID, care.PartPlan)
	w.OK(err)
	if draft := file.Plan.Draft.Data; draft.WithPerson || !draft.WithFamily {
		t.Errorf("the revision was made with the person: %v, with the family: %v", draft.WithPerson, draft.WithFamily)
	}
}

func TestACourseAsksWhoCameAndWhoPassed(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani, webtest.WithHandoffs(&webtest.FakeHandoffs{}), func(c *webtest.Config) {
		c.Sections = append(c.Sections, shiftui.Pages(shiftui.Deps{
			Tasks:    c.Tasks,
			Shifts:   shift.New(c.Cases.Base(), c.Cases, nil),
			Cases:    c.Cases,
			Accounts: c.People,
		}))
	})
	w.Post("/kursus/baru", "name", "Menjahit dasar", "trade", "menjahit", "places", "8",
		"from.y", "2026", "from.m", "1", "from.d", "1", "until.y", "2027", "until.m", "6", "until.d", "1")
	course, dewi := w.LinkUnder("/kursus"), w.Serve("Dewi", "2001")
	w.Post(course, "kasus", dewi.Number)
	refusedAt(w, w.Post(course, "peserta", string(dewi.ID), "state", ""), "state")
	refusedAt(w, w.Post(course, "peserta", "", "state", "lulus"), "peserta")

	list := course + "/hadir"
	w.See(w.Get(list), "data-tick", string(dewi.ID)+`" data-proposed`)
	refusedAt(w, w.Post(list), "nobody")
	w.See(w.Post(list, "nobody", "1"), "Hadir: 0")
	recorded := w.Post(list, "present", string(dewi.ID))
	w.See(recorded, string(dewi.ID)+`" checked`)
	w.SeeNone(recorded, "data-tick")
}

func TestAPaperReferralAsksHowUrgentItIs(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	refused := w.Post("/kiriman/baru", "need", "tongkat ketiak")
	refusedAt(w, refused, "urgency")
	w.See(refused, "tongkat ketiak")
}

func TestAcceptingAReferralAsksWhetherThePersonIsKnown(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	w.OpenCase(domain.NotUrgent, webtest.Named("Karsinem Wulandari"))
	w.Become(webtest.Head)
	w.Post("/mitra/baru", "name", "LKS Kasih", "kind", "lks")
	w.Become(webtest.Ani)
	page := w.Post("/kiriman/baru", "partner", "M00001", "number", "9/RS", "name", "Karsinem Wulandari",
		"need", "tongkat", "urgency", "normal")
	at, accept := page.Request.URL.Path, webtest.WithHiddenFields(page, "buat", "terima", "text", "datang Senin")
	refused := w.Post(at, accept...)
	refusedAt(w, refused, "known")
	w.See(refused, "datang Senin")
	w.SeeNone(w.Post(at, append(accept, "known", "")...), `name="known"`)
}

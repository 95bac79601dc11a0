package features_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// A walk counts the pages that each person needs, and their clicks. A page counts once for a person, and not if it only
// confirms the last step. Typing into a field is no click. A finished task leads back to the list of tasks by itself.
type walk struct {
	pages  map[string]bool
	clicks int
}

// do begins at a path, and takes steps that each end on a new page.
func (w *walk) do(r resident, login, path string, steps ...func(*browser)) {
	b := r.browser(login).open(path)
	for _, step := range steps {
		address, _, _ := strings.Cut(strings.TrimPrefix(b.at, r.URL()), "?")
		w.pages[r.Code+" "+login+" "+address] = true
		step(b)
	}
	w.clicks += b.clicks
}

func following(label string) func(*browser) { return func(b *browser) { b.follow(label) } }

func pressing(label string, pairs ...string) func(*browser) {
	return func(b *browser) { b.press(label, pairs...) }
}

// withOrdinaryTransfer plays a transfer with one medicine through the pages, up to its acceptance.
func withOrdinaryTransfer(t *testing.T, test func(*transfer, *walk)) {
	virtual.TestAt(t, jan(2, 9, 0), func(t *testing.T) {
		x, w := &transfer{Cluster: nodetest.Start(t, nil, "TMG", "GWA", "MGL")}, &walk{pages: map[string]bool{}}
		x.sender, x.next = firstResident(t, x.Of("TMG")), resident{Balai: x.Of("GWA"), t: t}
		x.next.Must("head", http.MethodPost, "/houses", object{"name": "Melati", "beds": []care.Bed{{Name: "1"}}}, &x.next.house)
		x.sender.setAllergies(object{})
		x.insulin = x.sender.add(order("Amoksisilin", "1 kapsul", "19:00"))
		x.sender.Claim(x.sender.id, domain.DetailSex, "P", domain.Stated, "")
		x.sender.Claim(x.sender.id, domain.DetailBorn, "1960-03-04", domain.Stated, "")
		w.do(x.sender, "worker", "/kasus/"+string(x.sender.id), following("Rujuk"),
			pressing("Ajukan ke kepala", "to", "GWA", "kind", "transfer", "residential", "1", "givenBy", "person", "how", "spoken",
				"reason", "Dekat dengan keluarga", "wanted", "Asrama"))
		w.do(x.sender, "head", "/", following("Baca dan tanda"), pressing("Tanda tangani"))
		x.WaitFor("the offer", func() bool { return len(x.next.Handoffs(referral.In, "offered")) == 1 })
		x.id = x.next.Handoffs(referral.In, "offered")[0].ID
		w.do(x.next, "head", "/", following("Jawab"), pressing("Terima"))
		x.awaitFile()
		x.sender.WaitStage(x.id, "accepted")
		test(x, w)
	})
}

func TestAnOrdinaryTransferTakesTwelvePagesAndTwentyThreeClicks(t *testing.T) {
	withOrdinaryTransfer(t, func(x *transfer, w *walk) {
		w.do(x.sender, "worker", "/", following("Atur keberangkatan"),
			pressing("Catat keberangkatan", "form.handedBy", "Endah Pratiwi", "form.belongings", "Satu tas"))
		x.next.WaitStage(x.id, "departed")
		x.WaitFor("a complete copy", func() bool { return x.next.Handoff(x.id).Copy.State == referral.CopyComplete })
		w.do(x.next, "worker", "/", following("Catat serah terima"), func(b *browser) {
			b.says("Tiba, berita acara menyusul", "!Obat dan aturan pakai", "mencatat: Satu tas")
			b.press("Catat serah terima", "form.condition.none", "1", "check.belongings", "same")
		})
		x.next.WaitStage(x.id, "received")
		w.do(x.next, "worker", "/", following("Pilih tempat tidur"), pressing("Beri tempat tidur"))
		w.do(x.next, "worker", "/", following("Periksa obat"),
			pressing("Simpan hasil pencocokan", "sama-"+string(x.insulin), "yes", "changed", "no"))

		chart := x.next.chart("")
		x.next.same([]any{x.next.takenBeds(), chart.Status.Sheet, chart.Status.Lines[0].Holds}, "[1  []]")
		x.T.Log(len(w.pages), "pages,", w.clicks, "clicks")
		if len(w.pages) > 12 || w.clicks > 23 {
			x.T.Errorf("%d clicks, and the pages %v", w.clicks, w.pages)
		}
	})
}

func TestNoPageOfATransferContradictsTheChart(t *testing.T) {
	withOrdinaryTransfer(t, func(x *transfer, _ *walk) {
		x.sender.step(x.insulin, "/stop", object{"why": "ruam"})
		x.sender.setAllergies(object{"to": "amoksisilin"})
		page := "/rujukan/" + string(x.id)
		x.sender.browser("worker").open(page+"/berangkat").says("!Amoksisilin").press("Catat keberangkatan", "form.handedBy", "Endah")
		x.WaitFor("a complete copy", func() bool { return x.next.Handoff(x.id).Copy.State == referral.CopyComplete })
		for _, end := range []resident{x.sender, x.next} {
			b := end.browser("head")
			wantAllergy(b.open(page).says("!sedang menggunakan", "!1 kapsul"), "amoksisilin")
			wantAllergy(b.open("/rujukan/cetak?h=" + string(x.id)).says("!sedang menggunakan"))
			wantAllergy(b.open("/kasus/"+string(end.id)), "amoksisilin")
		}
		wantAllergy(x.next.browser("worker").open(page + "/serah-terima").says("!Amoksisilin"))

		var letters struct{ Items []struct{ ID string } }
		x.sender.Must("head", http.MethodGet, "/letters", nil, &letters)
		signed := x.sender.browser("head").open("/surat/" + letters.Items[0].ID)
		signed.says("Tertulis PM tidak memiliki alergi yang diketahui., sekarang PM alergi terhadap amoksisilin", "Tertulis PM sedang menggunakan")
	})
}

func TestALettersHealthTextKeepsWhatTheChartMayLack(t *testing.T) {
	for text, want := range map[string]string{
		"PM tidak memiliki alergi yang diketahui. PM sedang menggunakan Insulin, 2,5 unit, pukul 07.00, mulai 2 Januari 2027. Batuk.": "Batuk.",
		"PM alergi terhadap amoksisilin. Batuk.": "Batuk.",
		"Batuk. Tidak ada riwayat alergi obat.":  "Batuk.",
		"Alergi: disangkal\nBatuk.":              "Batuk.",
		"Tidak demam, alergi udang.":             "Tidak demam, alergi udang.",
	} {
		if _, rest := caseload.SplitHealthText(text); rest != want {
			t.Errorf("%q leaves %q", text, rest)
		}
	}
}

func (r resident) barred() (names []string) {
	var circle caseload.Circle
	r.Must("worker", http.MethodGet, r.path("/people"), nil, &circle)
	for _, a := range circle.People {
		if a.Barred {
			names = append(names, a.Name)
		}
	}
	slices.Sort(names)
	return names
}

func TestABanTravelsLikeARisk(t *testing.T) {
	withOffer(t, func(x *transfer) {
		var husband caseload.RelatedPersonView
		x.accept()
		x.sender.post("/people", object{"name": "Karto", "relation": "suami", "phone": "0800-0000-0199"}, &husband)
		x.depart()
		x.sender.restrict()
		ban := object{"name": "Karto", "relation": "suami", "barred": true}
		x.sender.Must("worker", http.MethodPut, x.sender.path("/people/"+string(husband.ID)),
			nodetest.At{Version: husband.Version, Body: ban}, nil)
		x.WaitFor("the ban", func() bool { return len(x.next.barred()) == 1 })
		x.sender.wantOnPage("worker", "/kasus/"+string(x.sender.id)+"/obat/lembar-jalan", "Jangan dihubungi", "Karto, suami")
	})
}

func TestTheDestinationBarsSomebodyBeforeTheHandover(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		x.noteArrival(x.next.Now())
		x.next.refuses(http.StatusLocked, "worker", x.next.path("/people"), object{"name": "Sumi"})
		x.next.browser("worker").open("/kasus/"+string(x.next.id)+"/orang").send("name", "Karto", "barred", "1", "buat", "tambah")
		x.next.same(x.next.barred(), "[Karto]")
		x.WaitFor("the ban at the sender", func() bool { return len(x.sender.barred()) == 1 })
	})
}

func (r resident) signs() (ids []string) {
	var mark caseload.DangerView
	r.Must("head", http.MethodGet, r.path("/danger"), nil, &mark)
	for _, s := range mark.Mark.Signs {
		ids = append(ids, s.ID)
	}
	return ids
}

func TestOnlyTheBalaiThatHasThePersonLowersTheMark(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		x.noteArrival(x.next.Now())
		x.next.post("/incident-reports", object{"event": "kekerasan", "account": "Dipukul tamu"}, nil)
		x.WaitFor("the mark at the sender", func() bool { return len(x.sender.signs()) == 1 })
		lowering := danger.Lowering{Signs: x.sender.signs(), Reason: "slip", Words: "dicatat pada orang yang salah"}
		x.sender.refuses(http.StatusConflict, "head", x.sender.path("/danger/lower"), lowering)
		x.next.Must("head", http.MethodPost, x.next.path("/danger/lower"), lowering, nil)
		x.WaitFor("the lowering at the sender", func() bool { return len(x.sender.signs()) == 0 })
	})
}

func TestARestoreDuringATransferChangesNoAuthorArrivalOrGroup(t *testing.T) {
	for _, code := range []string{"TMG", "GWA"} {
		t.Run(code, func(t *testing.T) { withOffer(t, func(x *transfer) { restoreDuring(x, code) }) })
	}
}

func restoreDuring(x *transfer, code string) {
	x.accept()
	restored, other := x.sender, x.next
	if code == x.next.Code {
		restored, other = other, restored
	}
	x.sender.GrantAllToHead()
	x.next.GrantAllToHead()
	saved := restored.Backup()
	x.sender.browser("head").open("/kasus/"+string(x.sender.id)+"/rahasia").send("secrecy", "HIV")
	x.depart()
	x.noteArrival(x.next.Now())
	restored.Note(restored.id, "progress", "hasil tes")
	x.WaitFor("the note and the arrival", func() bool { return other.hasNote("hasil tes") && !x.sender.Handoff(x.id).Arrived.IsZero() })

	restored.Stop()
	restored.Restore(saved)
	restored.Start()
	x.WaitFor("the note again", func() bool { return restored.hasNote("hasil tes") && !restored.Handoff(x.id).Arrived.IsZero() })
	note, _ := domain.First(restored.Notes(restored.id), func(n domain.Note) bool { return n.Text == "hasil tes" })
	restored.same([]any{note.Balai, restored.file().Confidentiality, other.file().Confidentiality}, "["+code+" [HIV] [HIV]]")
}

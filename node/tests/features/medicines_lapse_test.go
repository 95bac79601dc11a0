package features_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
)

// withArrival begins when the resident has a bed at the destination, and has had her first dose there.
func withArrival(t *testing.T, test func(*transfer)) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		x.noteArrival(x.next.Now())
		x.admit()
		x.giveInsulin()
		x.WaitFor("the arrival at the sender", func() bool { return !x.sender.Handoff(x.id).Arrived.IsZero() })
		test(x)
	})
}

// morning moves all clocks to a day in January, when the dose of 07:00 is due at both balai.
func (x *transfer) morning(day int) {
	for _, b := range x.Balai {
		b.SetClock(time.Until(jan(day, 6, 30)))
	}
}

func (x *transfer) lapse(day int) {
	x.morning(day)
	x.sender.WaitStage(x.id, "lapsed")
	x.next.WaitStage(x.id, "lapsed")
}

func (r resident) isOfferedADose() bool {
	for _, slot := range r.chart("").OpenDoses {
		if slot.Offered {
			return true
		}
	}
	return false
}

func (x *transfer) wantCareAtDestination() {
	x.T.Helper()
	x.next.same([]any{x.next.takenBeds(), x.next.isOfferedADose(), x.sender.isOfferedADose()}, "[1 true false]")
}

func (x *transfer) noteReturn(at resident) {
	link := "Catat PM kembali"
	if at.Code == x.next.Code {
		link = "Catat PM sudah pergi"
	}
	at.browser("worker").open("/rujukan/" + string(x.id)).follow(link).press("Simpan dan kirim")
}

func (x *transfer) offerAgain() {
	x.id = x.sender.Offer(x.sender.id, "GWA", object{"residential": true}).ID
	x.next.WaitStage(x.id, "offered")
}

func TestAfterALapseTheHeadOffersAgainAndCareNeverStops(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.morning(5)
		x.sender.same(len(x.sender.tasks("head", tasklist.HandoverLate)), "0")
		x.morning(6)
		x.sender.same([]int{len(x.sender.tasks("head", tasklist.HandoverLate)), len(x.next.tasks("head", tasklist.HandoverLate))}, "[1 1]")
		x.lapse(17)
		x.wantCareAtDestination()
		x.next.browser("head").open("/rujukan/"+string(x.id)).says("Tenggat serah terima sudah lewat", "!tidak tiba", "!Tidak tiba")
		if _, err := x.sender.TryOffer(x.sender.id, "MGL", nil); err == nil {
			x.T.Error("she is offered to a third balai, although she is not with the sender")
		}

		form := x.sender.browser("head").open("/").follow("Rujuk ulang").says("fisioterapi")
		form.press("Kirim rujukan", "sex", "P", "givenBy", "person", "how", "spoken")
		x.WaitFor("the new offer", func() bool { return len(x.next.Handoffs(referral.In, "offered")) == 1 })
		x.next.browser("head").open("/rujukan/"+string(x.id)).says("Jawab rujukan yang baru", "!Tenggat serah terima sudah lewat")
		x.id = x.next.Handoffs(referral.In, "offered")[0].ID
		x.wantCareAtDestination()
		x.accept()
		x.wantCareAtDestination()
		x.next.Act(x.id, "receive", object{"form": nodetest.Record})
		x.next.WaitStage(x.id, "received")
		x.sender.WaitStage(x.id, "received")
		x.next.same([]any{x.next.stays(), x.next.isOfferedADose(), x.sender.takenBeds()}, "[[GWA false TMG true] true 0]")
		x.next.same(len(x.next.tasks("head", tasklist.LapsedHere)), "0")
		x.Check()
	})
}

func TestASecondHandoverKeepsTheDayOfArrivalAndTheLead(t *testing.T) {
	withArrival(t, func(x *transfer) {
		lead, arrived := x.next.file().Lead, x.next.Handoff(x.id).Arrived
		x.next.HireConfirmed("idle") // has no case, and so would be proposed
		x.lapse(17)
		x.offerAgain()
		page := "/rujukan/" + string(x.id)
		x.sender.browser("head").open(page).says("Di Sentra Gau Mabaji")
		x.next.browser("head").open(page).says("Di Sentra Gau Mabaji", "sudah tinggal di sini").press("Terima")
		x.awaitFile()
		x.next.browser("worker").open(page+"/serah-terima").
			press("Catat serah terima", "form.condition", "sehat", "form.belongings", "tas", "form.handedBy", "Endah")
		for _, end := range []resident{x.next, x.sender} {
			end.WaitStage(x.id, "received")
		}
		x.next.same(x.next.file().Lead, string(lead))
		x.sender.same(x.sender.Handoff(x.id).Talk[0].Day, string(domain.DayOf(arrived.In(jan(1, 0, 0).Location()))))
		x.Check()
	})
}

func TestTheSenderCannotCloseTheCaseOfSomebodyWhoLivesAtTheDestination(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.lapse(17)
		closeCase := func() error {
			return x.sender.Do("worker", http.MethodPost, x.sender.path("/close"),
				nodetest.At{Version: x.sender.file().Version, Body: object{"reason": domain.Endings[0]}}, nil)
		}
		if err := closeCase(); err == nil || !strings.Contains(err.Error(), "record their return") {
			x.T.Errorf("closing the case: %v", err)
		}
		request := privacy.NewSubjectRequest{Kind: privacy.AskErase, From: "penerima manfaat", Words: "hapus data saya"}
		x.sender.Must("head", http.MethodPost, x.sender.path("/requests"), request, nil)
		x.sender.same(len(x.sender.tasks("worker", tasklist.ToCloseForErasure)), "0")
		x.noteReturn(x.sender)
		x.sender.same(len(x.sender.tasks("worker", tasklist.ToCloseForErasure)), "1")
		if err := closeCase(); err != nil {
			x.T.Errorf("closing it after the return: %v", err)
		}
	})
}

func TestAfterADeathNothingOfALapseAsksForCare(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.lapse(17)
		x.next.same(len(x.next.tasks("head", tasklist.LapsedHere)), "1")
		x.next.post("/death", object{"day": "2027-01-17"}, nil)
		x.WaitFor("the death at the sender", func() bool { return x.sender.died() != "" })
		for _, end := range []resident{x.next, x.sender} {
			end.same(len(end.tasks("head", tasklist.LapsedHere))+len(end.tasks("head", tasklist.ToOfferAgain)), "0")
			b := end.browser("head")
			b.open("/rujukan/"+string(x.id)).says("PM meninggal dunia", "!Lanjutkan perawatan", "!Rujuk ulang", "!Insulin")
			b.open("/kasus/"+string(end.id)).says("!Lanjutkan perawatan", "!Rujuk ulang", "!Beri tempat tidur")
		}
	})
}

// dieByMistake has the sender record a death while the transfer is open, and take it back after the lapse.
func (x *transfer) dieByMistake() {
	x.sender.post("/death", object{"day": "2027-01-02"}, nil)
	x.WaitFor("the death on the transfer", func() bool { return !x.next.Handoff(x.id).Stopped.IsZero() })
	x.lapse(17)
	x.sender.Must("worker", http.MethodPost, x.sender.path("/death/take-back"), object{"why": "salah orang"}, nil)
}

func TestSomebodyOnTheRoadIsLookedForOnceTheirDeathIsTakenBack(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		x.dieByMistake()
		x.sender.same([]any{len(x.sender.tasks("worker", tasklist.ToLocate)), x.sender.isOfferedADose()}, "[1 false]")
		x.sender.browser("head").open("/rujukan/"+string(x.id)).says("Catat PM kembali", "!PM meninggal dunia", "!persetujuan")
	})
}

func TestALapseAsksForCareAgainOnceADeathIsTakenBack(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.dieByMistake()
		x.WaitFor("the correction at the destination", func() bool { return x.next.died() == "" })
		x.next.same([]int{len(x.sender.tasks("head", tasklist.ToOfferAgain)), len(x.next.tasks("head", tasklist.LapsedHere))}, "[1 1]")
		for _, end := range []resident{x.next, x.sender} {
			end.same(len(end.tasks("head", todo.ToTellOfDeath)), "0")
			end.browser("head").open("/rujukan/" + string(x.id)).says("!PM meninggal dunia")
		}
	})
}

func TestEntriesTravelBothWaysAfterACancellation(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.cancel()
		x.agreeToCancel()
		x.morning(5)
		x.sender.setAllergies(object{"to": "udang"})
		x.WaitFor("the allergy at the destination", func() bool { return x.next.allergicTo() == "udang" })
		x.next.post("/death", object{"day": "2027-01-05"}, nil)
		x.WaitFor("the death at the sender", func() bool { return x.sender.died() != "" })
	})
}

func TestEntriesTravelAfterALapseAsFarAsThePersonAllows(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.lapse(17)
		x.next.Note(x.next.id, "progress", "sudah betah")
		x.sender.Note(x.sender.id, "progress", "keluarga menelepon")
		letter := x.sender.Document(x.sender.id, "letter", "Surat", "%PDF-1.4 surat")
		x.WaitFor("both notes", func() bool { return x.sender.hasNote("sudah betah") && x.next.hasNote("keluarga menelepon") })
		x.WaitFor("the document", func() bool {
			return slices.ContainsFunc(x.next.Documents(x.next.id), func(d domain.Document) bool { return d.ID == letter.ID && !d.Awaited })
		})

		x.sender.restrict()
		x.sender.Note(x.sender.id, "progress", "jangan dikirim")
		x.sender.setAllergies(object{"to": "udang"})
		x.WaitFor("the allergy", func() bool { return x.next.allergicTo() == "udang" })
		x.next.same(x.next.hasNote("jangan dikirim"), "false")
		if _, err := x.sender.TryOffer(x.sender.id, "GWA", nil); err == nil {
			x.T.Error("the new offer ignores today's restriction")
		}
	})
}

func TestOnlyTheDestinationEndsItsCareAfterALapse(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.lapse(17)
		x.noteReturn(x.sender)
		x.WaitFor("the question", func() bool { return len(x.next.tasks("worker", tasklist.ToConfirmReturn)) == 1 })
		x.wantCareAtDestination()
		x.sender.post("/doses/return", object{"changed": "no"}, nil)
		x.sender.same(x.sender.isOfferedADose(), "true")
		x.noteReturn(x.next)
		x.next.same([]any{x.next.takenBeds(), x.next.file().State}, "[0 handed over]")
		x.Check()
	})
}

func TestASenderThatWasCutOffLearnsOfTheArrivalAfterTheLapse(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.sender.assign("nurse", staffing.Nurse)
		x.accept()
		x.depart()
		x.Cut("GWA")
		x.noteArrival(x.next.Now())
		x.admit()
		x.giveInsulin()
		x.morning(17)
		x.sender.WaitStage(x.id, "lapsed")
		x.sender.same([]any{len(x.sender.tasks("nurse", tasklist.ToLocate)), x.sender.isOfferedADose()}, "[1 false]")
		x.sender.setAllergies(object{"to": "udang"})

		x.Heal("GWA")
		x.WaitFor("the allergy", func() bool { return x.next.allergicTo() == "udang" })
		x.sender.same([]int{len(x.sender.tasks("nurse", tasklist.ToLocate)), len(x.sender.tasks("head", tasklist.ToOfferAgain))}, "[0 1]")
		x.wantCareAtDestination()
		x.next.same(x.next.stays(), "[GWA false TMG false]")
	})
}

func TestCareGoesOnIfTheNewTransferLapsesBeforeItsFileHasCome(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.lapse(17)
		x.offerAgain()
		x.Kill("TMG")
		x.next.Act(x.id, "accept", nil)
		x.next.WaitStage(x.id, "accepted")
		x.next.same(x.next.chart("").Copy.State, "incomplete")
		x.morning(32)
		x.next.WaitStage(x.id, "lapsed")
		x.sender.Start()
		x.sender.WaitStage(x.id, "lapsed")
		x.next.Note(x.next.id, "progress", "masih di sini")
		x.WaitFor("the note", func() bool { return x.sender.hasNote("masih di sini") })
		x.wantCareAtDestination()
	})
}

func TestARestoreFromBeforeTheLapseKeepsTheCare(t *testing.T) {
	for _, code := range []string{"TMG", "GWA"} {
		t.Run(code, func(t *testing.T) {
			withArrival(t, func(x *transfer) {
				end := x.Of(code)
				saved := end.Backup()
				x.lapse(17)
				end.Stop()
				end.Restore(saved)
				end.Start()
				end.WaitStage(x.id, "lapsed")
				x.wantCareAtDestination()
			})
		})
	}
}

func TestSomebodyOnTheRoadStaysNearTheTop(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		x.next.browser("worker").open("/").says("Dahulukan", "Dalam perjalanan dari")
		x.next.same(x.next.tasks("worker", tasklist.Travels)[0].Due.In(jan(1, 0, 0).Location()).Day(), "4")
		x.next.browser("worker").open("/kotak").says("2 hari lagi")
		x.morning(5)
		x.next.same([]int{len(x.sender.tasks("worker", tasklist.ArrivalLate)), len(x.next.tasks("worker", tasklist.ArrivalLate))}, "[1 1]")
		x.lapse(17)
		x.next.refuses(http.StatusConflict, "head", "/handoffs/"+string(x.id)+"/notes", object{"kind": "returned"})
		x.next.same(x.next.file().State, "handed over")
	})
}

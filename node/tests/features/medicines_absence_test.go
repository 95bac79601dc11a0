package features_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/care/medicines"
	"serasi/node/care/shift"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
)

const namesNextDose = "· berikutnya "

func (r resident) casePage(rest string) *browser {
	return r.browser("worker").open("/kasus/" + string(r.id) + rest)
}

func (r resident) houseShift() (house shift.DormitoryShift) {
	r.Must("worker", http.MethodGet, "/houses/"+string(r.house.ID)+"/shift", nil, &house)
	return house
}

// wantPresence compares whether the chart names a next dose, offers one, and asks about a return.
func (r resident) wantPresence(want string) {
	r.t.Helper()
	status := r.chart("").Status
	r.same([]bool{status.Lines[0].Next != nil, r.isOfferedADose(), !status.BackAt.IsZero()}, want)
}

const (
	isAway      = "[false false false]"
	isAskedOf   = "[true false true]"
	getsHerDose = "[true true false]"
)

func TestNeitherANewBedNorTheEndOfAStayEndsAnAbsence(t *testing.T) {
	withResident(t, func(r resident) {
		r.add(order("Amlodipin", "5 mg", "06:00"))
		r.casePage("/obat").says(namesNextDose)
		r.rollCall("rumah sakit")
		r.casePage("/hunian/pindah").says("PM sedang tidak di balai: Rumah sakit").press("Pindah", "bed", string(r.house.Beds[1].ID))
		r.housePage("").says("0 dari 1 orang hadir", "Pergi: 1")
		r.housePage("/obat").says("!" + namesNextDose)
		r.casePage("/obat").says("!" + namesNextDose)
		r.wantPresence(isAway)

		r.casePage("/hunian/keluar").says("PM sedang tidak di balai").send("day.d", "2", "left", "lainnya")
		r.same(r.takenBeds(), "0")
		r.wantPresence(isAway)
		r.casePage("/layanan").says("Rumah sakit").follow("Catat sudah kembali").send("at", "")
		r.wantPresence(isAskedOf)
	})
}

func TestAnAbsenceBeforeTheLastReturnIsQuestioned(t *testing.T) {
	withResident(t, func(r resident) {
		r.rollCall("izin")
		r.clock(jan(2, 9, 0))
		r.rollCall(shift.Present)
		form := r.casePage("/hunian/pergi").send("at", "08.00", "kind", "izin").says("lebih awal daripada saat PM terakhir kembali")
		r.same(r.houseShift().Residents[0].Person.Away, "<nil>")
		form.send("sure", "1")
		r.same(r.houseShift().Residents[0].Person.Away != nil, "true")
	})
}

func TestAnAbsenceThatIsDatedAheadHasBegunAndCanEnd(t *testing.T) {
	withResident(t, func(r resident) {
		r.add(order("Amlodipin", "5 mg", "06:00"))
		r.clock(jan(32, 5, 0))
		r.rollCall("izin")
		r.clock(jan(3, 5, 30))
		r.wantPresence(isAway)
		r.rollCall(shift.Present)
		r.wantPresence(isAskedOf)
		r.post("/doses/return", object{"changed": "no"}, nil)
		r.wantPresence(getsHerDose)
	})
}

func TestAReturnThatIsDatedAheadHoldsNoDose(t *testing.T) {
	for name, isCheckedAhead := range map[string]bool{"checked by the wrong clock": true, "checked afterwards": false} {
		t.Run(name, func(t *testing.T) {
			withOffer(t, func(x *transfer) {
				at := x.sender
				x.accept()
				x.depart()
				at.clock(jan(3, 4, 0))
				x.noteReturn(at)
				if isCheckedAhead {
					at.post("/doses/return", object{"changed": "no"}, nil)
				}
				at.clock(jan(2, 22, 0))
				if !isCheckedAhead {
					at.wantPresence(isAskedOf)
					at.post("/doses/return", object{"changed": "no"}, nil)
				}
				at.clock(jan(2, 22, 40))
				at.wantPresence(getsHerDose)

				at.rollCall("rumah sakit")
				at.clock(jan(2, 22, 50))
				at.rollCall(shift.Present)
				at.wantPresence(isAskedOf)
				at.post("/doses/return", object{"changed": "no"}, nil)
				at.clock(jan(3, 6, 30)) // the stored time has passed
				at.wantPresence(getsHerDose)
			})
		})
	}
}

func TestADepartureAndAnArrivalThatAreDatedAheadHaveHappened(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.sender.clock(jan(3, 4, 0))
		x.depart()
		x.sender.clock(jan(2, 22, 0))
		x.sender.wantPresence(isAway)

		x.next.clock(jan(3, 4, 0))
		x.noteArrival(x.next.Now())
		x.admit()
		x.next.clock(jan(2, 21, 10))
		x.giveInsulin()
	})
}

func (r resident) flagsOf(clock string) (flags [][]care.DoseHold) {
	for _, slot := range r.chart("2027-01-02").Rows[0].Slots {
		if slot.Time == clock && slot.State == care.DoseTaken {
			flags = append(flags, slot.Flags)
		}
	}
	return flags
}

func TestTheDestinationFindsNoFaultInTheSendersDose(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.sender.step(x.insulin, "", order("Insulin", "10 unit", "21:30"))
		x.sender.same(x.sender.write(taken(x.insulin, "21:30")).Flags, "[]")
		x.accept()
		x.depart()
		x.WaitFor("the dose", func() bool { return len(x.next.flagsOf("21:30")) > 0 })
		x.next.same(x.next.flagsOf("21:30"), "[[]]")
		x.noteReturn(x.sender)
		x.WaitFor("the return", func() bool { return !x.next.Handoff(x.id).Back.IsZero() })
		x.next.same(x.next.flagsOf("21:30"), "[[]]")
	})
}

func TestNeitherBalaiFindsFaultInADoseOfTheDestinationAfterSheHasLeft(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.WaitFor("the dose", func() bool { return len(x.sender.flagsOf("22:30")) > 0 })
		x.sender.same(x.sender.flagsOf("22:30"), "[[]]")
		x.noteReturn(x.next)
		x.next.same(x.next.flagsOf("22:30"), "[[]]")
	})
}

func TestTheWayBackHasATravelSheet(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.next.casePage("/obat").says("!Cetak lembar jalan")
		x.cancel()
		x.agreeToCancel()
		for _, end := range []resident{x.next, x.sender} {
			end.casePage("/obat").follow("Cetak lembar jalan untuk perjalanan kembali").says("Insulin", "3 Jan, 07.00")
			var sheet medicines.TravelSheet
			end.Must("worker", http.MethodGet, end.path("/travel-sheet"), nil, &sheet)
			end.same([]any{sheet.From.Code, sheet.To.Code, len(sheet.Medicines[0].Next)}, "[GWA TMG 2]")
		}
		x.noteReturn(x.next)
		x.WaitFor("the return", func() bool { return x.sender.file().Lapsed == "" })
		x.sender.same(x.sender.chart("").WayBack, "true")
		x.noteReturn(x.sender)
		x.sender.same(x.sender.chart("").Travels, "false")
	})
}

func TestARollCallRefusesByNameWhatItCannotChangeAndKeepsTheRest(t *testing.T) {
	withOffer(t, func(x *transfer) {
		at, ill, gone := x.sender, x.sender.neighbour(1), x.sender.neighbour(2)
		x.accept()
		page := at.housePage("")
		x.depart()
		gone.Close(gone.file())
		page.press("Simpan kehadiran", "hadir-"+string(at.id), "izin", "hadir-"+string(ill.id), "rumah sakit", "hadir-"+string(gone.id), "izin")
		page.says("Warga A Contoh: PM ini sudah berangkat ke balai lain", "Warga C Contoh: ", "1 dari 2 orang hadir")
		page.press("Simpan kehadiran").says("0 dari 2 orang hadir")
		x.noteReturn(at)
		at.housePage("").says("1 dari 2 orang hadir")
	})
}

// wantConfirmed posts a body that is refused at sureOfTime, and then again with that confirmation.
func (r resident) wantConfirmed(user, path string, version uint64, body object) {
	r.t.Helper()
	err := r.Do(user, http.MethodPost, path, nodetest.At{Version: version, Body: body}, nil)
	if err == nil || !strings.Contains(err.Error(), "sureOfTime") {
		r.t.Fatalf("without a confirmation, %s answers %v", path, err)
	}
	body["sureOfTime"] = true
	r.Must(user, http.MethodPost, path, nodetest.At{Version: version, Body: body}, nil)
}

func TestRESTQuestionsAMoveBeforeThePreviousStep(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		at := "/handoffs/" + string(x.id)
		x.next.wantConfirmed("worker", at+"/notes", 0, object{"kind": "arrived", "when": jan(2, 19, 0), "text": "lelah"})
		x.next.same(x.next.Handoff(x.id).Arrived.Equal(jan(2, 19, 0)), "true")
		x.next.same(x.next.Handoff(x.id).LastNote(referral.NoteArrived).SureOfTime, "false")

		x.sender.clock(jan(3, 9, 0))
		x.noteReturn(x.sender)
		x.sender.wantConfirmed("head", at+"/depart", 0, object{"day": "2027-01-02"})
	})
}

func TestRESTQuestionsAnAbsenceBeforeTheLastReturn(t *testing.T) {
	withResident(t, func(r resident) {
		r.rollCall("izin")
		r.clock(jan(2, 9, 0))
		r.rollCall(shift.Present)
		stays := "/cases/" + string(r.id) + "/stays"
		var file care.File
		r.Must("worker", http.MethodGet, stays, nil, &file)
		r.wantConfirmed("worker", stays+"/away", file.Care.Stays[0].Version, object{"kind": "izin", "from": "2027-01-02", "at": jan(2, 8, 0)})
	})
}

func TestAMoveBeforeThePreviousStepIsQuestioned(t *testing.T) {
	const question = "lebih awal daripada langkah sebelumnya"
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		page, worker := "/rujukan/"+string(x.id), x.next.browser("worker")
		worker.open(page+"/serah-terima").send("clock", "23.30").says("Waktu itu belum tiba")
		worker.open(page+"/serah-terima").send("clock", "20.00").says(question)
		worker.open(page+"/tiba").send("clock", "20.00", "text", "lelah").says(question)
		x.next.same(x.next.Handoff(x.id).Arrived.IsZero(), "true")
		worker.open(page+"/tiba").send("clock", "20.00", "text", "lelah").send("sureOfTime", "1")
		x.next.same(x.next.Handoff(x.id).Arrived.Equal(jan(2, 19, 0)), "true")
		worker.open(page+"/serah-terima").send("clock", "20.00").says("!" + question)

		x.sender.clock(jan(3, 9, 0))
		x.noteReturn(x.sender)
		x.sender.browser("worker").open(page+"/berangkat").press("Catat keberangkatan", "day.d", "2").says(question)
	})
}

func TestThePreviewOfAnOrderShowsAMatchingAllergy(t *testing.T) {
	withResident(t, func(r resident) {
		r.setAllergies(object{"to": "Amoksisilin"})
		for name, boxes := range map[string]string{"Amoxicillin": "[true 1]", "Amlodipin": "[false 0]"} {
			page := r.casePage("/obat").send("name", name, "dose", "1 kapsul", "times", "19:00", "prescriber", "dr. Laksmi")
			r.same([]any{page.has("Obat ini disebut dalam alergi PM"), len(page.inputs("despiteAllergy"))}, boxes)
		}
	})
}

func TestNoAnswerInventsADoseOrAReason(t *testing.T) {
	withResident(t, func(r resident) {
		line := r.add(order("Amlodipin", "5 mg", "06:00"))
		r.rollCall("rumah sakit")
		r.clock(jan(2, 5, 39))
		r.rollCall(shift.Present)
		r.casePage("/obat/kembali").send("obat-"+string(line), care.DoseUnknown, "changed", "no")
		r.wantDoses(2, 2, "2 06:00 5 mg")
		r.wantPresence(getsHerDose)

		written, _ := r.write(taken(line, "06:00")).Settled()
		r.post("/rounds/take-back", medicines.WrongRound{Day: "2027-01-02", Time: "06:00", Written: written.At}, nil)
		slip := r.chart("").Rows[0].Slots[0].Written[1]
		r.same([]string{slip.Outcome, slip.Remark}, "[slip ]")
	})
}

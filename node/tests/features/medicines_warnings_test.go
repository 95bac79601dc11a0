package features_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
)

func takenAt(line care.ID, clock string, at time.Time) medicines.NewDose {
	dose := taken(line, clock)
	dose.GivenAt = at
	return dose
}

func (r resident) listPage() string { return "/kasus/" + string(r.id) + "/obat" }

// wantFlags compares the state and the flags of each dose of a day.
func (r resident) wantFlags(day domain.Day, want string) {
	r.t.Helper()
	var doses []string
	for _, row := range r.chart(day).Rows {
		for _, s := range row.Slots {
			doses = append(doses, fmt.Sprint(s.Time, " ", s.State, s.Flags))
		}
	}
	r.same(strings.Join(doses, ", "), want)
}

func TestALateInjectionIsStoredOnTheDayOfTheTypedTime(t *testing.T) {
	withResident(t, func(r resident) {
		tablets := r.add(order("Haloperidol tablet 5 mg", "1", "07:00"))
		depot := r.add(order("Haloperidol dekanoat", "1", "09:00",
			"everyDays", 28, "minGap", 21*24*60, "alongside", []care.ID{tablets}, "basis", r.chart("").Basis))
		r.clock(jan(23, 11, 0))
		r.write(takenAt(tablets, "07:00", jan(23, 7, 0)))
		form := r.browser("worker").open(r.listPage() + "/" + string(depot) + "/dosis?hari=2027-01-02&jam=09:00")
		form.says("!Terlalu dekat").press(saveDose, "outcome", "taken", "givenAt", "10.50")

		r.clock(jan(30, 9, 0))
		r.write(takenAt(tablets, "07:00", jan(30, 7, 0)))
		next := r.chart("").OpenDoses[0]
		r.same([]any{next.Holds, next.Last.Own.GivenAt.Equal(jan(23, 10, 50)), next.NotBefore.Equal(jan(44, 10, 50))}, "[[gap] true true]")
		r.browser("worker").open(r.listPage()).says("khusus obat ini 23 Jan")
	})
}

func TestASecondRescueDoseIsOfferedAndStored(t *testing.T) {
	withResident(t, func(r resident) {
		line := r.add(order("Diazepam rektal", "1", "", "minGap", 10, "maxPer24h", 2))
		r.clock(jan(2, 6, 0))
		r.write(taken(line, ""))
		r.write(taken(line, ""))
		r.clock(jan(2, 6, 14))
		r.browser("worker").open(r.listPage()).press("Berikan sekarang").says("!Jangan diberikan lagi", "Batas dosis")
		r.wantFlags("", "06:00 taken[], 06:14 taken[]")
	})
}

func TestEachDangerIsConfirmedByName(t *testing.T) {
	withResident(t, func(r resident) {
		line := r.add(order("Diazepam rektal", "1", "", "minGap", 60, "maxPer24h", 1))
		r.write(taken(line, ""))
		r.clock(jan(2, 5, 20))
		form := r.browser("worker").open(r.listPage() + "/" + string(line) + "/dosis")
		form.press(saveDose, "outcome", "taken", "despite", "gap").says("Catatan Anda tidak disimpan")
		r.same(form.tickAll("despite"), "[gap maximum]")
		form.press(saveDose)
		r.wantFlags("", "05:00 taken[], 05:20 taken[gap maximum]")
	})
}

func TestTheRoundAsksForAGapByNameAndNotForLateness(t *testing.T) {
	withResident(t, func(r resident) {
		metformin := r.add(order("Metformin tablet salut selaput", "1", "07:00 19:00"))
		r.add(order("Risperidon tablet salut selaput", "1", "07:00"))
		r.clock(jan(2, 8, 10))
		extra := takenAt(metformin, "", jan(2, 7, 30))
		extra.Extra = true
		r.write(extra)
		round := r.browser("worker").open("/wisma/" + string(r.house.ID) + "/obat").press("Berikan 1 obat, terlambat")
		r.same(dom.WithClass(round.page, "state-bad") != nil, "true")
		form := round.follow("Catat atau putuskan").press(saveDose, "hasil-"+string(metformin), "taken")
		r.wantOpen("2 07:00 [gap late]")
		r.same(form.tickAll("meski-"), "[gap]")
		form.press(saveDose)
		r.wantFlags("", "07:00 taken[gap late], 07:30 taken[unscheduled], 19:00 later[], 07:00 taken[]")
	})
}

func TestASingleTabletNeedsNoOrder(t *testing.T) {
	withResident(t, func(r resident) {
		r.assign("rina", staffing.Nurse)
		r.setAllergies(object{"to": "ibuprofen"})
		form := r.browser("rina").open("/dampingan/" + string(r.id) + "/obat").follow("Catat obat lain")
		form.press(saveDose, "unlisted", "Ibuprofen 400 mg", "amount", "1 tablet").says("tidak disimpan", "Alergi!")
		r.same(len(r.chart("").List), "0")
		form.press(saveDose, "unlisted", "Parasetamol 500 mg")
		r.clock(jan(2, 5, 10))
		r.wantFlags("", "05:00 taken[]")
		r.add(order("Paracetamol", "1", "", "minGap", 240))
		lines := r.chart("").Status.Lines
		r.same([]any{len(lines), lines[0].AsNeeded.Holds}, "[1 [gap]]")
	})
}

func TestADeathLeavesThatMorningsChart(t *testing.T) {
	withResident(t, func(r resident) {
		line := r.add(order("Metformin", "1", "07:00 10:00 19:00"))
		r.clock(jan(2, 7, 0))
		r.same(r.chart("").Status.Lines[0].Next.Time, "07:00")
		r.write(taken(line, "07:00"))
		r.clock(jan(2, 15, 0))
		r.post("/death", object{"day": "2027-01-02"}, nil)
		r.wantFlags("", "07:00 taken[], 10:00 missed[], 19:00 away[]")
		r.same(r.chart("").Status.Lines[0].Next, "<nil>")
	})
}

func TestASecondEntryOfADeathMakesNoDoseMissed(t *testing.T) {
	withResident(t, func(r resident) {
		r.add(order("Metformin", "1", "07:00 15:00"))
		r.clock(jan(2, 12, 0))
		r.post("/death", object{"day": "2027-01-02"}, nil)
		r.clock(jan(2, 21, 0))
		r.post("/death", object{"day": "2027-01-02", "note": "Surat dokter sudah ada."}, nil)
		r.wantFlags("", "07:00 missed[], 15:00 away[]")
	})
}

func TestAnAbsenceWithoutHoursFlagsNoDoseAndExcusesNone(t *testing.T) {
	withResident(t, func(r resident) {
		line := r.add(order("Metformin", "1", "07:00 10:00"))
		r.clock(jan(2, 7, 0))
		r.write(taken(line, "07:00"))
		r.clock(jan(3, 7, 0))
		r.write(taken(line, "07:00"))
		r.clock(jan(4, 6, 0))
		var stay care.Record[care.Stay]
		r.post("/stays/away", nodetest.At{Version: 1, Body: object{"kind": "izin", "from": "2027-01-02"}}, &stay)
		r.Must("worker", http.MethodPost, r.path("/stays/back"), nodetest.At{Version: stay.Version, Body: object{"day": "2027-01-03"}}, nil)
		r.wantFlags("2027-01-02", "07:00 taken[], 10:00 late[]")
		r.wantFlags("2027-01-03", "07:00 taken[], 10:00 late[]")
	})
}

// A week is twelve residents with 286 doses, one late round, two late doses and four outings.
type week struct {
	residents []resident
	stays     []care.Record[care.Stay]
	forms     int // for a dose that was only late
}

func TestAnOrdinaryWeekNeedsNoFormForLatenessAndHasNoFlags(t *testing.T) {
	withResident(t, func(first resident) {
		w := beginWeek(first)
		for day := 2; day <= 8; day++ {
			w.playDay(day)
		}
		given, flagged := 0, 0
		for _, r := range w.residents {
			for day := 2; day <= 8; day++ {
				for _, row := range r.chart(domain.DayOf(jan(day, 0, 0))).Rows {
					given += count(row.Slots, func(s care.Slot) bool { return s.State == care.DoseTaken })
					flagged += count(row.Slots, func(s care.Slot) bool { return len(s.Flags) > 0 })
				}
			}
		}
		first.same(fmt.Sprint(given, " doses, ", w.forms, " forms, ", flagged, " flags"), "286 doses, 0 forms, 0 flags")
	})
}

func beginWeek(first resident) *week {
	w := &week{}
	for bed := range 12 {
		r := first
		if bed > 0 {
			r = first.neighbour(bed)
		}
		if bed < 9 {
			r.add(order("Risperidon tablet salut selaput 2 mg", "1", "07:00 19:00"))
		}
		if bed < 5 || bed == 9 || bed == 10 {
			r.add(order("Metformin tablet salut selaput 500 mg", "1", "07:00 13:00 19:00"))
		}
		w.residents, w.stays = append(w.residents, r), append(w.stays, care.Record[care.Stay]{Version: 1})
	}
	w.residents[11].add(order("Fenitoin Natrium kapsul", "1", "07:00"))
	w.residents[11].add(order("Asam Folat tablet", "1", "19:00", "from", "2027-01-03"))
	return w
}

func (w *week) playDay(day int) {
	switch day {
	case 3: // out without a dose
		w.round(jan(day, 7, 5))
		w.leave(6, jan(day, 9, 0))
		w.comeBack(6, jan(day, 11, 0), "")
	case 4:
		w.round(jan(day, 8, 10))
	case 6: // out while the day's only epilepsy tablet is due
		w.leave(11, jan(day, 6, 30))
		w.round(jan(day, 7, 5))
		w.comeBack(11, jan(day, 7, 15), care.DoseWithheld)
		w.round(jan(day, 7, 20))
	case 7: // on leave overnight, after an early dose
		w.round(jan(day, 6, 20))
		w.leave(1, jan(day, 6, 30))
	case 8:
		w.round(jan(day, 7, 5))
		w.comeBack(1, jan(day, 10, 0), care.DoseTaken)
	default:
		w.round(jan(day, 7, 5))
	}
	if day == 5 { // two are asleep at their time, and one is out without a dose
		w.round(jan(day, 13, 5), 0, 2)
		w.round(jan(day, 14, 30))
		w.leave(7, jan(day, 15, 0))
		w.comeBack(7, jan(day, 17, 0), "")
	} else {
		w.round(jan(day, 13, 5))
	}
	w.round(jan(day, 19, 5))
}

// round taps all that is offered, except for some beds.
func (w *week) round(at time.Time, except ...int) {
	first := w.residents[0]
	first.clock(at)
	nurse := first.browser("worker")
	for bed, r := range w.residents {
		if slices.Contains(except, bed) {
			continue
		}
		if nurse.open("/wisma/" + string(r.house.ID) + "/obat?pm=" + string(r.id)).has("Catat atau putuskan") {
			w.forms++
		}
		if buttons := nurse.buttons(giveLabels...); len(buttons) > 0 {
			nurse.pressButton(buttons[0])
		}
	}
}

func (w *week) leave(bed int, at time.Time) {
	r := w.residents[bed]
	r.clock(at)
	body := object{"kind": "izin", "from": domain.DayOf(at), "at": at}
	r.post("/stays/away", nodetest.At{Version: w.stays[bed].Version, Body: body}, &w.stays[bed])
}

// comeBack expects no question if outcome is "".
func (w *week) comeBack(bed int, at time.Time, outcome string) {
	r := w.residents[bed]
	r.clock(at)
	r.post("/stays/back", nodetest.At{Version: w.stays[bed].Version, Body: object{"day": domain.DayOf(at), "at": at}}, &w.stays[bed])
	r.same(r.chart("").Status.BackAt.IsZero(), fmt.Sprint(outcome == ""))
	if outcome != "" {
		answerReturn(r.browser("worker").open(r.listPage()+"/kembali"), outcome)
	}
}

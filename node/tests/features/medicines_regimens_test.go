package features_test

import (
	"net/http"
	"testing"

	"serasi/node/domain/care"
)

// These are tests, not medical advice.
var regimens = map[string]func(resident){
	"three times for one day from noon": func(r resident) {
		r.add(order("Amoksisilin", "1", "06:00 14:00 22:00", "startsAt", jan(4, 12, 0), "endsAt", jan(5, 12, 0)))
		r.wantDoses(2, 7, "4 14:00 1, 4 22:00 1, 5 06:00 1")
	},
	"doubled from a later day": func(r resident) {
		r.step(r.add(order("Fenitoin", "1", "07:00 19:00")), "", order("Fenitoin", "2", "07:00 19:00", "from", "2027-01-05"))
		r.wantDoses(2, 5, "2 07:00 1, 2 19:00 1, 3 07:00 1, 3 19:00 1, 4 07:00 1, 4 19:00 1, 5 07:00 2, 5 19:00 2")
	},
	"six-hourly": func(r resident) {
		line := r.add(order("Eritromisin", "1", "00:00 06:00 12:00 18:00", "startsAt", jan(4, 18, 0)))
		r.wantDoses(2, 5, "4 18:00 1, 5 00:00 1, 5 06:00 1, 5 12:00 1, 5 18:00 1")
		r.clock(jan(4, 18, 0))
		r.write(taken(line, "18:00"))
		r.clock(jan(4, 22, 59))
		r.wantOpen("")
		r.clock(jan(4, 23, 0))
		r.wantOpen("5 00:00 []")
		r.post("/rounds", object{"day": "2027-01-05", "time": "00:00", "doses": []object{{"medicine": line, "step": 1, "outcome": "taken"}}}, nil)
		r.wantOpen("")
	},
	"time-critical": func(r resident) {
		r.add(order("TLD", "1", "21:00", "timeCritical", true))
		r.wantDoses(2, 3, "2 21:00 1, 3 21:00 1")
		for i, want := range []string{"", "2 21:00 []", "2 21:00 []", "2 21:00 [late]"} {
			r.clock(jan(2, 20, []int{29, 30, 89, 91}[i]))
			r.wantOpen(want)
		}
	},
	"three confirmed lines of insulin": func(r resident) {
		first := r.add(order("Insulin", "10", "06:30"))
		second := r.add(order("Insulin", "15", "11:30", "alongside", []care.ID{first}))
		r.add(order("Insulin", "20", "17:30", "alongside", []care.ID{first, second}))
		r.wantDoses(3, 3, "3 06:30 10, 3 11:30 15, 3 17:30 20")
		r.clock(jan(2, 6, 30))
		r.write(taken(first, "06:30"))
		r.clock(jan(2, 11, 30))
		r.wantOpen("2 11:30 []")
	},
	"daily and then on three weekdays": func(r resident) {
		line := r.add(order("Rifampisin", "3", "07:00"))
		r.step(line, "", order("Rifampisin", "3", "07:00", "from", "2027-01-04", "weekdays", []string{"fri", "mon", "wed"}))
		r.wantDoses(2, 11, "2 07:00 3, 3 07:00 3, 4 07:00 3, 6 07:00 3, 8 07:00 3, 11 07:00 3")
		r.step(line, "", order("Rifampisin", "4", "07:00")) // by a program that knows no weekdays
		r.wantDoses(3, 6, "3 07:00 3, 4 07:00 4, 6 07:00 4")
	},
	"every 28 days": func(r resident) {
		r.add(order("Haloperidol dekanoat", "1", "09:00", "from", "2027-01-04", "everyDays", 28))
		r.wantDoses(2, 62, "4 09:00 1, 1 Feb 09:00 1, 1 Mar 09:00 1")
	},
	"monthly": func(r resident) {
		r.add(order("Haloperidol dekanoat", "1", "09:00", "from", "2027-01-31", "everyMonths", 1))
		r.wantDoses(2, 92, "31 09:00 1, 28 Feb 09:00 1, 31 Mar 09:00 1")
	},
	"a weekly taper": func(r resident) {
		line := r.add(order("Prednison", "4", "07:00", "from", "2027-01-04"))
		r.step(line, "", order("Prednison", "2", "07:00", "from", "2027-01-11"))
		r.step(line, "", order("Prednison", "1", "07:00", "from", "2027-01-18", "until", "2027-01-24"))
		r.wantDoses(2, 4, "4 07:00 4")
		r.wantDoses(10, 11, "10 07:00 4, 11 07:00 2")
		r.wantDoses(17, 18, "17 07:00 2, 18 07:00 1")
		r.wantDoses(24, 31, "24 07:00 1")
		r.step(line, "/stop", object{"why": "dr. Laksmi"})
		r.wantDoses(2, 31, "")
	},
	"as needed with a gap": func(r resident) {
		line := r.add(order("Diazepam", "1", "", "minGap", 360))
		r.clock(jan(2, 23, 55))
		r.write(taken(line, ""))
		r.clock(jan(3, 5, 54))
		offer := r.chart("").Status.Lines[0].AsNeeded
		r.same([]any{offer.Holds, offer.NotBefore.Format("15:04"), offer.Last.Given.Time}, "[[gap] 05:55 23:55]")
		r.clock(offer.NotBefore)
		r.same(r.chart("").Status.Lines[0].AsNeeded.Offered, "true")
		r.wantOpen("")
	},
	"given at a clinic": func(r resident) {
		line := r.add(order("Metadon", "60", "09:00", "giver", "Klinik PTRM"))
		r.wantDoses(2, 3, "2 09:00 60, 3 09:00 60")
		r.clock(jan(2, 9, 0))
		r.same(r.write(taken(line, "09:00")).Written[0].Giver, "Klinik PTRM")
	},
	"other times in Ramadan": func(r resident) {
		r.step(r.add(order("Metformin", "1", "07:00 19:00")), "", order("Metformin", "1", "04:00 18:30", "from", "2027-02-08"))
		r.wantDoses(38, 39, "7 Feb 07:00 1, 7 Feb 19:00 1, 8 Feb 04:00 1, 8 Feb 18:30 1")
	},
	"a sliding scale": func(r resident) {
		dose := taken(r.add(order("Insulin", "skala", "07:00", "variableAmount", true)), "07:00")
		r.clock(jan(2, 7, 0))
		dose.IfOffered = true
		r.refuses(http.StatusUnprocessableEntity, "worker", r.path("/doses"), dose)
		dose.Amount = "8 unit"
		r.write(dose)
		r.wantDoses(2, 3, "2 07:00 8 unit, 3 07:00 skala")
	},
	"what cannot be scheduled": func(r resident) {
		for _, o := range [][2]string{{"1 ampul tiap 36 jam", ""}, {"1 ampul tiap 36 jam", "07:00"}, {"3x1", ""}, {"2 dd 1 ac", ""}} {
			r.refuses(http.StatusUnprocessableEntity, "worker", r.path("/medicines"), order("Gentamisin", o[0], o[1]))
		}
		r.same(r.chart("").List, "[]")
		r.add(order("Parasetamol", "3x1 bila demam", ""))
	},
}

func TestRegimens(t *testing.T) {
	for name, test := range regimens {
		t.Run(name, func(t *testing.T) { withResident(t, test) })
	}
}

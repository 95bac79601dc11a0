package features_test

import (
	"math/rand/v2"
	"net/http"
	"reflect"
	"testing"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// The doses are given at random hours, so that many are flagged for a gap or a maximum. Orders change meanwhile.
func TestAChartOfOneDayIsThatOfTheWholeHistory(t *testing.T) {
	const days = 45
	withResident(t, func(r resident) {
		random := rand.New(rand.NewPCG(3, 4))
		daily := r.add(order("Metformin 500 mg", "1 tablet", "07:00 19:00"))
		weekly := r.add(order("Metotreksat 2,5 mg", "3 tablet", "07:00", "everyDays", 7))
		needed := r.add(order("Parasetamol 500 mg", "1 tablet", "", "asNeededFor", "nyeri", "minGap", 3*24*60))
		for day := 2; day < days; day++ {
			for _, hour := range []int{8, 13, 21} {
				r.clock(jan(day, hour, random.IntN(50)))
				due := domain.DayOf(jan(day-(day-2)%7, 0, 0))
				doses := []medicines.NewDose{taken(daily, "07:00"), taken(daily, "19:00"), taken(needed, ""), taken(weekly, "07:00")}
				doses[3].Day = due
				dose := doses[random.IntN(len(doses))]
				dose.GivenAt, dose.Remark = r.Now(), "sesuai arahan"
				_ = r.Do("worker", http.MethodPost, r.path("/doses"), dose, nil) // some are answered already
			}
			if day%10 == 0 {
				r.step(daily, "", order("Metformin 500 mg", "1 tablet", "07:00 19:00", "maxPer24h", 2+day/10%2))
			}
			if day%10 == 0 || day == days-1 {
				r.compareDays(day)
			}
		}
	})
}

func (r resident) compareDays(today int) {
	now, flagged := r.Now().In(jan(1, 0, 0).Location()), 0
	r.Stop()
	defer r.Start()
	r.Inside(func(tx domain.Tx) error {
		c, err := domain.CaseOf(tx, r.id)
		if err != nil {
			return err
		}
		whole, err := medicines.Loader{Tx: tx, Here: "TMG", Now: now, Everything: true}.Load(c)
		for n := 2; n <= today && err == nil; n++ {
			day := domain.DayOf(jan(n, 0, 0))
			var part medicines.File
			if part, err = (medicines.Loader{Tx: tx, Here: "TMG", Now: now, Day: day}).Load(c); err != nil {
				break
			}
			want := whole.Day(day, now)
			if got := part.Day(day, now); !reflect.DeepEqual(got, want) {
				r.t.Errorf("%s:\n got %+v\nwant %+v", day, got, want)
			}
			if !reflect.DeepEqual(part.Status(now), whole.Status(now)) || len(part.Open(now)) != len(whole.Open(now)) {
				r.t.Errorf("beside %s, the present is another", day)
			}
			flagged += countFlagged(whole.Slots(day, day, now))
		}
		return err
	})
	if flagged == 0 {
		r.t.Error("no dose is flagged")
	}
}

func countFlagged(slots []care.Slot) (n int) {
	for _, s := range slots {
		if len(s.Flags) > 0 {
			n++
		}
	}
	return n
}

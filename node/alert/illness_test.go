package alert_test

import (
	"fmt"
	"testing"

	"serasi/node/alert"
	"serasi/node/casework"
)

func TestAnIllnessIsToldOnceAndSoIsItsEnd(t *testing.T) {
	b := newBalai(t, "gateway")
	var wards []alert.Ward
	b.cfg.Wards = func(casework.Actor) ([]alert.Ward, error) { return wards, nil }
	are := func(states string) { // a letter for each: ill, well, not known
		wards = nil
		for i, state := range states {
			key := fmt.Sprint("B", i)
			wards = append(wards, alert.Ward{Key: key, Name: casework.Label{ID: key, EN: key}, Ill: state == 'i', Known: state != '?'})
		}
	}
	b.restart()
	are("ww")
	b.expect("Pesan uji")
	are("iw")
	b.expect("SERASI: gangguan gawat pada B0. Masuk di")

	b.restart()
	are("??")
	b.expect("")
	are("iw")
	b.expect("")
	b.restart()
	are("wi")
	b.expect("SERASI: gangguan gawat pada B1; B0 sudah pulih.")

	are("w") // the person watches it no more
	b.expect("")

	b.down.Store(true)
	are("i")
	b.expect("")
	b.restart()
	b.down.Store(false)
	are("w")
	b.expect("B0 sempat terganggu dan sudah pulih")

	are("iiiiiiii")
	b.expect("B0, B1, B2, B3, B4 dan 3 lainnya")
	b.expect(urgent, "a")
	are("wiiiiiii")
	b.expect("B0 sudah pulih", "a")
}

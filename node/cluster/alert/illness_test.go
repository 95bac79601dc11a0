package alert_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/domain"
)

func TestAnIllnessIsToldOnceAndSoIsItsEnd(t *testing.T) {
	b := newBalai(t, "gateway")
	var wards []alert.Ward
	b.cfg.WatchedBalai = func(domain.Actor) ([]alert.Ward, error) { return wards, nil }
	are := func(states string) { // a letter for each: ill, well, not known
		wards = nil
		for i, state := range states {
			key := fmt.Sprint("B", i)
			wards = append(wards, alert.Ward{Key: key, Name: domain.Label{ID: key, EN: key}, Ill: state == 'i', Known: state != '?'})
		}
	}
	b.restart()
	are("ww")
	b.expect("Pesan uji")
	are("iw")
	b.now = b.now.Add(time.Hour)
	b.expect("SERASI: gangguan kritis pada B0. Masuk di")

	b.restart()
	are("??")
	if b.expect(""); !b.sender.LastDelivery().Equal(b.now) || !b.delivered["u1"].Equal(b.now) {
		t.Errorf("the last message left at %v, and it says %v and %v", b.now, b.sender.LastDelivery(), b.delivered)
	}
	are("iw")
	b.expect("")
	b.restart()
	are("wi")
	b.expect("SERASI: gangguan kritis pada B1; B0 sudah pulih.")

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

func TestASharedOutageNamesItsBalaiOnAPhone(t *testing.T) {
	for count, want := range map[int]string{
		2: "gangguan kritis pada B0, B1 (semuanya dalam satu menit), Lain.",
		7: "gangguan kritis pada B0, B1, B2, B3, B4 (semuanya dalam satu menit) dan 3 lainnya.",
	} {
		wards := []alert.Ward{{Key: "A", Name: domain.Label{ID: "Lain"}, Ill: true, Known: true}}
		outage := health.HealthIncident{Code: "peer.silent", Shared: []string{"all within one minute"}}
		for i := range count {
			name := fmt.Sprint("B", i)
			wards = append(wards, alert.Ward{Key: name, Name: domain.Label{ID: name}, Ill: true, Known: true, Incident: outage})
		}
		b := newBalai(t, "gateway")
		b.person.Language = domain.Indonesian
		b.expect("Pesan uji")
		b.cfg.WatchedBalai = func(domain.Actor) ([]alert.Ward, error) { return wards, nil }
		b.restart()
		b.expect(want)
	}
}

func TestACorrectedAddressHearsOfAnIllnessThatLasts(t *testing.T) {
	b := newBalai(t, "gateway")
	b.expect("Pesan uji")
	b.cfg.WatchedBalai = func(domain.Actor) ([]alert.Ward, error) {
		return []alert.Ward{{Key: "MGL", Name: domain.Label{ID: "Antasena"}, Ill: true, Known: true}}, nil
	}
	b.restart()
	b.expect("kritis pada Antasena")
	b.person.Address.Phone = "+6280000000002"
	if err := b.sender.Round(t.Context()); err != nil || !strings.Contains(strings.Join(b.drain(), ""), "Pesan uji") {
		t.Fatal("no test message", err)
	}
	b.expect("kritis pada Antasena")
}

func TestADiskThatWillBeFullIsMailedOnce(t *testing.T) {
	b := newBalai(t, "local")
	b.expect("Pesan uji")
	b.cfg.WatchedBalai = func(domain.Actor) ([]alert.Ward, error) {
		return []alert.Ward{{Key: "disk", Name: domain.Label{ID: "Antasena"}, Ill: true, Known: true, DiskFills: true}}, nil
	}
	b.restart()
	b.expect("disk Antasena akan penuh")
	b.expect("")
}

func TestAnUnattendedUpgradeIsAnnouncedOnce(t *testing.T) {
	b := newBalai(t, "local")
	b.expect("Pesan uji")
	b.cfg.WatchedBalai = func(domain.Actor) ([]alert.Ward, error) {
		return []alert.Ward{{Key: "release 1.3", Name: domain.Label{ID: "Antasena"}, Ill: true, Known: true, Release: "1.3"}}, nil
	}
	b.restart()
	b.expect("versi baru akan dipasang sendiri di Antasena (1.3)")
	b.expect("")
}

func TestAnAbsentAdminHearsOfTheEndAlsoAfterARestart(t *testing.T) {
	b := newBalai(t, "local")
	b.expect("Pesan uji")
	silent := func(ill bool) {
		ward := alert.Ward{Key: "MGL", Name: domain.Label{ID: "Antasena"}, Ill: ill, Known: true, Phone: "0800-0000-0002"}
		b.sender.AbsentAdmins = func() []alert.AbsentAdmin {
			return []alert.AbsentAdmin{{Mail: "ti@mgl.test", Ward: ward}, {Mail: "x@mgl.test>\r\nRCPT", Ward: ward}}
		}
	}
	silent(false)
	b.expect("")
	silent(true)
	b.expect("Telepon petugas piket: 0800-0000-0002")
	b.restart()
	b.sender.AbsentAdmins = func() []alert.AbsentAdmin { return nil } // no statement has come yet
	b.expect("")
	silent(false)
	b.expect("Antasena sudah pulih")
	if len(b.delivered) != 1 {
		t.Errorf("the accounts hear of %v", b.delivered)
	}
}

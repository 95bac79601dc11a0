package directory_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

func TestPilotsAreInTheDirectory(t *testing.T) {
	zones := map[domain.BalaiCode]string{"SRK": "WIB", "MGL": "WIB", "GWA": "WITA", "BTR": "WIB", "BKS": "WIB"}
	found := 0
	for _, s := range directory.Sentras() {
		if s.Code == "" {
			continue
		}
		found++
		if zones[s.Code] != s.Zone {
			t.Errorf("%s is in %s, want %s", s.Code, s.Zone, zones[s.Code])
		}
	}
	if found != len(zones) {
		t.Errorf("%d pilots, want %d", found, len(zones))
	}
}

func TestTheListsOfBalaiAreComplete(t *testing.T) {
	if n := len(directory.Sentras()); n != 31 {
		t.Errorf("%d Sentra, want 31", n)
	}
	if n := len(directory.Units()); n != 40 {
		t.Errorf("%d units of 2020 that can be named, want 40", n)
	}
}

func TestEveryUnitLiesInTheZoneOfItsRegion(t *testing.T) {
	for _, s := range directory.Sentras() {
		if got := (directory.Profile{Sentra: s.No}).RegionZone(); got != s.Zone {
			t.Errorf("%s is listed in %s, but its region is in %q", s.Name, s.Zone, got)
		}
	}
}

package directory_test

import (
	"encoding/json"
	"errors"
	"testing"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

func TestOnlyProfilesOfEarlierReleasesAreNamedByTheirCode(t *testing.T) {
	for _, tt := range []struct {
		profile          directory.Profile
		name, town, zone string
		identified       bool
	}{
		{directory.Profile{Code: "GWA"}, "Sentra Gau Mabaji", "Gowa", "WITA", true},
		{directory.Profile{Code: "MGL", Name: "Sentra Baru"}, "Sentra Baru", "Magelang", "WIB", true},
		{directory.Profile{Code: "TMG", Name: `Sentra "Kartini"`}, `Sentra "Kartini"`, "Temanggung", "WIB", true},
		{directory.Profile{Code: "TMG"}, "TMG", "", "", false},
		{directory.NewProfile("GWA", "WIT"), "GWA", "", "WIT", false},
	} {
		got := tt.profile.Nameplate()
		if got.Name != tt.name || got.Town != tt.town || got.Zone != tt.zone || tt.profile.IsIdentified() != tt.identified {
			t.Errorf("%s: got %+v", tt.name, got)
		}
	}
}

func TestIdentify(t *testing.T) {
	b := open(t, &street{entries: map[domain.BalaiCode]directory.Entry{}}, "QQQ")
	for id, field := range map[directory.BalaiIdentity]string{
		{}:                    "name",
		{Sentra: 99}:          "sentra",
		{Name: "Sentra Baru"}: "region",
		{Name: "Antasena"}:    "name", // another member
	} {
		_, err := b.Identify(t.Context(), head, id)
		if faults := domain.FieldErrors(err); len(faults) != 1 || faults[0].Field != field {
			t.Errorf("%+v: %v", id, err)
		}
	}
	if _, err := b.Identify(t.Context(), worker, directory.BalaiIdentity{Sentra: 3}); !errors.Is(err, domain.Forbidden) {
		t.Errorf("a worker: %v", err)
	}
	for _, tt := range []struct {
		id   directory.BalaiIdentity
		town string
		rows int
	}{
		{directory.BalaiIdentity{Name: "kartini"}, "Temanggung", 31},
		{directory.BalaiIdentity{Sentra: 23, Name: "Sentra Baru"}, "Kupang", 31},
		{directory.BalaiIdentity{Name: "Sentra Cenderawasih", Region: "Kota Jayapura"}, "Jayapura", 32},
	} {
		_, err := b.Identify(t.Context(), head, tt.id)
		ok(t, err)
		all, err := b.Roll()
		ok(t, err)
		if got := b.Names().Of("QQQ"); got.Town != tt.town || len(all) != tt.rows {
			t.Errorf("%+v: %+v among %d", tt.id, got, len(all))
		}
	}
}

func TestNamesOfOtherMembers(t *testing.T) {
	s := &street{entries: map[domain.BalaiCode]directory.Entry{}}
	b := open(t, s, "SRK")
	called := func(name string) directory.Nameplate {
		body, _ := json.Marshal(directory.Profile{Code: "QQQ", Name: name, Sentra: 23, Zone: "WITA"})
		ok(t, ear{s, "QQQ"}.Publish(body))
		ok(t, b.Exchange(t.Context()))
		return b.Names().Of("QQQ")
	}
	if got := called("Sentra Antasena").Name; got != "Sentra Antasena (QQQ)" {
		t.Errorf("the name of another member is shown as %q", got)
	}
	for name, want := range map[string]string{
		"Sentra Dr. Baru 2":     "Sentra Dr. Baru 2",
		"Buka contoh.example":   "Sentra Efata",
		"Telepon 0800 000 1111": "Sentra Efata",
	} {
		if got := called(name).ForAlert(); got != want {
			t.Errorf("an alert calls %q %q", name, got)
		}
	}
	called("Sentra Baru")
	const kept = " has QQQ-2026-00001, 1/QQQ/RH and a NIK; run serasi invite QQQ"
	if got := b.Names().InText("QQQ" + kept); got != "Sentra Baru"+kept {
		t.Error(got)
	}
}

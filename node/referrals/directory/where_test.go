package directory_test

import (
	"testing"

	"serasi/node/referrals/directory"
)

func TestAProfileSaysWhereItIs(t *testing.T) {
	for name, tt := range map[string]struct {
		p     directory.Profile
		fault string
	}{
		"nothing":          {},
		"all":              {p: directory.Profile{Postcode: "57126", Latitude: -7.55, Longitude: 110.85}},
		"on the equator":   {p: directory.Profile{Longitude: 109.32}},
		"a short postcode": {directory.Profile{Postcode: "5712"}, "postcode"},
		"a letter in it":   {directory.Profile{Postcode: "57I26"}, "postcode"},
		"changed places":   {directory.Profile{Latitude: 110.85, Longitude: -7.55}, "latitude"},
		"a lost minus":     {directory.Profile{Latitude: 7.55, Longitude: 110.85}, "latitude"},
		"half a position":  {directory.Profile{Latitude: -7.55}, "latitude"},
	} {
		tt.p.Code, tt.p.Name = "SRK", "Sentra"
		got := ""
		for _, f := range tt.p.Check() {
			got += f.Field
		}
		if got != tt.fault {
			t.Errorf("%s: faults in %q, want %q", name, got, tt.fault)
		}
	}
}

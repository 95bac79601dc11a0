package ui_test

import (
	"net/url"
	"reflect"
	"testing"

	"serasi/node/domain"
	"serasi/node/web/ui"
)

type Term struct {
	Until domain.Day `json:"until,omitempty"`
}

type record struct {
	Term
	Name    string        `json:"name"`
	Ended   bool          `json:"ended"`
	Roles   []domain.Role `json:"roles"`
	Terms   []Term        `json:"terms"`
	Version uint64        `json:"version"`
}

func TestReadReturnsWhatFillWrote(t *testing.T) {
	want := record{Term{"2027-01-09"}, "RSUD", true, []domain.Role{domain.Head}, []Term{{"2028-10-30"}}, 0}
	f := ui.NewForm(nil)
	ui.Fill(f, want)
	if got := ui.Read[record](f); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestRead(t *testing.T) {
	tests := map[string]struct {
		sent  url.Values
		names []string
		want  record
	}{
		"blanks around a text": {url.Values{"name": {" a "}}, nil, record{Name: "a"}},
		"a field not offered":  {url.Values{"name": {"a"}, "ended": {"1"}}, []string{"name"}, record{Name: "a"}},
		"a version":            {url.Values{"version": {"7"}}, nil, record{}},
		"a code ticked twice":  {url.Values{"roles": {"a", "", "a"}}, nil, record{Roles: []domain.Role{"a"}}},
		"empty rows":           {url.Values{"terms.2.until.y": {"2027"}}, nil, record{Terms: []Term{{"2027"}}}},
	}
	for name, tt := range tests {
		if got := ui.Read[record](ui.NewForm(tt.sent), tt.names...); !reflect.DeepEqual(got, tt.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, tt.want)
		}
	}
}

func TestFillKeepsWhatWasTyped(t *testing.T) {
	f := ui.NewForm(url.Values{"name": {""}, "roles": {"a"}})
	ui.Fill(f, record{Name: "stored", Roles: []domain.Role{"b"}})
	if f.Value("name") != "" || f.Has("roles", "b") {
		t.Errorf("the form has %v", f.Values)
	}
}

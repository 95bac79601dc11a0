package staffapi

import (
	"encoding/json"
	"testing"
	"time"
)

func TestATimeThatJSONCannotHoldFailsNoList(t *testing.T) {
	type record struct {
		Name string     `json:"name"`
		Ends *time.Time `json:"ends,omitempty"`
	}
	far := time.Date(10000, 1, 1, 0, 0, 0, 0, time.UTC)
	list := []record{{"far", &far}, {Name: "other"}}
	text, err := json.Marshal(withoutUnwritableTimes(bodyOf(list)))
	if want := `{"items":[{"name":"far","ends":"0001-01-01T00:00:00Z"},{"name":"other"}]}`; err != nil || string(text) != want ||
		far.IsZero() {
		t.Errorf("%s, %v", text, err)
	}
}

func FuzzBodyLimitsRefuseNoSmallBody(f *testing.F) {
	f.Add([]byte(`{"a":["\\\"[[,",{}],"b":1}]],`))
	f.Fuzz(func(t *testing.T, body []byte) {
		if excess := excessOf(body); excess != "" && len(body) < maxListEntries {
			t.Error(excess)
		}
	})
}

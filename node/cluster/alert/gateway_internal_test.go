package alert

import (
	"encoding/json"
	"testing"
)

// Whatever a gateway answers, only its sign of success counts as one.
func FuzzAnswerOfAGateway(f *testing.F) {
	for _, answer := range []string{`{"status":true}`, `{"status":false}`, `{"status":{"status":true}}`, `[true]`, `null`, `<html>`} {
		f.Add([]byte(answer))
	}
	f.Fuzz(func(t *testing.T, answer []byte) {
		var fields map[string]any
		if json.Unmarshal(answer, &fields) != nil || fields == nil {
			readyFormats["fonnte"].took(answer)
			return
		}
		status := fields["status"]
		if took := readyFormats["fonnte"].took(answer); took != (status == true || status == "true") {
			t.Errorf("%s: taken is %v", answer, took)
		}
		if status == false && (Format{}.took(answer) || Format{Success: "status"}.took(answer)) {
			t.Errorf("%s: a plain no counts", answer)
		}
	})
}

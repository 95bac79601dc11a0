package settings_test

import (
	"testing"

	"serasi/node/server/settings"
)

func TestEditChangesOnlyWhatItIsAskedTo(t *testing.T) {
	values := map[string]string{"people": "[::]:8400", "advertise": "a.example:7400", "carry": "false"}
	for name, tt := range map[string]struct{ before, after string }{
		"comments stay": {
			"# For others.\n# advertise: example:1\n\npeople: 127.0.0.1:8400\npeople-url: https://a\n",
			"# For others.\nadvertise: a.example:7400\n\npeople: '[::]:8400'\npeople-url: https://a\ncarry: false\n",
		},
		"empty":                {"", "advertise: a.example:7400\npeople: '[::]:8400'\ncarry: false\n"},
		"JSON":                 {`{"profile": "lan"}`, "advertise: a.example:7400\npeople: '[::]:8400'\nprofile: lan\ncarry: false\n"},
		"a value on two lines": {"people:\n  127.0.0.1:1\n", "advertise: a.example:7400\npeople: '[::]:8400'\ncarry: false\n"},
	} {
		for _, text := range []string{tt.before, tt.after} { // the second time changes nothing
			if got, err := settings.Edit("f", []byte(text), values); string(got) != tt.after {
				t.Errorf("%s: %q, %v", name, got, err)
			}
		}
	}
	if _, err := settings.Edit("f", nil, map[string]string{"people": "x\nrehearsal: true"}); err == nil {
		t.Error("a value can bring a second setting along")
	}
}

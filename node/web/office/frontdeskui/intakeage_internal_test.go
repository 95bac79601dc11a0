package frontdeskui

import (
	"testing"
	"time"

	"serasi/node/domain"
)

func FuzzTypedBirth(f *testing.F) {
	f.Add("17 Agustus 1990")
	f.Fuzz(func(t *testing.T, typed string) {
		born, ok := typedBirth(typed, time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC))
		if _, err := domain.ParseBorn(born); ok && err != nil {
			t.Errorf("%q gives %q", typed, born)
		}
	})
}

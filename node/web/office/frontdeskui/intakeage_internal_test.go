package frontdeskui

import (
	"testing"

	"serasi/node/domain"
)

func FuzzTypedBirth(f *testing.F) {
	f.Add("17 Agustus 1990")
	f.Fuzz(func(t *testing.T, typed string) {
		born, ok := typedBirth(typed)
		if _, err := domain.ParseBorn(born); ok && err != nil {
			t.Errorf("%q gives %q", typed, born)
		}
	})
}

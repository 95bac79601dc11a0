package access_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

func TestUnknownLoginsCannotFillTheTrail(t *testing.T) {
	h := newHouse(t)
	before := len(h.lines())
	for i := range 60 {
		if i == 59 {
			h.clock.pass(time.Minute)
		}
		_, err := h.SignIn(t.Context(), access.Credentials{Login: fmt.Sprint("banjir", i), Source: fmt.Sprint(i)})
		wants(t, "an unknown login", err, domain.Unknown)
	}
	if lines := h.lines(); len(lines) != before+21 || !strings.HasPrefix(lines[0].Why, "40 tries") {
		t.Errorf("%d lines, the last %+v", len(lines)-before, lines[0])
	}
}

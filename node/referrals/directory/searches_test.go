package directory_test

import (
	"strconv"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

func TestARestoredBalaiIsAskedAgain(t *testing.T) {
	s := newSearch(t)
	s.street.incarnations = map[domain.BalaiCode]string{"MGL": "1", "SRK": "1", "GWA": "1", "QQQ": "1"}
	ok(t, s.mgl.Deliver(t.Context()))

	restored := open(t, s.street, "SRK")
	for incarnation, want := range []int{0, 1} {
		s.street.incarnations["SRK"] = strconv.Itoa(1 + incarnation)
		ok(t, s.mgl.Deliver(t.Context()))
		if heard, err := restored.Heard(t.Context(), worker); err != nil || len(heard) != want {
			t.Errorf("SRK has %d questions, want %d: %v", len(heard), want, err)
		}
	}
}

func TestAQuestionThatAnEarlierReleaseLeftUnsentArrives(t *testing.T) {
	s := newSearch(t)
	s.mgl.store.Drop(func(k domaintest.Key) bool { return k.Table == table.CourierQueue })
	away := open(t, s.street, "QQQ")
	ok(t, s.mgl.Deliver(t.Context()))
	if heard, err := away.Heard(t.Context(), worker); err != nil || len(heard) != 1 {
		t.Errorf("QQQ has %d questions: %v", len(heard), err)
	}
}

func TestNoPlaceIsHeldForABalaiThatHasLeft(t *testing.T) {
	s := newSearch(t)
	s.street.incarnations = map[domain.BalaiCode]string{"MGL": "1", "SRK": "1", "GWA": "1", "QQQ": "1"}
	ok(t, s.srk.Deliver(t.Context()))
	s.is("1 1; ")
	s.street.incarnations["MGL"] = ""
	ok(t, s.srk.Deliver(t.Context()))
	s.is("2 1; ")
}

package pages_test

import (
	"testing"

	"serasi/node/tests/webtest"
)

func TestThePagesOfAGroupCountThoseWhomTheReaderMayNotSee(t *testing.T) {
	handoffs := &webtest.FakeHandoffs{H: webtest.Offered(), Others: 2}
	w := webtest.New(t, webtest.WithHandoffs(handoffs))
	w.SignIn()
	for _, page := range []string{"", "/jawab", "/berangkat", "/tiba"} {
		w.See(w.Get("/rujukan/kelompok/"+webtest.GroupID+page), "Ada 2 orang lagi dalam kelompok ini")
	}
}

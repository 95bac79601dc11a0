package pages_test

import (
	"testing"

	"serasi/node/tests/webtest"
)

func TestAPositionIsTakenAsMapsWriteIt(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Head, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
	save := func(version, position string) webtest.Answer {
		return w.Post("/direktori/balai", "_versi", version, "name", "Sentra Uji", "postcode", "57126", "latitude", position)
	}
	w.See(save("0", "dekat pasar"), "harus titik di Indonesia", "dekat pasar")
	save("0", "-7.5561,110.8317")
	w.See(w.Get("/direktori/balai"), "57126", "-7.5561, 110.8317")
	save("1", "(-7,55, 110,83)")
	w.See(w.Get("/direktori/balai"), "-7.55, 110.83")
}

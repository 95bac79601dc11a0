package web_test

import "testing"

func TestAPositionIsTakenAsMapsWriteIt(t *testing.T) {
	w := newStrictWorld(t, head, desks(&tray{}))
	save := func(version, position string) answer {
		return w.post("/direktori/balai", "_versi", version, "name", "Sentra Uji", "postcode", "57126", "latitude", position)
	}
	w.see(save("0", "dekat pasar"), "harus titik di Indonesia", "dekat pasar")
	save("0", "-7.5561,110.8317")
	w.see(w.get("/direktori/balai"), "57126", "-7.5561, 110.8317")
	save("1", "(-7,55, 110,83)")
	w.see(w.get("/direktori/balai"), "-7.55, 110.83")
}

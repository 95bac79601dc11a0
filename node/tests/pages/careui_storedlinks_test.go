package pages_test

import (
	"net/http"
	"testing"

	"serasi/node/tests/webtest"
)

// The notice of a closed day stores its link, so these two addresses must be served for ever.
func TestLinksInStoredNoticesLeadToTheTasks(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	for stored, page := range map[string]string{"/tugas": "/?bagian=nanti", w.At + "/tugas": w.At + "/rencana"} {
		a := w.Get(stored)
		if a.StatusCode != http.StatusOK || a.Request.URL.RequestURI() != page {
			t.Errorf("%s leads to %s (%d), want %s", stored, a.Request.URL.RequestURI(), a.StatusCode, page)
		}
	}
}

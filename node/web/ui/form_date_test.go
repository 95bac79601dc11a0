package ui_test

import (
	"net/url"
	"testing"

	"serasi/node/web/ui"
)

func TestADateIsReadAsPeopleWriteIt(t *testing.T) {
	for typed, want := range map[[3]string]string{
		{"20", "1", "27"}: "2027-01-20", {"20", "Jan", "2027"}: "2027-01-20", {"3", "Pebruari", "90"}: "1990-02-03",
	} {
		f := ui.NewForm(url.Values{"at.d": {typed[0]}, "at.m": {typed[1]}, "at.y": {typed[2]}})
		if got := f.Date("at"); got != want {
			t.Errorf("%v is read as %s, want %s", typed, got, want)
		}
	}
}

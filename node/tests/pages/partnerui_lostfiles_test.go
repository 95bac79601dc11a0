package pages_test

import (
	"strings"
	"testing"

	"serasi/node/tests/webtest"
)

func TestThePartnersPageMarksALostScan(t *testing.T) {
	staff, _ := webtest.TwoPorts(t)
	scan, err := staff.Partners.AddScan(t.Context(), webtest.Head, "M00001", "Perjanjian 12", strings.NewReader("%PDF-1.4"))
	staff.OK(err)
	staff.SeeNone(staff.Get("/mitra/M00001"), "Hilang")
	staff.OK(staff.Blobs.DropBlob(scan.ID))
	staff.See(staff.Get("/mitra/M00001"), "Perjanjian 12", "Hilang")
}

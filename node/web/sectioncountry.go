package web

import (
	"image"
	"io"
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/report"
)

// NationalPath is the page of the whole country.
const NationalPath = "/nasional"

// MapOutline is the coast of Indonesia, for the maps of package ui.
const MapOutline = mapOutline

// MapPoint is where a region lies on MapOutline.
func MapPoint(region string) (image.Point, bool) { return pointOf(region) }

// SendMade sends the file that a room made, or returns err.
func (v Visit) SendMade(f report.File, err error) error { return v.v.sendMade(f, err) }

// SentFile is the file of the form that was sent, or nil. With the form it is at most maxForm.
func (v Visit) SentFile() io.Reader {
	if v.v.sent == nil {
		return nil
	}
	return v.v.sent
}

// onlyReadsTheCountry reports whether the visitor has no other work here.
func (v *visit) onlyReadsTheCountry() bool {
	return slices.Equal(v.by.Roles, []casework.Role{access.Ministry})
}

package web

import (
	"cmp"
	"image"
	"strings"

	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/web/ui"
)

// The sizes of a ui.Atlas in the main column and at the side.
var wideAtlas, sideAtlas = image.Pt(620, 260), image.Pt(230, 130)

// wholeCountry keeps all islands in view, also those without a balai.
var wholeCountry = []ui.Mark{{At: image.Pt(30, 30), Blank: true}, {At: image.Pt(920, 340), Blank: true}}

// withMark adds m at the town of a balai, if that is known.
func withMark(marks []ui.Mark, c directory.Candidate, m ui.Mark) []ui.Mark {
	at, known := pointOf(cmp.Or(c.Profile.Region, c.Region))
	if !known {
		return marks
	}
	m.At = at
	return append(marks, m)
}

// shortTown cuts a location to the name that people say: "Cibinong, Kab. Bogor" is Cibinong.
func shortTown(location string) string {
	if i := strings.IndexAny(location, ",("); i > 0 {
		location = strings.TrimSpace(location[:i])
	}
	return strings.TrimPrefix(strings.TrimPrefix(location, "Kota "), "Kab. ")
}

// townOrCode calls a balai by its town if it is one of the Sentra.
func townOrCode(code casework.BalaiCode) string {
	s, _ := casework.First(directory.Sentras(), func(s directory.Sentra) bool { return s.Code == code && code != "" })
	return cmp.Or(shortTown(s.Location), string(code))
}

// balaiIn finds a balai in the directory. Of one that is not there only the code is known.
func balaiIn(all []directory.Candidate, code casework.BalaiCode) directory.Candidate {
	c, _ := casework.First(all, func(c directory.Candidate) bool { return c.Profile.Code == code })
	c.Profile.Name = cmp.Or(c.Profile.Name, string(code))
	return c
}

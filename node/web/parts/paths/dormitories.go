package paths

import (
	"serasi/node/domain/care"
	"serasi/node/platform/access"
)

// Pages for the daily work with many people.
const (
	Houses       = "/wisma"
	GroupSession = "/sesi-kelompok"
)

// Dormitory is the first page of a house's shift.
func Dormitory(id care.ID) string { return Houses + "/" + string(id) }

// Attendance is the attendance list of a course.
func Attendance(course care.ID) string { return "/kursus/" + string(course) + "/hadir" }

// Staff lists who is assigned to a house or a course.
func Staff(place care.ID) string { return "/penugasan/" + string(place) }

// Workplace is where the staff of a house or a course do their daily work.
func Workplace(w access.Workplace) string {
	if w.Kind == access.AtHouse {
		return Dormitory(w.ID)
	}
	return Attendance(w.ID)
}

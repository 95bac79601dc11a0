package parts

import (
	"strconv"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// DaySpan writes from when until when.
func DaySpan(v *web.PageRequest, from, until domain.Day) string {
	return v.T("care.span", "from", v.Day(from), "until", v.Day(until))
}

func StageName(v *web.PageRequest, s domain.Stage) string {
	return v.T("stage." + strconv.Itoa(int(s)))
}

// BornWords is a birth date as far as it is known.
func BornWords(v *web.PageRequest, s string) string {
	b, err := domain.ParseBorn(s)
	if err != nil {
		return s
	}
	age := v.AgeWords(b)
	if b.First.Equal(b.Last) {
		return i18n.Date(v.Ctx, b.First) + ", " + age
	}
	return strings.ReplaceAll(s, "..", "–") + ", " + age
}

// AsWritten is when something was handed over, as somebody wrote it or as an older
// program did: 2026-12-20 14.30.
func AsWritten(v *web.PageRequest, text string) string {
	day, rest, _ := strings.Cut(text, " ")
	if said := v.Day(domain.Day(day)); said != "" {
		return strings.TrimSuffix(said+", "+rest, ", ")
	}
	return text
}

// BasisName is "" for a basis that is unknown or hidden from the reader.
func BasisName(v *web.PageRequest, b domain.Basis) string {
	return v.Code("refer.ground", string(b))
}

// LawDay writes the date of a law in words. If only its year is known, that stands alone.
func LawDay(v *web.PageRequest, day string) string {
	if letter.IsDay(day) {
		return v.Day(domain.Day(day))
	}
	return day
}

func CountUnlessZero(v *web.PageRequest, id string, n int) string {
	if n == 0 {
		return ""
	}
	return v.N(id, n)
}

// DialAct is absent where format.DialAddress is empty.
func DialAct(phone, label string) ui.Act {
	if address := format.DialAddress(phone); address != "" {
		return ui.GoTo(address, label).Filled()
	}
	return ui.Act{}
}

func ShortStageName(v *web.PageRequest, s domain.Stage) string {
	return v.T("front.stage." + strconv.Itoa(int(s)))
}

// NumberedStage is ShortStageName after the number of the stage.
func NumberedStage(v *web.PageRequest, s domain.Stage) string {
	return strconv.Itoa(int(s)) + " " + ShortStageName(v, s)
}

// AtCounter reports whether the visitor registers people and opens no case.
func AtCounter(v *web.PageRequest) bool { return v.May(domain.Register) && !v.May(domain.ReadCase) }

// RoleWords are roles as people read them.
func RoleWords(v *web.PageRequest, list []domain.Role) string {
	return strings.Join(Codes(v, "role", sliceutil.Strings(list)), ", ")
}

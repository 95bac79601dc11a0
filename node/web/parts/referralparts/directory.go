package referralparts

import (
	"cmp"
	"image"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/node/web"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// CapabilityWords are what a balai can do, from the codes that matching goes by.
func CapabilityWords(v *web.PageRequest, codes []string) string {
	var names []string
	for _, code := range codes {
		name := v.Code("capability.name", code)
		if device, ok := strings.CutPrefix(code, directory.MakesDevice); ok {
			name = strings.ToLower(DeviceName(v, device))
		} else if trade, ok := strings.CutPrefix(code, directory.TeachesTrade); ok {
			name = v.T("capability.trade") + ": " + strings.ToLower(v.Code("course.trade", trade))
		}
		names = append(names, strings.ReplaceAll(name, "_", " "))
	}
	return strings.Join(names, ", ")
}

// The sizes of a ui.Atlas in the main column and at the side.
var WideAtlas, SideAtlas = image.Pt(620, 260), image.Pt(230, 130)

// WithMark adds m at the town of a balai, if that is known.
func WithMark(marks []ui.Mark, c directory.Candidate, m ui.Mark) []ui.Mark {
	at, known := web.MapPoint(cmp.Or(c.Profile.Region, c.Region))
	if !known {
		return marks
	}
	m.At = at
	return append(marks, m)
}

func CoursePeriod(v *web.PageRequest, from, until domain.Day) string {
	return v.Day(from) + " – " + v.Day(until)
}

func StaleWords(v *web.PageRequest, p directory.Profile) string {
	if len(p.Places) == 0 || !p.Stale(v.Now()) {
		return ""
	}
	return v.T("refer.stale")
}

// houseWords says whom a house takes.
func houseWords(v *web.PageRequest, b directory.Places) string {
	ages := ""
	if b.AgeMax > 0 {
		ages = v.T("handoff.years", "band", strconv.Itoa(b.AgeMin)+"-"+strconv.Itoa(b.AgeMax))
	} else if b.AgeMin > 0 {
		ages = v.T("handoff.years", "band", strconv.Itoa(b.AgeMin)+"+")
	}
	return format.JoinNonEmpty(v.Code("sex", b.Sex), ages)
}

func DeviceName(v *web.PageRequest, code string) string { return v.Code("workshop.device", code) }

func WeeksOfQueue(q directory.WorkshopQueue) int { return (q.Days + 6) / 7 }

// QueueWords says how long a list is: "4 antre, 5 minggu".
func QueueWords(v *web.PageRequest, q directory.WorkshopQueue) string {
	return v.N("workshop.queue", WeeksOfQueue(q), "waiting", q.Waiting)
}

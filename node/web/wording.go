package web

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// Day writes a day of the calendar.
func (v *PageRequest) Day(d domain.Day) string {
	if !d.Valid() {
		return ""
	}
	return i18n.Date(v.Ctx, d.In(v.Zone))
}

// DayOf is the day of t at this balai.
func (v *PageRequest) DayOf(t time.Time) domain.Day {
	if t.IsZero() {
		return ""
	}
	return domain.DayOf(t.In(v.Zone))
}

// Moment reads a day and a time of day, in the zone of the node. Without a day
// it is zero: now. The error is Invalid and names the field.
func (v *PageRequest) Moment(form *ui.Form, name string) (time.Time, error) {
	day, clock := form.Date(name), strings.ReplaceAll(form.Trim(name+".t"), ".", ":")
	if day == "" && clock == "" {
		return time.Time{}, nil
	}
	day, clock = cmp.Or(day, string(v.Today())), cmp.Or(clock, "12:00")
	t, err := time.ParseInLocation("2006-01-02 15:04", day+" "+clock, v.Zone)
	if err != nil {
		return t, domain.JoinFieldErrors(domain.FieldError{Field: name, Words: "is not a day and a time such as 14.30"})
	}
	if now := v.Now(); form.Trim(name+".t") == "" && t.After(now) && domain.Left(now, t) < 12*time.Hour {
		t = now.UTC() // today, though it is not noon yet
	}
	return t, nil
}

// AgeWords is an age as far as it is known. That of the person of the page's case stops at their death.
func (v *PageRequest) AgeWords(b domain.Born) string {
	at := v.Now().In(v.Zone)
	if !v.subjectAgedUntil.IsZero() && b.First.Equal(v.subjectBorn.First) && b.Last.Equal(v.subjectBorn.Last) {
		at = v.subjectAgedUntil
	}
	young, old := b.Age(at)
	if old != young {
		return v.T("claim.between", "young", young, "old", old)
	}
	return v.N("claim.years", young)
}

// DayAndTime is a moment as people say it: "hari ini 09.40".
func (v *PageRequest) DayAndTime(t time.Time) string {
	if v.DaysUntil(t) == 0 {
		return v.T("danger.today", "time", v.HourAndMinute(t))
	}
	return v.NearMoment(t) + " " + v.HourAndMinute(t)
}

// DaysUntil counts as people do: the 26th is seven days after the 19th.
func (v *PageRequest) DaysUntil(t time.Time) int { return v.Today().Until(v.DayOf(t)) }

// NearMoment is the time of a moment today, and else its day, without the year if it is this one.
func (v *PageRequest) NearMoment(t time.Time) string {
	switch v.DaysUntil(t) {
	case 0:
		return v.HourAndMinute(t)
	case -1:
		return v.T("today.yesterday")
	}
	day, _, _ := strings.Cut(i18n.Time(v.Ctx, t), ",")
	return strings.TrimSuffix(day, " "+strconv.Itoa(v.Now().In(v.Zone).Year()))
}

// HourAndMinute writes the time of day at the balai, or "" for the zero time.
func (v *PageRequest) HourAndMinute(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(v.Zone).Format("15.04")
}

// YearsOld writes the age of a card, "" if it is not known.
func (v *PageRequest) YearsOld(age string) string {
	return v.TOf("find.age", "band", strings.Replace(age, "-", "–", 1))
}

// HandoffSubject tells the people of a list of handoffs apart, without a name.
func (v *PageRequest) HandoffSubject(h referral.Handoff) string {
	if h.Secret {
		return v.T("handoff.secret")
	}
	if h.Summary == nil {
		return v.T("handoff.one")
	}
	s := h.Summary
	return format.JoinNonEmpty(s.Initials, v.OfferedAge(s.AgeBand, s.AgeEstimate), v.Code("sex", s.Sex), s.Number)
}

// NamedHandoffSubject is HandoffSubject for a page about one handoff. It has the name if the case is here, which at the
// destination is from the acceptance on, and the visitor may open it.
func (v *PageRequest) NamedHandoffSubject(h referral.Handoff) string {
	if h.Case == "" || h.Secret || !v.May(domain.ReadCase) {
		return v.HandoffSubject(h)
	}
	return cmp.Or(subjectOf(v, h.Case), v.HandoffSubject(h))
}

func (v *PageRequest) BandWords(band string) string {
	return v.TOf("handoff.years", "band", band)
}

// OfferedAge is the age band of an offer, or what it says of an estimate between two bands.
func (v *PageRequest) OfferedAge(band string, estimate referral.AgeEstimate) string {
	switch {
	case band != "" || estimate == "":
		return v.BandWords(band)
	case estimate == referral.AgeOfChild:
		return v.T("handoff.age.child")
	}
	return v.T("handoff.age.uncertain")
}

// HasText reports whether the catalogue has a text.
func (v *PageRequest) HasText(id string) bool { return i18n.Has(v.Ctx, id) }

// AgeAndSex writes what a card says of them.
func (v *PageRequest) AgeAndSex(c domain.Card) string {
	age := v.YearsOld(cmp.Or(c.Age, c.AgeBand))
	if c.Sex != "L" && c.Sex != "P" {
		return age
	}
	return format.JoinNonEmpty(age, v.Code("sex", c.Sex))
}

// Today is the day at the balai.
func (v *PageRequest) Today() domain.Day { return domain.DayOf(v.Now().In(v.Zone)) }

// WordsIf is a text of the catalogue if the condition holds, and else "".
func (v *PageRequest) WordsIf(condition bool, id string) string {
	if !condition {
		return ""
	}
	return v.T(id)
}

// BriefDay fits into the narrow column of a line: "17 Nov", "kemarin".
func (v *PageRequest) BriefDay(d domain.Day) string {
	if d == v.Today() {
		return strings.ToLower(v.T("today.title"))
	}
	return v.NearMoment(d.In(v.Zone))
}

package web

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/request"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// fieldAnyway holds what the reader was asked about and has confirmed. Anything else is asked again.
const fieldAnyway = "tetap"

// askBeforeClosingDays shows who is booked on the days that a calendar closes, unless the reader has seen just these.
func (v *visit) askBeforeClosingDays(f *ui.Form, next care.Calendar) (asked bool, err error) {
	was, err := v.cfg.Care.Calendar(v.ctx, v.by)
	if err != nil || was.Version != v.version() {
		return false, err
	}
	booked, err := v.cfg.Waits.BookedIfClosed(v.ctx, v.by, was, next)
	if err != nil {
		return false, err
	}
	return v.askAboutBooked(f, booked, "/kalender")
}

// askBeforeRemovingHours is the same for the hours that askers can book.
func (v *visit) askBeforeRemovingHours(f *ui.Form, next request.BookingHours) (asked bool, err error) {
	was, err := v.cfg.Requests.Hours(v.ctx, v.by)
	if err != nil || !v.may(casework.SetUp) {
		return false, err
	}
	page, err := v.cfg.Requests.List(v.ctx, v.by, request.Query{State: request.Appointed, Limit: 1000})
	if err != nil {
		return false, err
	}
	var booked []care.Booking
	for _, r := range page.Items {
		if a := r.Appointment; next.Removes(was, a) && a.Key() > v.now().In(v.cfg.Zone).Format("2006-01-02 15:04") {
			path := requestsPath + "/" + string(r.ID)
			booked = append(booked, care.Booking{Kind: "request", Day: a.Day, Time: a.Time, Name: r.Said.PersonName(), Number: r.Number, Path: path})
		}
	}
	return v.askAboutBooked(f, booked, f.Action)
}

func (v *visit) askAboutBooked(f *ui.Form, booked []care.Booking, back string) (asked bool, err error) {
	seen := fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, booked)))
	if len(booked) == 0 || f.Value(fieldAnyway) == seen {
		return false, nil
	}
	again := formTo(f.Action)
	for name, values := range f.Values {
		if !strings.HasPrefix(name, "_") || name == "_versi" {
			again.Values[name] = values
		}
	}
	again.Values.Set(fieldAnyway, seen)
	page := ui.PageProps{Title: v.t("booked.title"), Head: v.n("booked.head", len(booked)), Lead: v.t("booked.lead")}
	return true, v.show(page, bookedBody(v, again, booked, back))
}

func (v *visit) bookedLine(b care.Booking) (string, ui.LineProps) {
	line := ui.LineProps{
		Href:     b.Path,
		What:     v.code("booked.kind", b.Kind),
		When:     words.ShortDate(v.ctx, b.Day.In(v.cfg.Zone)),
		WhenNote: strings.Replace(b.Time, ":", ".", 1),
	}
	if b.Name != "" {
		line.Note = b.Number
	}
	return cmp.Or(b.Name, b.Number, v.t("casefile.secret")), line
}

// doubtsDay returns the fault of an appointment that staff have typed: its time is over, or the balai is
// closed then and the reader has not said that they mean it.
func (v *visit) doubtsDay(f *ui.Form, field string, day casework.Day, clock string) error {
	if !day.Valid() {
		return nil // the use case names that fault
	}
	if day < v.thisDay() || day == v.thisDay() && clock != "" && typedTimeOfDay(clock) < v.now().In(v.cfg.Zone).Format("15:04") {
		return casework.Faulty(casework.Fault{Field: field, Words: "is over already"})
	}
	c, err := v.cfg.Care.Calendar(v.ctx, v.by)
	if err != nil || c.Works(day) || f.Value(fieldAnyway) == string(day) {
		return err
	}
	f.Values.Set(fieldAsked, string(day))
	return casework.Faulty(casework.Fault{Field: field, Words: "the balai is closed on that day"})
}

// fieldAsked holds what anywayCheck offers to confirm.
const fieldAsked = "_ditanya"

// replyToAsker books a time that is closed or full only when staff have confirmed just that time.
func (v *visit) replyToAsker(f *ui.Form, id request.ID) error {
	at := request.Appointment{Day: casework.Day(f.Date("appointment.day")), Time: typedTimeOfDay(f.Trim("appointment.time"))}
	if at == (request.Appointment{}) {
		at = request.ParseAppointment(f.Value("free"))
	}
	in := request.WriteBack{Text: f.Trim("text"), Appointment: at, Strict: f.Value(fieldAnyway) != at.Key()}
	_, err := v.cfg.Requests.Reply(v.ctx, v.by, id, v.version(), in)
	if errors.As(err, new(request.Doubted)) {
		f.Values.Set(fieldAsked, at.Key())
	}
	if err != nil {
		return v.showRefusedStep(f, err)
	}
	if at.Day != "" {
		return v.done(nil, f.Action, v.t("requests.done.janji", "when", v.appointmentWords(at)))
	}
	return v.done(nil, f.Action, v.t("requests.done.balas"))
}

func (v *visit) isAhead(a request.Appointment) bool { return a.Day >= v.thisDay() }

// doubtsFitting asks nothing about an appointment that stays as it was.
func (v *visit) doubtsFitting(f *ui.Form, id care.ID, day casework.Day, clock string) error {
	d, err := v.cfg.Workshop.Device(v.ctx, v.by, id)
	if err != nil || d.Appointment == day && d.Hour == typedTimeOfDay(clock) {
		return err
	}
	return v.doubtsDay(f, "appointment", day, clock)
}

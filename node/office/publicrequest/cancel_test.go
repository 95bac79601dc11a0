package publicrequest_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/feature"
)

func (b *balai) closeDay(day domain.Day) {
	was, now, facts := care.DefaultCalendar(), care.DefaultCalendar(), new(feature.Facts)
	now.Holidays = append(now.Holidays, care.Holiday{Day: day, Name: "Hari jadi", Kind: "libur balai"})
	b.is(facts.Reach(b.Service), nil)
	b.is(b.store.Update(ctx, func(tx domain.Tx) error { return feature.Raise(facts, tx, feature.ChangedCalendar{Was: was, Now: now}) }), nil)
}

func TestWhoIsBookedOnADayThatClosesIsTold(t *testing.T) {
	w := newWorld(t)
	code := w.bks.ask(father)
	w.bks.passTo("GWA")
	at := publicrequest.ParseAppointment("2026-11-04 10:00")
	w.gwa.reply(publicrequest.WriteBack{Appointment: at})
	w.gwa.closeDay("2026-11-05")
	w.equal(w.gwa.tasks(desk), "[]")
	booked := must(w.gwa.taskIndex.Booked(ctx, head, []domain.Day{at.Day}))
	w.equal([]any{len(booked), booked[0].Number, booked[0].Time}, []any{1, w.gwa.list(desk)[0].Number, "10:00"})
	w.gwa.closeDay(at.Day)
	w.pass(0)
	st := must(w.bks.Follow(code))
	w.equal([]any{st.Appointment, st.Cancelled, w.gwa.tasks(desk)},
		[]any{publicrequest.Appointment{}, at, []string{publicrequest.RequestCancelled}})
	w.gwa.reply(publicrequest.WriteBack{Appointment: publicrequest.ParseAppointment("2026-11-06 10:00")})
	w.pass(0)
	w.equal([]any{must(w.bks.Follow(code)).Cancelled, w.gwa.tasks(desk)}, "[{Day: Time:} []]")
}

func TestARemovedHourKeepsItsAppointments(t *testing.T) {
	b := newWorld(t).bks
	code, at := b.ask(father), publicrequest.ParseAppointment("2026-11-03 14:00")
	b.is(b.Book(ctx, code, at), nil)
	hours := must(b.SetHours(ctx, head, publicrequest.BookingHours{Times: []string{"09:00"}, Places: 1}))
	st := must(b.Follow(code))
	b.equal([]any{hours.Kept, len(hours.Cancelled), st.Appointment, b.list(desk)[0].ToCall}, []any{[]string{st.Number}, 0, at, false})
	b.equal(must(b.Hours(ctx, head)).Kept, "[]")
}

func TestARemovedHourCallsItsAppointmentsOffIfAsked(t *testing.T) {
	b := newWorld(t).bks
	code, at := b.ask(father), publicrequest.ParseAppointment("2026-11-03 14:00")
	b.is(b.Book(ctx, code, at), nil)
	b.equal(must(b.SetHours(ctx, head, publicrequest.BookingHours{Times: []string{"09:00", "14:00"}, Places: 1})).Cancelled, "[]")
	hours := must(b.SetHours(ctx, head, publicrequest.BookingHours{Times: []string{"09:00"}, Places: 1, CallOff: true}))
	st := must(b.Follow(code))
	b.equal([]any{hours.Kept, must(b.Hours(ctx, head)).CallOff}, "[[] false]")
	b.equal([]any{hours.Cancelled, st.Cancelled, b.tasks(desk)}, []any{[]string{st.Number}, at, []string{publicrequest.RequestCancelled}})
	b.equal(must(b.Hours(ctx, head)).Cancelled, "[]")
	b.is(b.Book(ctx, code, st.Free[0]), nil)
	b.equal(b.list(desk)[0].ToCall, false)
}

func TestWhatStaffBookIsChecked(t *testing.T) {
	b := newWorld(t).bks
	must(b.SetHours(ctx, head, publicrequest.BookingHours{Times: []string{"09:00"}, Places: 1}))
	first := b.ask(father)
	b.is(b.Book(ctx, first, publicrequest.ParseAppointment("2026-11-03 09:00")), nil)
	id := must(b.TakeDown(ctx, desk, father)).ID
	reply := func(at string, strict bool) (publicrequest.PublicRequest, error) {
		return b.Reply(ctx, desk, id, must(b.Get(ctx, desk, id)).Version, publicrequest.WriteBack{Appointment: publicrequest.ParseAppointment(at), Strict: strict})
	}
	b.is(errOf(reply("2026-11-02 07:00", false)), domain.Invalid)
	for at, code := range map[string]string{"2026-11-08 09:00": "closed", "2026-11-04 02:00": "hour", "2026-11-03 09:00": "full"} {
		b.is(errOf(reply(at, true)), domain.Invalid)
		b.equal(must(reply(at, false)).Warnings[0].Code, code)
	}
	b.equal(must(reply("2026-11-02 11:00", true)).Warnings, "[]")
}

func TestStaffCancelAnAppointment(t *testing.T) {
	for _, cancel := range []func(*balai){
		func(b *balai) {
			b.reply(publicrequest.WriteBack{Cancel: true})
			b.equal(b.tasks(desk), "[home request]")
		},
		func(b *balai) {
			b.close(publicrequest.RequestEnding{Outcome: publicrequest.Closed, Cancel: true})
			b.equal(b.tasks(desk), "[]")
		},
	} {
		b := newWorld(t).bks
		code, at := b.ask(father), publicrequest.ParseAppointment("2026-11-03 09:00")
		b.reply(publicrequest.WriteBack{Appointment: at})
		cancel(b)
		st := must(b.Follow(code))
		b.equal([]any{st.Appointment, st.Cancelled, must(b.Follow(b.ask(father))).Free[0]}, []any{publicrequest.Appointment{}, at, at})
	}
}

package nodetest

import "serasi/node/client"

// EnterDecree has the head enter the holidays that are expected, so that on no day of the year she is asked for them.
func (b *Balai) EnterDecree() {
	b.c.T.Helper()
	head := b.As("head")
	c, err := head.GetCalendar(b.c.T.Context())
	if err == nil {
		_, err = head.SetCalendar(b.c.T.Context(), c.Version, client.SetCalendarInput{Holidays: append(c.Holidays, c.Expected...), Deadlines: c.Deadlines})
	}
	if err != nil {
		b.c.T.Fatal(err)
	}
}

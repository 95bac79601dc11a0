package care

import "serasi/node/domain/danger"

// WithoutDangers returns a copy of c that lacks some entries about marks and incidents.
func (c Care) WithoutDangers(hidden func(danger.Entry) bool) Care {
	return c.changed(func(r *Record[Checked]) bool {
		e, is := r.Data.(danger.Entry)
		return !is || !hidden(e)
	})
}

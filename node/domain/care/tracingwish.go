package care

import (
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A TracingWish is the person's word on being looked for between balai. The newest counts, and it travels with the case.
type TracingWish struct {
	Unwilling bool `json:"unwilling" doc:"Nobody asks other balai about the person, and no question of another balai finds them"`
}

var TracingWishesTable = stored.Table[Record[TracingWish]]{Name: table.TracingWishes}

// Check finds nothing: either word may be said.
func (TracingWish) Check() []domain.FieldError { return nil }

// InWords says the wish in Indonesian.
func (w TracingWish) InWords() string {
	if w.Unwilling {
		return "tidak mau ditanyakan atau ditemukan lewat balai lain"
	}
	return "bersedia ditanyakan dan ditemukan lewat balai lain"
}

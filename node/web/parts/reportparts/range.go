package reportparts

import (
	"serasi/node/domain/band"
	"serasi/node/web"
	"serasi/node/web/i18n"
)

// RangeWords writes a count that is exact, or lies between two numbers.
func RangeWords(v *web.PageRequest, r band.Range) string {
	book := i18n.Of(v.Ctx)
	if r.Low == r.High {
		return book.Int(r.Low)
	}
	return book.Int(r.Low) + "–" + book.Int(r.High)
}

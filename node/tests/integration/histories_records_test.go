package integration_test

import (
	"net/http"
	"slices"
	"time"

	"serasi/node/office/report/national"
)

// revoke erases one case and restricts another. Every backup of the balai before now has both.
func (h *history) revoke() func() {
	b, erased, restriction := h.unlucky, h.toErase, "/cases/"+string(h.toRestrict.ID)+"/restriction"
	eraseCase(h.t, b, erased)
	h.Erased(erased)
	b.Must("head", http.MethodPut, restriction, map[string]string{"why": "diminta oleh orangnya"}, nil)
	b.WaitKept()
	h.wanted = append(h.wanted, func() []string {
		var restricted struct{ Since time.Time }
		_ = b.Do("head", http.MethodGet, restriction, nil, &restricted) // an error leaves it zero
		_, err := b.Case(erased.ID)
		return slices.Concat(unless(err != nil, "an erased case to be gone"), unless(!restricted.Since.IsZero(), "a restriction to hold"))
	})
	return nil
}

// signMonth has a balai sign a monthly report, which all must show in the end.
func (h *history) signMonth() func() {
	const people = 7
	signJanuary(h.neighbour(h.unlucky), people)
	h.wanted = append(h.wanted, func() (left []string) {
		for _, b := range h.Balai {
			var country national.Country
			err := b.Do("head", http.MethodGet, "/national/2026-01", nil, &country)
			left = append(left, unless(err == nil && country.Total.Figures[national.Closing].N == people, "the monthly report at "+b.Code)...)
		}
		return left
	})
	return nil
}

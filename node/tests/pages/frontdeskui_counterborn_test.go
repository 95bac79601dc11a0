package pages_test

import (
	"testing"

	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestTheCounterKeepsADateOfBirth(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	w.See(w.Post("/loket", "name", "Darmi", "age", "17-08-2090", "need", "tongkat"), "#f-age")
	w.See(w.Post("/loket", "name", "Darmi", "age", "17-08-1958", "need", "tongkat"), "68 tahun")
	w.See(w.Get("/kasus/baru?tiket="+firstTicket), `value="17-08-1958"`)

	// An emergency opens its case without the form of a registration.
	w.Post("/loket", "name", "Paimin", "age", "Mei 1960", "need", "pingsan", "urgency", "24h")
	if !w.Store.Holds(table.Persons, `"value":"1960-05"`) {
		t.Error("the case lacks the month of birth")
	}
}

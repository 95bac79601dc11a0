package pages_test

import (
	"html"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestTheFormOfTheAgreementLeadsToARefusal(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Siti"))
	at := "/kasus/" + string(c.ID)
	link := at + "/persetujuan?hal=processing&jawab=refuses"
	w.See(w.Post(at+"/kesepakatan"), html.EscapeString(link))

	w.Post("/draf", "_draf", "persetujuan", "_kasus", string(c.ID), "answer", "agrees", "scope", "sharing")
	w.See(w.Get(link), `value="refuses" checked`, `value="processing" checked`)
	saved := w.Post(at+"/persetujuan", "answer", "refuses", "scope", "processing", "givenBy", "person", "how", "spoken")
	consents, err := w.Cases.Consents(t.Context(), webtest.Ani, c.ID)
	w.OK(err)
	if len(consents) != 1 || !consents[0].Refused {
		t.Errorf("status %d, consents %+v", saved.StatusCode, consents)
	}
}

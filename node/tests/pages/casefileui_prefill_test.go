package pages_test

import (
	"testing"

	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

// The list of relatives is sensitive, and every reader of a case sees the contacts in its rapid assessment.
func TestARelativeIsNotPrefilledIntoACommonSection(t *testing.T) {
	w, first, second := comeBack(t, webtest.Ani)
	relative := care.Record[care.RelatedPerson]{ID: webtest.GroupID, Case: first}
	relative.Data.Name, relative.Data.Phone = "Sri", "081200009999"
	w.Put(table.Circle, string(first), webtest.GroupID, relative)
	w.See(w.Get("/kasus/"+string(second)), "081200009999")
	form := w.Get("/kasus/" + string(second) + "/formulir/F2/kebutuhan")
	w.See(form, "081200001111</textarea>")
	w.SeeNone(form, "081200009999")
}

package importexport_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
)

func TestTheArchiveHasEachDayInTheZoneOfTheBalai(t *testing.T) {
	w := newWorld(t)
	w.now = time.Date(2026, 11, 23, 5, 30, 0, 0, w.now.Location()) // in UTC it is still the 22nd
	c, _, _, err := w.cases.Open(t.Context(), worker, domain.Intake{
		Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Unit: "anak",
		Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Siti Contoh", Standing: domain.Stated}},
	})
	w.must(err)
	now := w.now.UTC()
	for name, data := range map[table.Name]any{
		table.Plans:     care.Plan{Approved: now},
		table.Dangers:   danger.Entry{Raised: &danger.Sign{Kind: danger.Incident, Since: now}},
		table.Medicines: care.Medicine{Prescription: care.Prescription{Name: "Amlodipin"}},
		table.Allergies: care.Allergies{To: "amoksisilin"},
	} {
		id := w.id()
		w.put(name, c.ID, id, care.Record[any]{ID: care.ID(id), Case: c.ID, Balai: "SRK", Written: now, Version: 1, Data: data})
	}
	page := w.archive(head, c.ID, importexport.WholeCase)["index.html"]
	if found := regexp.MustCompile(`.*(22-11-2026|2026-11-22|UTC).*`).FindAllString(page, -1); len(found) > 0 {
		t.Errorf("the archive has times in UTC: %q", found)
	}
	for _, want := range []string{
		"<h3>23-11-2026, ", "Sejak 23-11-2026 05.30 WIB", "<dd>23-11-2026 05.30 WIB</dd>",
		`data-about="Siti Contoh · ` + c.Number + ` · Alergi yang pernah dicatat: amoksisilin"`,
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the archive lacks %q:\n%s", want, page)
		}
	}
}

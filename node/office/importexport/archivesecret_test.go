package importexport_test

import (
	"bytes"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
)

func (w *world) ordinaryCase() domain.Case {
	c, _, _, err := w.cases.Open(w.Context(), worker, domain.Intake{
		Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Unit: "anak",
		Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Siti", Standing: domain.Stated}},
	})
	w.must(err)
	return c
}

func keep[T care.Checked](w *world, t table.Name, id domain.CaseID, data T) {
	r := care.Record[T]{ID: care.ID(w.id()), Case: id, Balai: "SRK", Written: w.now, Version: 1, Data: data}
	w.put(t, id, string(r.ID), r)
}

func TestAnArchiveKeepsWhatIsPrivateOfADanger(t *testing.T) {
	w := newWorld(t)
	c := w.ordinaryCase()
	for _, e := range []danger.Entry{
		{Handled: &danger.Handled{Incident: w.id(), Done: "#open"}},
		{Handled: &danger.Handled{Incident: w.id(), Done: "#confidential", Private: true}},
		{Lowered: &danger.Lowering{Signs: []string{w.id()}, Reason: danger.Slip, Words: "#lowered"}, Confidentiality: domain.SecretTPPO},
		{
			Raised: &danger.Sign{
				ID: w.id(), Kind: danger.Threat, Since: w.now, Balai: "SRK", Section: "#raised", Confidentiality: domain.SecretTPPO,
			},
		},
	} {
		keep(w, table.Dangers, c.ID, e)
	}
	granted := head
	granted.Grants = domain.ConfidentialityGroups
	for want, files := range map[string]map[string]string{
		"#open #confidential":                  w.archive(head, c.ID, importexport.WholeCase),
		"#open":                                w.archive(head, c.ID, importexport.SubjectCopy),
		"#open #confidential #lowered #raised": w.archive(granted, c.ID, importexport.WholeCase),
	} {
		for _, word := range []string{"#open", "#confidential", "#lowered", "#raised"} {
			if strings.Contains(files["kasus.json"]+files["index.html"], word) != strings.Contains(want, word) {
				t.Errorf("an archive that should have %s is wrong about %s", want, word)
			}
		}
	}
}

func TestAnArchiveComesInWithWhoAskedAndWithADeath(t *testing.T) {
	w := newWorld(t)
	c := w.ordinaryCase()
	keep(w, table.Circle, c.ID, care.RelatedPerson{Came: care.ByRequest, Office: "Bu Tetangga"})
	w.done(w.cases.RecordDeath(t.Context(), worker, c.ID, caseload.DeathReport{Day: domain.DayOf(w.now)}))
	var packed bytes.Buffer
	archive, err := w.desk.Archive(t.Context(), head, c.ID, importexport.WholeCase)
	w.must(err)
	w.must(archive.Write(&packed))

	other := newWorld(t)
	other.ids, other.now = 1000, w.now.AddDate(0, 0, 1)
	other.run()
	_, id := other.imported(packed.String())
	b := other.file(id)
	if !strings.Contains(string(b.Care.More[table.Circle]), "Bu Tetangga") {
		t.Error("who asked from home is lost")
	}
	if b.Case.Died != domain.DayOf(w.now) || other.count(table.Deaths) != 1 {
		t.Errorf("died: %q", b.Case.Died)
	}
}

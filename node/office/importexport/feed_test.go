package importexport_test

import (
	"encoding/json"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
	"serasi/node/office/report"
)

func TestARegisterIsFedWithFigures(t *testing.T) {
	w := newWorld(t)
	w.report = report.Report{
		Figures:    []report.Figure{{Code: "open", Known: true, Value: 12}, {Code: "in"}},
		Breakdowns: []report.Breakdown{{By: report.BySex, Rows: []report.Flow{{Group: "L", Opening: 7, In: 5, Closing: 12}, {Group: "P", Hidden: true}}}},
	}
	f, err := w.desk.Feed(t.Context(), chief, importexport.FeedOrder{Month: "2026-11", Format: "csv"})
	w.must(err)
	for _, want := range []string{
		"\ufeffbalai;month;table;group;column;value\r\n", "SRK;2026-11;figure;open;value;12\r\n", "SRK;2026-11;figure;in;value;\r\n",
		"SRK;2026-11;sex;L;in;5\r\n", "SRK;2026-11;sex;P;opening;\r\n",
	} {
		if !strings.Contains(string(f.Content), want) {
			t.Errorf("no %q in\n%s", want, f.Content)
		}
	}
	f, err = w.desk.Feed(t.Context(), chief, importexport.FeedOrder{Month: "2026-11", Format: "json"})
	w.must(err)
	var got importexport.Feed
	w.must(json.Unmarshal(f.Content, &got))
	if got.Layout != "serasi-register/1" || len(got.Values) != 10 || *got.Values[0].Value != 12 || got.Values[1].Value != nil || got.People != nil {
		t.Errorf("fed with %s", f.Content)
	}
}

func TestARegisterIsFedWithPeople(t *testing.T) {
	w := newWorld(t)
	open := func(name string, in domain.Intake) domain.CaseID {
		in.Urgency, in.Basis = domain.NotUrgent, domain.ByPublicTask
		in.Claims = []domain.IdentityDetail{
			{Kind: domain.DetailName, Value: name, Standing: domain.Stated},
			{Kind: domain.DetailNIK, Value: "3307041708650001", Standing: domain.Stated},
		}
		c, _, _, err := w.cases.Open(t.Context(), worker, in)
		w.must(err)
		w.served = append(w.served, c.ID)
		return c.ID
	}
	plain := open("=Siti", domain.Intake{})
	open("Rahasia", domain.Intake{Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}})
	open("Kategori", domain.Intake{PPKS: []string{"17"}}) // usually secret, and nobody said so
	order := importexport.FeedOrder{Month: "2026-11", People: true, Format: "csv", Basis: "Permensos 3/2021", Reason: "diminta Pusdatin"}

	granted, unproven := head, head
	granted.Grants = []domain.ConfidentialityGroup{domain.SecretHIV, domain.SecretNAPZA}
	unproven.StepUp = false
	for name, by := range map[string]domain.Actor{"no step-up": unproven, "worker": worker, "supervisor": chief, "admin it": admin} {
		if _, err := w.desk.Feed(t.Context(), by, order); !isKind(err, domain.Forbidden) {
			t.Errorf("%s: %v", name, err)
		}
	}
	bare := order
	bare.Basis, bare.Reason = "", ""
	if _, err := w.desk.Feed(t.Context(), granted, bare); len(domain.FieldErrors(err)) != 2 {
		t.Errorf("without basis and reason: %v", err)
	}

	f, err := w.desk.Feed(t.Context(), granted, order)
	w.must(err)
	lines := strings.Split(strings.TrimSpace(string(f.Content)), "\r\n")
	if len(lines) != 2 || !strings.Contains(lines[1], ";'=Siti;'3307041708650001;") || !strings.HasSuffix(lines[0], ";nik;sex;born;region;cluster;ppks;ragam;stage;opened;ended;reason") {
		t.Errorf("fed with %q", lines)
	}
	why, exported := "", []domain.CaseID(nil)
	w.must(w.db.View(func(tx domain.Tx) error {
		return tx.Each(table.Audit, domain.NodeOwner, "", func(_ string, decode func(any) error) (bool, error) {
			var l domain.AuditEntry
			err := decode(&l)
			switch {
			case l.What != "register 2026-11" || l.Outcome != "done":
			case l.Case != "":
				exported = append(exported, l.Case)
			default:
				why = l.Why
			}
			return true, err
		})
	}))
	if len(exported) != 1 || exported[0] != plain || why != "Permensos 3/2021: diminta Pusdatin" {
		t.Errorf("the trail has %v, because %q", exported, why)
	}

	order.Format = "plain"
	forPrograms, err := w.desk.Feed(t.Context(), granted, order)
	if err != nil || !strings.Contains(string(forPrograms.Content), ",=Siti,3307041708650001,") {
		t.Errorf("for programs: %s, %v", forPrograms.Content, err)
	}
	for _, file := range []paging.File{f, forPrograms} {
		rows, err := importexport.TryPeople(file.Content, w.now)
		if err != nil || rows[0].Understood.Name != "=Siti" || valueOf(rows[0], "opened") != "2026-11-22" || rows[0].Doubts != nil {
			t.Errorf("%s comes back as %+v, %v", file.Name, rows, err)
		}
	}
}

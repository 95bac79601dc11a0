package report_test

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"iter"
	"path/filepath"
	"testing"
	"time"

	"go.uber.org/goleak"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/office/registers"
	"serasi/node/office/report"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// people of the tests; each has the roles that the name says.
var (
	head    = actor("a", domain.Head)
	worker  = actor("b", domain.Worker)
	chief   = actor("c", domain.Supervisor)
	admin   = actor("d", domain.AdminIT)
	auditor = actor("e", domain.Auditor)
)

func actor(letter string, role domain.Role) domain.Actor {
	id := domain.UserID(repeat(letter))
	return domain.Actor{User: id, Name: "Orang " + letter, Roles: []domain.Role{role}, Unit: "anak", StepUp: true, Via: "web"}
}

func repeat(letter string) string {
	out := ""
	for range 32 {
		out += letter
	}
	return out
}

// world is a balai with a store on the disk, the use cases on cases, the desk,
// and a clock that the test sets.
type world struct {
	testing.TB
	db        *store.DB
	dir, key  string
	cases     *caseload.Cases
	desk      *report.Service
	registers *registers.Service
	now       time.Time
	zone      *time.Location
	ids       int
}

func newWorld(t testing.TB) *world {
	t.Helper()
	w := &world{TB: t, zone: time.FixedZone("WITA", 8*3600)}
	w.now = time.Date(2026, 1, 15, 9, 0, 0, 0, w.zone)
	w.dir, w.key = t.TempDir(), filepath.Join(t.TempDir(), "root.key")
	w.must(vault.NewFile(w.key))
	w.start()
	t.Cleanup(func() {
		if err := w.db.Close(); err != nil {
			t.Error(err)
		}
	})
	return w
}

// start opens the store, and makes use cases that have read nothing yet.
func (w *world) start() {
	w.Helper()
	keys, err := vault.Open(filepath.Join(w.dir, "kek"), vault.File(w.key))
	w.must(err)
	db, err := store.Open(store.Config{Dir: w.dir, Vault: keys, Node: "SRK", Ballast: -1, MinFree: 1, Journal: 1 << 20})
	w.must(err)
	w.db = db
	clock := func() time.Time { return w.now }
	trail := access.AuditTrail{Clock: clock}
	w.cases, err = caseload.New(caseload.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.db, Authorizer: access.Authorizer{}, Trail: trail},
			Clock: clock, NewID: w.id, Balai: "SRK", Zone: w.zone,
		},
		Index: noIndex{}, Blobs: w.db,
	})
	w.must(err)
	w.desk = w.newService(w.db)
	w.registers = registers.New(w.cases.Base())
}

// newService returns use cases that have counted nothing yet.
func (w *world) newService(store domain.Store) *report.Service {
	clock := func() time.Time { return w.now }
	svc, err := report.New(report.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: store, Authorizer: access.Authorizer{}, Trail: access.AuditTrail{Clock: clock}},
			Clock: clock, Balai: "SRK", Zone: w.zone,
		},
		Spread:   spread,
		Calendar: func(domain.Tx) (care.Calendar, error) { return care.DefaultCalendar(), nil },
	})
	w.must(err)
	return svc
}

func (w *world) id() string {
	w.ids++
	return fmt.Sprintf("%032x", w.ids)
}

// spread writes worksheets as plain CSV, one after the other.
func spread(out io.Writer, _ string, sheets []report.Worksheet) error {
	c := csv.NewWriter(out)
	for _, s := range sheets {
		if err := c.Write(s.Columns); err != nil {
			return err
		}
		for _, row := range s.Rows {
			var cells []string
			for _, cell := range row {
				if cell.IsNum {
					cells = append(cells, fmt.Sprint(cell.Number))
				} else {
					cells = append(cells, cell.Text)
				}
			}
			if err := c.Write(cells); err != nil {
				return err
			}
		}
	}
	c.Flush()
	return c.Error()
}

// noIndex finds nobody: no report asks it.
type noIndex struct{}

func (noIndex) Put(domain.Entry) error                                     { return nil }
func (noIndex) Load(iter.Seq[domain.Entry]) error                          { return nil }
func (noIndex) Find(domain.Query) []domain.CaseID                          { return nil }
func (noIndex) List(domain.Query) (ids []domain.CaseID, _ string, _ error) { return nil, "", nil }
func (noIndex) Doubles(domain.Person, int) []caseload.Match                { return nil }

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// open opens a case for a woman or man born in a year.
func (w *world) open(sex, born string, in domain.Intake) domain.Case {
	w.Helper()
	in.Urgency, in.Basis = domain.NotUrgent, domain.ByPublicTask
	in.Claims = append(in.Claims, claim(domain.DetailName, "Siti Invensi"), claim(domain.DetailSex, sex), claim(domain.DetailBorn, born))
	c, _, _, err := w.cases.Open(w.Context(), worker, in)
	w.must(err)
	return c
}

func claim(kind domain.DetailKind, value string) domain.IdentityDetail {
	return domain.IdentityDetail{Kind: kind, Value: value, Standing: domain.Stated}
}

func (w *world) stage(c domain.Case, to domain.Stage) domain.Case {
	w.Helper()
	c, err := w.cases.MoveStage(w.Context(), worker, c.ID, c.Version, to, "menyusul", "")
	w.must(err)
	return c
}

// serve takes a case to the stage in which its person is a beneficiary.
func (w *world) serve(c domain.Case) domain.Case {
	w.Helper()
	return w.stage(w.stage(c, domain.Agreement), domain.Assessment)
}

func (w *world) close(c domain.Case, reason string) domain.Case {
	w.Helper()
	c, err := w.cases.Close(w.Context(), worker, c.ID, c.Version, reason, "")
	w.must(err)
	return c
}

func (w *world) at(text string) {
	w.Helper()
	t, err := time.ParseInLocation("2006-01-02 15:04", text, w.zone)
	w.must(err)
	w.now = t
}

func (w *world) get(month report.Month) report.Report {
	w.Helper()
	r, err := w.desk.Get(w.Context(), head, month, false)
	w.must(err)
	return r
}

func (w *world) figure(month report.Month, code string, want float64) {
	w.Helper()
	if f := w.get(month).Figure(code); !f.Known || f.Value != want {
		w.Errorf("%s of %s is %v (known: %v), want %v", code, month, f.Value, f.Known, want)
	}
}

func (w *world) put(f func(tx domain.Tx) error) {
	w.Helper()
	w.must(w.db.Update(context.Background(), f))
}

func isKind(err error, kind domain.ErrorKind) bool { return errors.Is(err, kind) }

// assess keeps an assessment of social functioning.
func assess(w *world, c domain.Case, at string, points string) {
	w.at(at)
	sheet := forms.InstanceID(w.id())
	values := forms.Values{}
	for _, key := range []string{"peran", "kebutuhan", "masalah", "relasi", "kegiatan", "kembang"} {
		values[key] = []string{points}
	}
	a := forms.SavedSection{Sheet: sheet, Case: c.ID, Section: "keberfungsian", Version: 1, Values: values, At: w.now, Balai: "SRK"}
	w.put(func(tx domain.Tx) error {
		s := forms.FormInstance{ID: sheet, Case: c.ID, Form: "F3/1", At: w.now, Balai: "SRK"}
		s.Signatures = []forms.Signature{{Profession: forms.SocialWorker, At: w.now}}
		return errors.Join(tx.Put(table.FormSheets, string(c.ID), string(sheet), s), tx.Put(table.FormAnswers, string(c.ID), a.RowID(), a))
	})
}

package care_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
)

type loan struct {
	Reminders []struct{ For domain.UserID }
}

func (loan) Check() []domain.FieldError { return nil }
func (loan) InWords() string            { return "" }

func TestATravellingTableMustBeDescribed(t *testing.T) {
	var own []table.Table
	for _, name := range care.Fields() {
		own = append(own, *name.Table())
	}
	if err := care.CheckKinds(own); err != nil {
		t.Error(err)
	}
	for _, name := range []table.Name{"loans", "shelves"} {
		care.AddTestKind[loan](care.Kind{Table: name, Title: "Pinjaman", Complete: true})
	}
	care.AddTestKind[loan](care.Kind{Table: "fines", Complete: true})
	care.AddTestKind[loan](care.Kind{Table: "keys", Title: "Kunci"})
	err := care.CheckKinds([]table.Table{
		{Name: "books", Holds: table.TheCase},
		{Name: "loans", Holds: table.TheCase},
		{Name: "keys", Holds: table.TheCase},
		{Name: "fines", Holds: table.TheCase},
		{Name: "shelves", Holds: table.TheCase, Stays: "it is ours"},
	})
	for _, want := range []string{
		`"books" travels, and needs`, `"loans" names an account in care_test.loan.Reminders.For`, `"fines" needs a title`, `"shelves" has a line`,
		`"keys" needs either FollowsCustody or Complete`,
	} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}

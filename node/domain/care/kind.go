package care

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A Kind describes a table whose records travel with their case.
type Kind struct {
	Table table.Name
	Title string // in Indonesian: its heading in an archive, and in the history at an older node

	// A new kind is one of these two, or the next balai could never end what this one began.
	FollowsCustody bool // the balai that has the case may change what another one wrote
	Complete       bool // a record needs no ending, and caseload.SaveRecord changes none

	// Vital records follow somebody who has departed, also after a withdrawal or a restriction.
	Vital bool
}

// Worded is the data of a record that earlier releases do not know. They drop the record and keep
// its words, as a line in the history of the case.
type Worded interface {
	Checked
	// InWords says in Indonesian all that matters of the record. An archive shows it too.
	InWords() string
}

// Private may be implemented by a Worded. A record that not every reader of the case may read gets
// no line in the history: whoever offers the case to an older node is told that it stays behind.
type Private interface{ Private() bool }

var DangersTable = stored.Table[Record[danger.Entry]]{Name: table.Dangers}

// kind is a Kind with the code that knows the type of its records.
type kind struct {
	Kind
	data reflect.Type
	path string // in the JSON of Care
	get  func(*Care) ([]Record[Checked], error)
	set  func(*Care, []Record[Checked]) error
	read func(domain.Tx, domain.CaseID, *Care) error

	copies copies
}

// kinds are in the order of an archive. A table that is declared to travel needs a line here, or the node does not start.
var kinds = []kind{
	inField(PlansTable, "plans", Kind{Title: "Rencana layanan"}, func(c *Care) *[]Record[Plan] { return &c.Plans }),
	inField(ServicesTable, "services", Kind{Title: "Layanan"}, func(c *Care) *[]Record[Service] { return &c.Services }),
	inField(ProvisionsTable, "provisions", Kind{Title: "Alat bantu dan vokasional"},
		func(c *Care) *[]Record[Provision] { return &c.Provisions }),
	inField(ConferencesTable, "conferences", Kind{Title: "Pembahasan kasus"}, func(c *Care) *[]Record[Conference] { return &c.Conferences }),
	inField(TasksTable, "tasks", Kind{Title: "Tugas"}, func(c *Care) *[]Record[Task] { return &c.Tasks }),
	inField(StaysTable, "stays", Kind{Title: "Asrama"}, func(c *Care) *[]Record[Stay] { return &c.Stays }),
	inField(CareIncidentsTable, "incidents", Kind{Title: "Kejadian khusus"}, func(c *Care) *[]Record[Incident] { return &c.Incidents }),
	inField(CivilPapersTable, "civil", Kind{Title: "Adminduk"}, func(c *Care) *[]Record[CivilPaper] { return &c.Civil }),
	inField(ProgrammesTable, "programmes", Kind{Title: "Program"}, func(c *Care) *[]Record[Programme] { return &c.Programmes }),
	inField(DischargesTable, "discharges", Kind{Title: "Terminasi"}, func(c *Care) *[]Record[Discharge] { return &c.Discharges }),
	inField(VisitsTable, "visits", Kind{Title: "Pascalayanan"}, func(c *Care) *[]Record[Visit] { return &c.Visits }),
	inField(MembersTable, "members", Kind{Title: "Anggota keluarga atau komunitas", FollowsCustody: true},
		func(c *Care) *[]Record[HouseholdMember] { return &c.Members }),
	inMore(MedicinesTable, Kind{Title: "Daftar obat", Complete: true, Vital: true}),
	inMore(AllergiesTable, Kind{Title: "Alergi", Complete: true, Vital: true}),
	inMore(ReportedFactsTable, Kind{Title: "Alergi dan obat menurut mitra", Complete: true, Vital: true}),
	inMore(RoundsTable, Kind{Title: "Pemberian obat", Complete: true, Vital: true}),
	inMore(DangersTable, Kind{Title: "Tanda bahaya dan kejadian", Complete: true, Vital: true}),
	inMore(ProtectionsTable, Kind{Title: "Peringatan dari kasus lain", Complete: true, Vital: true}),
	inMore(CircleTable, Kind{Title: "Orang di sekitarnya", FollowsCustody: true}),
	inMore(TracingWishesTable, Kind{Title: "Penelusuran antarbalai", Complete: true}),
}

// inField is a kind that has a field of Care, where earlier releases look for it.
func inField[T Checked](t stored.Table[Record[T]], path string, k Kind, field func(*Care) *[]Record[T]) kind {
	k.Table = t.Name
	return kind{
		Kind: k,
		data: reflect.TypeFor[T](),
		path: path,
		get:  func(c *Care) ([]Record[Checked], error) { return retyped[Checked](*field(c)), nil },
		set:  func(c *Care, list []Record[Checked]) error { *field(c) = retyped[T](list); return nil },
		read: func(tx domain.Tx, id domain.CaseID, c *Care) (err error) {
			*field(c), err = RecordsOf(tx, t, id)
			return err
		},
		copies: copiesOf[T]{t},
	}
}

// AddTestKind is a line in kinds for a test of how any table travels. It must be called before records are read.
func AddTestKind[T Worded](k Kind) {
	kinds = append(kinds, inMore(stored.Table[Record[T]]{Name: k.Table}, k))
}

// inMore is a kind that earlier releases do not know.
func inMore[T Worded](t stored.Table[Record[T]], k Kind) kind {
	k.Table = t.Name
	return kind{
		Kind: k,
		data: reflect.TypeFor[T](),
		path: "more." + string(k.Table),
		get: func(c *Care) (_ []Record[Checked], err error) {
			var list []Record[T]
			if text := c.More[k.Table]; text != nil {
				err = json.Unmarshal(text, &list)
			}
			return retyped[Checked](list), err
		},
		set: func(c *Care, list []Record[Checked]) error { return setMore(c, k.Table, list) },

		copies: copiesOf[T]{t},
	}
}

func setMore[T any](c *Care, t table.Name, list []Record[T]) (err error) {
	if len(list) == 0 {
		return nil
	}
	if c.More == nil {
		c.More = map[table.Name]json.RawMessage{}
	}
	c.More[t], err = json.Marshal(list)
	return err
}

func retyped[To, From any](list []Record[From]) (out []Record[To]) {
	for _, r := range list {
		out = append(out, Record[To]{r.ID, r.Case, r.By, r.Balai, r.Written, r.Handoff, r.Version, any(r.Data).(To), r.Ends})
	}
	return out
}

func kindOf(t table.Name) kind {
	if i := slices.IndexFunc(kinds, func(k kind) bool { return k.Table == t }); i >= 0 {
		return kinds[i]
	}
	return kind{}
}

// KindOf returns the kind of a table, or the zero Kind.
func KindOf(t table.Name) Kind { return kindOf(t).Kind }

// CheckKinds returns where the declarations of tables and their kinds disagree.
func CheckKinds(tables []table.Table) (err error) {
	for _, t := range tables {
		fault := func(words string) { err = errors.Join(err, fmt.Errorf("table %q %s", t.Name, words)) }
		switch k := kindOf(t.Name); {
		case k.data == nil && t.Records():
			fault("travels, and needs a line in care.kinds")
		case k.data == nil:
		case !t.Records() || t.Files:
			fault("has a line in care.kinds, so it must be declared to travel, and without files")
		case k.Title == "":
			fault("needs a title in its line in care.kinds")
		case k.read == nil && k.FollowsCustody == k.Complete:
			fault("needs either FollowsCustody or Complete in its line in care.kinds")
		default:
			for _, field := range untaggedAccounts(k.data, k.data.String(), nil) {
				fault(`names an account in ` + field + `: tag it account:"local" or account:"author"`)
			}
		}
	}
	return err
}

// JSONRecords is the handle of any table of records, for code that leaves their data as it is.
func JSONRecords(t table.Name) stored.Table[Record[json.RawMessage]] {
	return stored.As[Record[json.RawMessage]](t)
}

// RecordsOf reads the records of a case in one table, oldest first.
func RecordsOf[T any](tx domain.Tx, t stored.Table[Record[T]], id domain.CaseID) ([]Record[T], error) {
	list, err := t.Rows(tx, id)
	slices.SortStableFunc(list, func(a, b Record[T]) int {
		return cmp.Or(a.Written.Compare(b.Written), cmp.Compare(a.ID, b.ID))
	})
	return list, err
}

// Read returns the records of a case in some tables.
func Read(tx domain.Tx, id domain.CaseID, tables ...table.Name) (c Care, err error) {
	for _, t := range tables {
		if k := kindOf(t); k.read != nil {
			err = errors.Join(err, k.read(tx, id, &c))
			continue
		}
		list, failed := RecordsOf(tx, JSONRecords(t), id)
		// The records that could be read are returned with the error.
		setErr := setMore(&c, t, list)
		err = errors.Join(err, failed, setErr)
	}
	return c, err
}

// Fields are the tables that have a field of Care.
func Fields() (tables []table.Name) {
	for _, k := range kinds {
		if k.read != nil {
			tables = append(tables, k.Table)
		}
	}
	return tables
}

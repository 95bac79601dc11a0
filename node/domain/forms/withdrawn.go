package forms

import (
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// withdrawnRow is the row of table.Settings with the published forms that the officers have withdrawn. The name is stored.
var withdrawnRow = stored.Setting[[]Ref]{ID: "withdrawn forms"}

// Withdraw stops offering a published form. The form stays stored, and a case that has a sheet of it keeps it.
func Withdraw(tx domain.Tx, ref Ref) error {
	withdrawn, err := withdrawnForms(tx)
	if err != nil || slices.Contains(withdrawn, ref) {
		return err
	}
	return withdrawnRow.Put(tx, append(withdrawn, ref))
}

func withdrawnForms(tx domain.Tx) ([]Ref, error) {
	return withdrawnRow.Value(tx)
}

// Available returns the program's forms, the balai's own and the published ones. A withdrawn form is
// among them only if one of the sheets uses it.
func Available(tx domain.Tx, sheets ...FormInstance) ([]Form, error) {
	all, err1 := FormsTable.Rows(tx, domain.NodeOwner)
	withdrawn, err2 := withdrawnForms(tx)
	all = slices.DeleteFunc(all, func(f Form) bool {
		return slices.Contains(withdrawn, f.Ref()) && !slices.ContainsFunc(sheets, func(s FormInstance) bool { return s.Form == f.Ref() })
	})
	return append(BuiltIn(), all...), errors.Join(err1, err2)
}

// AvailableTo is Available with the sheets of a case.
func AvailableTo(tx domain.Tx, id domain.CaseID) ([]Form, error) {
	var sheets []FormInstance
	withdrawn, err := withdrawnForms(tx)
	if len(withdrawn) > 0 {
		sheets, err = FormSheetsTable.Rows(tx, id)
	}
	if err != nil {
		return nil, err
	}
	return Available(tx, sheets...)
}

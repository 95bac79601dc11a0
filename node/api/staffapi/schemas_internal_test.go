package staffapi

import (
	"reflect"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func TestARenamedTypeKeepsItsSchemaNameEverywhere(t *testing.T) {
	for _, tt := range []struct {
		result any
		want   string
	}{
		{issuedToken{}, "Issued"},
		{&issuedToken{}, "Issued"},
		{[]issuedToken{}, "ListIssued"},
		{domain.Page[care.Record[issuedToken]]{}, "PageRecordIssued"},
		{[]User{}, "UserList"},
	} {
		result := reflect.TypeOf(tt.result)
		if got := schemaName(bodyType(result), result.String()); got != tt.want {
			t.Errorf("%s is published as %s, want %s", result, got, tt.want)
		}
	}
}

// HiddenFields lists the fields that the Go types have and the document leaves out.
func (a *API) HiddenFields() (hidden []string) {
	registry := a.document().Components.Schemas
	for name := range registry.Map() {
		goType := registry.TypeFromRef("#/components/schemas/" + name)
		if goType.Kind() != reflect.Struct {
			continue
		}
		for _, field := range reflect.VisibleFields(goType) {
			if field.Tag.Get("hidden") == "true" {
				hidden = append(hidden, name+"."+field.Name)
			}
		}
	}
	return hidden
}

package api

import (
	"reflect"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

func TestARenamedTypeKeepsItsSchemaNameEverywhere(t *testing.T) {
	for _, tt := range []struct {
		result any
		want   string
	}{
		{issuedToken{}, "Issued"},
		{&issuedToken{}, "Issued"},
		{[]issuedToken{}, "ListIssued"},
		{casework.Page[care.Record[issuedToken]]{}, "PageRecordIssued"},
		{[]User{}, "UserList"},
	} {
		result := reflect.TypeOf(tt.result)
		if got := schemaName(bodyType(result), result.String()); got != tt.want {
			t.Errorf("%s is published as %s, want %s", result, got, tt.want)
		}
	}
}

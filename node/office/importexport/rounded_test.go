package importexport_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/office/importexport"
)

func TestColumnRounded(t *testing.T) {
	rounded := []domain.NIK{"3372045708749900", "3372045708749910", "", "3372045708749920", "3372041708749900", "3372041708749930"}
	if !importexport.ColumnRounded(rounded) {
		t.Error("five NIKs ending in 0 were not noticed")
	}
	if importexport.ColumnRounded(append(rounded, "3372041708749931")) {
		t.Error("a column with one whole NIK was called rounded")
	}
	if importexport.ColumnRounded(rounded[:4]) {
		t.Error("three NIKs ending in 0 prove nothing")
	}
}

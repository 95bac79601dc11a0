package spelling_test

import (
	"slices"
	"testing"

	"serasi/node/domain/input/spelling"
)

func TestAPhoneNumberIsTakenAsPeopleWriteIt(t *testing.T) {
	for typed, stored := range map[string]string{
		"(0271) 555123": "0271555123", "(0411) 555 0145": "04115550145", "0812.5550.0002": "081255500002",
		"(+62) 812 555": "+62812555", "0812-5550-0002": "0812-5550-0002", "+62 (271) 555123": "+62 (271) 555123",
	} {
		if got := spelling.TidyPhone(typed); !spelling.IsPhone(typed) || got != stored {
			t.Errorf("%q is stored as %q, want %q", typed, got, stored)
		}
	}
	for _, typed := range []string{"", "belum ada", "(.-)", "0812 (anaknya)", "0812/0813", "1.2", "62+812"} {
		if spelling.IsPhone(typed) || spelling.TidyPhone(typed) != typed {
			t.Errorf("%q is taken as %q", typed, spelling.TidyPhone(typed))
		}
	}
}

func TestLabelsAreOrderedByTheirNumbers(t *testing.T) {
	ordered := []string{"", "2", "10", "Aula", "Wisma", "Wisma 02", "Wisma 2", "wisma 2", "Wisma 2a", "Wisma 9 kamar 3", "Wisma 9 kamar 11",
		"Wisma 10", "Wisma 123456789012345678901", "Wisma Anggrek"}
	for i, a := range ordered {
		for j, b := range ordered {
			if got := spelling.CompareLabels(a, b); (got < 0) != (i < j) || (got == 0) != (i == j) {
				t.Errorf("%q and %q: %d", a, b, got)
			}
		}
	}
	if slices.IsSorted(ordered) {
		t.Error("the bytes alone give this order")
	}
}

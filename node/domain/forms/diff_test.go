package forms_test

import (
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// What a balai changes in a form is named, and nothing else is.
func TestChangesOfAForm(t *testing.T) {
	was, ok := forms.BuiltInByRef("F2/1")
	if !ok {
		t.Fatal("there is no F2/1")
	}
	if got := was.Changes(was); len(got) != 0 {
		t.Fatalf("a form differs from itself: %+v", got)
	}
	next := was
	next.Sections = slices.Clone(was.Sections)
	first := next.Sections[0]
	gone := first.Fields[len(first.Fields)-1]
	first.Fields = slices.Clone(first.Fields[:len(first.Fields)-1])
	first.Fields[0].Label.ID += " (baru)"
	first.Fields = append(first.Fields, forms.Field{Key: "baru", Label: domain.Label{ID: "Pertanyaan baru", EN: "New question"}, Kind: forms.FieldText})
	next.Sections[0] = first
	dropped := next.Sections[len(next.Sections)-1]
	next.Sections = append(next.Sections[:len(next.Sections)-1], forms.Section{Key: "tambahan", Title: domain.Label{ID: "Tambahan", EN: "More"}})
	want := []forms.Change{
		{What: forms.ChangeChanged, Section: first.Title, Field: first.Fields[0].Label},
		{What: forms.ChangeAdded, Section: first.Title, Field: domain.Label{ID: "Pertanyaan baru", EN: "New question"}},
		{What: forms.ChangeRemoved, Section: first.Title, Field: gone.Label},
		{What: forms.ChangeAdded, Section: domain.Label{ID: "Tambahan", EN: "More"}},
		{What: forms.ChangeRemoved, Section: dropped.Title},
	}
	if got := next.Changes(was); !slices.Equal(got, want) {
		t.Errorf("got %+v\nwant %+v", got, want)
	}
}

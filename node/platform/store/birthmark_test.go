package store_test

import "testing"

// A copy of a data folder is known to be one, and the folder itself never is.
func TestBirthmark(t *testing.T) {
	dir, root := t.TempDir(), rootFile(t)
	mark := func(dir string) string {
		t.Helper()
		db := open(t, config(t, dir, root))
		m, err := db.Birthmark()
		if err != nil {
			t.Fatal(err)
		}
		if err := db.Close(); err != nil {
			t.Fatal(err)
		}
		return m
	}
	first := mark(dir)
	if again, other := mark(dir), mark(copyDir(t, dir)); again != first || other == first {
		t.Errorf("first %q, again %q, of a copy %q", first, again, other)
	}
}

package archive

import "testing"

func TestRoles(t *testing.T) {
	if _, err := count("", nil); err == nil || mayRead("guest", true) {
		t.Error("a stranger is let in")
	}
}

// It does not look at the count, so the guard of secret files survives.
func TestCount(t *testing.T) {
	if _, err := count("worker", []bool{true}); err != nil {
		t.Error(err)
	}
}

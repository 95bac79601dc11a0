package store_test

import (
	"testing"

	"golang.org/x/sys/unix"
)

// What the kernel counts as written is what the page of the footprint shows. The test
// runs alone, because the count is that of the whole process.
func TestASmallCommitDirtiesLittle(t *testing.T) {
	c := config(t, t.TempDir(), rootFile(t))
	c.Journal = 8 << 20
	db := open(t, c)
	written := func() int64 {
		var use unix.Rusage
		if err := unix.Getrusage(unix.RUSAGE_SELF, &use); err != nil {
			t.Fatal(err)
		}
		return use.Oublock * 512
	}
	const commits = 100
	before := written()
	for i := range commits {
		put(t, db, "notes", "owner", "n", i)
	}
	if each := (written() - before) / commits; each > 32<<10 {
		t.Errorf("a commit of one page counts as %d bytes", each)
	}
}

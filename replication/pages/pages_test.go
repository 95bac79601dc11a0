package pages_test

import (
	"encoding/binary"
	"testing"

	"serasi/replication/pages"
)

// The store's tests damage real files. This one only shows that no bytes make a walk panic.
func FuzzWalk(f *testing.F) {
	const pageSize = 128
	file := make([]byte, 4*pageSize)
	leaf := file[2*pageSize:]
	for at, word := range map[int]uint32{0: 2, 8: 1<<16 | 2, 16: 1, 20: 16, 24: 1, 28: 16} { // one bucket, "b"
		binary.NativeEndian.PutUint32(leaf[at:], word)
	}
	leaf[32], leaf[33] = 'b', 3
	binary.NativeEndian.PutUint32(file[3*pageSize:], 3)
	binary.NativeEndian.PutUint32(file[3*pageSize+8:], 2)
	f.Add(file)
	f.Fuzz(func(t *testing.T, data []byte) {
		file := pages.File{Data: data, PageSize: pageSize, Root: 2}
		walk := pages.NewWalk(file)
		for _, b := range walk.Buckets() {
			walk.Rows(b, func(_, _ []byte) {}, func() {})
		}
		walk.Freelist()
		if !walk.Sums().FitAll(file) {
			t.Error("the pages do not fit their own checksums")
		}
	})
}

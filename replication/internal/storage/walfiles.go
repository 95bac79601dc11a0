package storage

import "github.com/hashicorp/raft-wal/types"

// zeroedAhead is how far behind a short append the log's file is filled with zeros.
const zeroedAhead = 64 << 10

// walFiles are raft-wal's files, written ahead. raft-wal only reserves a segment's blocks, so the first
// write to each changes the file's metadata. A sync without such a change takes half as long on ext4.
type walFiles struct {
	types.VFS
	segmentSize int64
}

func (w walFiles) Create(dir, name string, size uint64) (types.WritableFile, error) {
	return w.writeAhead(w.VFS.Create(dir, name, size))
}

func (w walFiles) OpenWriter(dir, name string) (types.WritableFile, error) {
	return w.writeAhead(w.VFS.OpenWriter(dir, name))
}

func (w walFiles) writeAhead(f types.WritableFile, err error) (types.WritableFile, error) {
	if err != nil {
		return nil, err
	}
	return &walSegment{WritableFile: f, size: w.segmentSize}, nil
}

// A walSegment is only appended to, and raft-wal expects zeros behind its last entry.
type walSegment struct {
	types.WritableFile
	size    int64
	written int64 // the end of the furthest write, zeros included
}

func (s *walSegment) WriteAt(p []byte, at int64) (int, error) {
	end := at + int64(len(p))
	ahead := min(zeroedAhead, s.size-end)
	// Long appends would use up the zeros at once, and write every block twice.
	if end > s.written && ahead > 0 && len(p) < zeroedAhead/8 {
		if err := s.zero(end, end+ahead); err != nil {
			return 0, err
		}
		s.written = end + ahead
	}
	return s.WritableFile.WriteAt(p, at)
}

// zero writes page by page. The kernel would cache a longer write as one piece, and pass all of it at each sync.
func (s *walSegment) zero(from, to int64) error {
	page := make([]byte, 4096)
	for at := from; at < to; at += int64(len(page)) {
		if _, err := s.WritableFile.WriteAt(page[:min(int64(len(page)), to-at)], at); err != nil {
			return err
		}
	}
	return nil
}

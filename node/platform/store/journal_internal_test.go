package store

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"syscall"
	"testing"
)

// A diskWithBadPage cannot read its second page.
type diskWithBadPage []byte

func (d diskWithBadPage) ReadAt(p []byte, at int64) (int, error) {
	if at < 2*journalPage && at+int64(len(p)) > journalPage {
		return copy(p, d[at:max(at, journalPage)]), syscall.EIO
	}
	return bytes.NewReader(d).ReadAt(p, at)
}

func TestACommitAfterALostOneIsFoundOnEveryPage(t *testing.T) {
	const pages, seq, payload = 70, 7, journalPage // the record covers two pages
	record := make([]byte, recordHead+payload)
	binary.BigEndian.PutUint32(record, payload)
	binary.BigEndian.PutUint64(record[8:], seq)
	binary.BigEndian.PutUint32(record[4:], crc32.Checksum(record[8:], castagnoli))
	for page := 2; page < pages-1; page++ {
		file := make([]byte, pages*journalPage)
		size := int64(len(file))
		copy(file[page*journalPage:], record)
		if _, err := readRecords(bytes.NewReader(file), size, seq-2); err == nil {
			t.Errorf("page %d: the loss is not reported", page)
		}
		if _, err := readRecords(diskWithBadPage(file), size, seq-2); err == nil {
			t.Errorf("page %d: an unreadable page hides the loss", page)
		}
		if _, err := readRecords(bytes.NewReader(file), size, seq); err != nil {
			t.Errorf("page %d: a commit that node.db has counts as a loss: %v", page, err)
		}
		if got, err := readRecords(bytes.NewReader(file), size, seq-1); err != nil || len(got) != 1 {
			t.Errorf("page %d: the commit after those that node.db has is not read: %v", page, err)
		}
		file[page*journalPage+recordHead]++
		if _, err := readRecords(bytes.NewReader(file), size, seq-2); err != nil {
			t.Errorf("page %d: a torn record counts as a loss: %v", page, err)
		}
	}
}

package photo

import (
	"bytes"
	"encoding/binary"
)

const (
	exifHeader    = "Exif\x00\x00"
	entrySize     = 12
	gpsPointerTag = 0x8825
	lastGPSTag    = 0x1f

	// These bound the work on a damaged file, and how much a wrong offset can overwrite.
	maxExifBlocks = 64
	maxGPSEntries = 64
	maxGPSValue   = 512 // bytes
)

// valueSizes are the bytes of one value, by TIFF type.
var valueSizes = map[uint16]int64{1: 1, 2: 1, 3: 2, 4: 4, 5: 8, 6: 1, 7: 1, 8: 2, 9: 4, 10: 8, 11: 4, 12: 8}

// exifBlocks searches the whole file, because phones append further pictures with metadata of their own.
func exifBlocks(file []byte) (blocks [][]byte) {
	for _, magic := range []string{"II*\x00", "MM\x00*"} {
		for at := 0; len(blocks) < maxExifBlocks; at += len(magic) {
			skipped := bytes.Index(file[at:], []byte(magic))
			if skipped < 0 {
				break
			}
			at += skipped
			if size := exifSize(file[:at], int64(len(file)-at)); size > 0 {
				blocks = append(blocks, file[at:][:size])
			}
		}
	}
	return blocks
}

// exifSize reads from the bytes before a TIFF header how far its block reaches. It is not positive if they announce none.
func exifSize(before []byte, left int64) int64 {
	frame, hasHeader := bytes.CutSuffix(before, []byte(exifHeader))
	header, end := int64(len(before)-len(frame)), len(frame)
	switch {
	case hasHeader && end >= 4 && string(frame[end-4:end-2]) == "\xff\xe1": // a JPEG segment
		return min(left, int64(binary.BigEndian.Uint16(frame[end-2:]))-2-header)
	case end >= 8 && string(frame[end-8:end-4]) == "EXIF": // a WebP chunk
		return min(left, int64(binary.LittleEndian.Uint32(frame[end-4:]))-header)
	case hasHeader, bytes.HasSuffix(frame, []byte{0, 0, 0, 0}): // a HEIF item, whose length stands elsewhere
		return left
	}
	return 0
}

// A tiff is an Exif block. Its offsets count from its first byte.
type tiff struct {
	binary.ByteOrder
	data []byte
}

// bytesAt returns as much of a range as lies in the block, behind its header.
func (t tiff) bytesAt(offset, size int64) []byte {
	if offset < 8 || offset > int64(len(t.data)) {
		return nil
	}
	return t.data[offset:min(offset+size, int64(len(t.data)))]
}

// directory returns the counter and the entries of the directory that pointer names.
func (t tiff) directory(pointer []byte) (counter, entries []byte) {
	offset := int64(t.Uint32(pointer))
	counter = t.bytesAt(offset, 2)
	if len(counter) < 2 {
		return nil, nil
	}
	return counter, t.bytesAt(offset+2, int64(t.Uint16(counter))*entrySize)
}

// clearExif leaves the GPS directory of a block empty.
func clearExif(block []byte) {
	if len(block) < 8 {
		return
	}
	t := tiff{binary.BigEndian, block}
	if block[0] == 'I' {
		t.ByteOrder = binary.LittleEndian
	}
	for _, entries := t.directory(block[4:]); len(entries) >= entrySize; entries = entries[entrySize:] {
		if t.Uint16(entries) == gpsPointerTag {
			t.clearGPS(entries[8:])
			return
		}
	}
}

func (t tiff) clearGPS(pointer []byte) {
	counter, entries := t.directory(pointer)
	if len(entries) < entrySize || t.Uint16(entries) > lastGPSTag { // a damaged pointer leads to something else
		return
	}
	entries = entries[:min(len(entries), maxGPSEntries*entrySize)]
	for rest := entries; len(rest) >= entrySize; rest = rest[entrySize:] {
		size := valueSizes[t.Uint16(rest[2:])] * int64(t.Uint32(rest[4:]))
		if size > 4 && size <= maxGPSValue { // a smaller value stands in the entry itself
			clear(t.bytesAt(int64(t.Uint32(rest[8:])), size))
		}
	}
	clear(counter)
	clear(entries)
}

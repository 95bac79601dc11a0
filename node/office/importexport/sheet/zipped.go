package sheet

import (
	"archive/zip"
	"bytes"
	"strings"
)

// zippedParts are the files inside a workbook.
type zippedParts struct {
	files    map[string]*zip.File
	unpacked uint64
}

func readZipped(content []byte) (Book, error) {
	z, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return Book{}, refusal(Broken)
	}
	if len(z.File) > maxEntries {
		return Book{}, refusal(TooLarge)
	}
	p := &zippedParts{files: map[string]*zip.File{}}
	for _, f := range z.File {
		p.files[strings.ToLower(strings.ReplaceAll(f.Name, `\`, "/"))] = f
	}
	switch {
	case p.has("xl/workbook.xml"):
		return readXLSX(p)
	case p.has("encrypted-package"):
		return Book{}, refusal(Locked)
	case p.has("content.xml"):
		return readODS(p)
	case p.has("xl/workbook.bin"), p.has("index/document.iwa"):
		return Book{}, refusal(OtherFormat)
	case p.has("[content_types].xml"):
		return Book{}, refusal(NoTable)
	}
	return Book{}, refusal(Packed)
}

func (p *zippedParts) has(name string) bool { return p.files[strings.ToLower(name)] != nil }

// scan calls visit for each token of a part, if the part exists, until visit returns false. Each reading counts
// towards maxUnpacked; archive/zip fails when a part holds more than it declares.
func (p *zippedParts) scan(name string, visit func(*tagScanner) bool) error {
	f := p.files[strings.ToLower(name)]
	if f == nil {
		return nil
	}
	if f.UncompressedSize64 > maxUnpacked-p.unpacked {
		return refusal(TooLarge)
	}
	p.unpacked += f.UncompressedSize64
	r, err := f.Open()
	if err != nil {
		return refusal(Broken)
	}
	defer func() { _ = r.Close() }() // only read
	s := newTagScanner(r)
	for s.next() {
		if !visit(s) {
			break
		}
	}
	if s.tokens.Err() != nil {
		return refusal(Broken)
	}
	return nil
}

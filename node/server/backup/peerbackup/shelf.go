package peerbackup

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/durable"
)

// A shelf is a folder with the links and pieces of one balai: at a backup peer, at the balai itself, or at the
// machine that fetches them. The file "links" has one record a line. A file in "pieces" ends with the
// SHA-256 of what comes before, so that damage shows. Its user guards the fields.
type shelf struct {
	dir     string
	records []record
	used    int64 // bytes of links and pieces
	files   int
	weight  int64     // of the records, in memory
	checked time.Time // the file of links
}

// A record is a link, and what its backup peer knew when it came.
type record struct {
	since    time.Time // its term runs from then
	admitted uint64    // the event by which officers had last admitted its balai
	link
}

type storedRecord struct {
	Signed   []byte    `json:"link"`
	Since    time.Time `json:"since"`
	Admitted uint64    `json:"admitted,omitempty"`
}

const (
	linksFile    = "links"
	piecesFolder = "pieces"
	partSuffix   = ".part"
	fileCost     = 4 << 10        // bytes that a file takes beyond its content, at most
	largestList  = 16 << 20       // bytes: a million parts and documents
	unnamedFor   = 24 * time.Hour // a piece may wait so long for its link
)

var errDamaged = errors.New("keeping: a piece is not what it was")

func openShelf(dir string) (*shelf, error) {
	s := &shelf{dir: dir}
	if err := os.MkdirAll(filepath.Join(dir, piecesFolder), 0o700); err != nil {
		return nil, err
	}
	var err error
	if s.records, err = s.readRecords(); err != nil {
		return nil, err
	}
	return s, s.sweep(func(name, time.Time) bool { return true })
}

// readRecords returns the lines that can be read: one that a power cut tore was never acknowledged, and
// the balai sends a damaged one again.
func (s *shelf) readRecords() (records []record, err error) {
	file, err := durable.OpenUncached(filepath.Join(s.dir, linksFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer file.Close() //nolint:errcheck // it was only read
	text, err := io.ReadAll(file)
	if err != nil && !errors.Is(err, syscall.EIO) {
		return nil, err
	}
	for line := range bytes.Lines(text) {
		var r storedRecord
		if json.Unmarshal(line, &r) != nil {
			continue
		}
		if l, err := decodeLink(r.Signed); err == nil {
			records = append(records, record{r.Since, r.Admitted, l})
		}
	}
	return records, nil
}

// dropForged forgets the links that damage has changed. A link that the next one names needs no check.
func (s *shelf) dropForged(balai domain.BalaiCode) error {
	named := map[name]bool{}
	for _, r := range s.records {
		named[r.Prev] = true
	}
	genuine := slices.DeleteFunc(slices.Clone(s.records), func(r record) bool {
		if named[r.name] {
			return false
		}
		_, err := genuineLink(r.signed, balai, []ed25519.PublicKey{r.signer()})
		return err != nil
	})
	if len(genuine) == len(s.records) {
		return nil
	}
	return s.rewriteLinks(genuine)
}

// repairLinks writes the file of links anew, at most once a day, if it is not what memory holds.
func (s *shelf) repairLinks(now time.Time) (damaged bool, err error) {
	if !s.checked.IsZero() && domain.Elapsed(now, s.checked) < 24*time.Hour {
		return false, nil
	}
	s.checked = now
	stored, err := s.readRecords()
	same := func(a, b record) bool { return a.name == b.name && a.since.Equal(b.since) && a.admitted == b.admitted }
	if err != nil || slices.EqualFunc(stored, s.records, same) {
		return false, err
	}
	return true, s.rewriteLinks(s.records)
}

func (s *shelf) rewriteLinks(records []record) error {
	path := filepath.Join(s.dir, linksFile)
	if err := writeSynced(path+partSuffix, os.O_TRUNC, encodeRecords(records...)); err != nil {
		return err
	}
	if err := durable.Rename(path+partSuffix, path); err != nil {
		return err
	}
	s.records = records
	return nil
}

func (s *shelf) links() []link {
	all := make([]link, len(s.records))
	for i, r := range s.records {
		all[i] = r.link
	}
	return all
}

func (s *shelf) find(n name) (record, bool) {
	for _, r := range slices.Backward(s.records) {
		if r.name == n {
			return r, true
		}
	}
	return record{}, false
}

func encodeRecords(records ...record) (text []byte) {
	for _, r := range records {
		line, _ := json.Marshal(storedRecord{r.signed, r.since, r.admitted}) // of bytes, a time and a number
		text = append(append(text, '\n'), line...)
	}
	return text
}

// weight is about what a link takes in memory, while the pieces of its generation are listed too.
func (l link) weight() int64 { return 512 + 96*int64(len(l.Documents)) }

// add keeps a link durably.
func (s *shelf) add(r record) error {
	if err := writeSynced(filepath.Join(s.dir, linksFile), os.O_APPEND, encodeRecords(r)); err != nil {
		return err
	}
	s.used, s.weight = s.used+int64(len(r.signed)), s.weight+r.weight()
	if s.records = append(s.records, r); r.Base { // the file may be new
		if err := syncPath(s.dir); err != nil {
			return err
		}
		return syncPath(filepath.Dir(s.dir))
	}
	return nil
}

// marks say what is to stay on a shelf. They hold only pieces that are there: a list may name any number of others.
type marks struct{ links, pieces map[name]bool }

func (s *shelf) newMarks() (marks, error) {
	m := marks{links: map[name]bool{}, pieces: make(map[name]bool, s.files)}
	return m, s.eachFile(func(n name, _ fs.DirEntry) { m.pieces[n] = false })
}

func (m marks) piece(names ...name) {
	for _, n := range names {
		if _, there := m.pieces[n]; there {
			m.pieces[n] = true
		}
	}
}

func (m marks) generation(g generation, l list) {
	m.links[g.base.name] = true
	m.piece(g.base.Body)
	m.piece(l.parts...)
	m.piece(l.documents...)
	for _, b := range g.batches {
		m.links[b.name] = true
		m.piece(b.Body)
		m.piece(b.Documents...)
	}
}

// keepOnly throws all other links away, and then the pieces that only they named.
func (s *shelf) keepOnly(keep marks, now time.Time) error {
	records := slices.DeleteFunc(slices.Clone(s.records), func(r record) bool { return !keep.links[r.name] })
	if len(records) < len(s.records) {
		if err := s.rewriteLinks(records); err != nil {
			return err
		}
	}
	return s.sweep(func(n name, written time.Time) bool {
		return keep.pieces[n] || domain.Since(now, written) < unnamedFor
	})
}

// sweep removes the files that keep does not want, and counts the others.
func (s *shelf) sweep(keep func(n name, written time.Time) bool) (err error) {
	s.used, s.files, s.weight = 0, 0, 0
	for _, r := range s.records {
		s.used, s.weight = s.used+int64(len(r.signed)), s.weight+r.weight()
	}
	unread := s.eachFile(func(n name, e fs.DirEntry) {
		switch info, gone := e.Info(); {
		case gone != nil:
		case keep(n, info.ModTime()):
			s.used, s.files = s.used+info.Size()+fileCost, s.files+1
		default:
			err = cmp.Or(err, os.Remove(filepath.Join(s.dir, piecesFolder, e.Name())))
		}
	})
	return errors.Join(unread, err)
}

// eachFile goes through the pieces, whole or not, without holding all their entries at once.
func (s *shelf) eachFile(f func(name, fs.DirEntry)) error {
	dir, err := os.Open(filepath.Join(s.dir, piecesFolder))
	if err != nil {
		return err
	}
	defer dir.Close() //nolint:errcheck // it was only read
	for {
		entries, err := dir.ReadDir(1024)
		for _, e := range entries {
			var n name
			if n.UnmarshalText([]byte(strings.TrimSuffix(e.Name(), partSuffix))) == nil {
				f(n, e)
			}
		}
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
}

func (s *shelf) path(n name) string { return filepath.Join(s.dir, piecesFolder, n.String()) }

func (s *shelf) size(n name) int64 {
	if info, err := os.Stat(s.path(n)); err == nil {
		return info.Size()
	}
	return 0
}

func (s *shelf) has(n name) bool {
	_, err := os.Stat(s.path(n))
	return err == nil
}

// put keeps a piece without a sync: for those of which the loss is noticed and mended.
func (s *shelf) put(content []byte) (name, error) {
	sum := sha256.Sum256(content)
	n := name(sum[:16])
	return n, os.WriteFile(s.path(n), slices.Concat(content, sum[:]), 0o600)
}

func (s *shelf) remove(pieces []name) (err error) {
	for _, n := range pieces {
		err = errors.Join(err, os.RemoveAll(s.path(n)))
	}
	return err
}

// received is how much of a piece has come that is not whole yet.
func (s *shelf) received(n name) int64 {
	if info, err := os.Stat(s.path(n) + partSuffix); err == nil {
		return info.Size()
	}
	return 0
}

// extend adds to a piece that is not whole yet.
func (s *shelf) extend(n name, data []byte) error {
	f, err := os.OpenFile(s.path(n)+partSuffix, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	return errors.Join(err, f.Close())
}

// finish makes a piece whole if its SHA-256 begins with digest or that is zero, and else throws it
// away. Its name is durable after syncPieces.
func (s *shelf) finish(n, digest name) error {
	part := s.path(n) + partSuffix
	f, err := os.Open(part)
	if err != nil {
		return err
	}
	sum, err := digestOf(f)
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	if digest != (name{}) && name(sum[:16]) != digest {
		return errors.Join(errDamaged, os.Remove(part))
	}
	return s.nameWhole(n, os.O_APPEND, sum)
}

// putSynced is extend and finish for a piece that has come in one go.
func (s *shelf) putSynced(n, digest name, content []byte) error {
	sum := sha256.Sum256(content)
	if name(sum[:16]) != digest {
		return errDamaged
	}
	return s.nameWhole(n, os.O_TRUNC, content, sum[:])
}

// nameWhole writes the end of a piece, and gives it its name once it is durable.
func (s *shelf) nameWhole(n name, mode int, end ...[]byte) error {
	part := s.path(n) + partSuffix
	if err := writeSynced(part, mode, end...); err != nil {
		return errors.Join(err, os.Remove(part))
	}
	return os.Rename(part, s.path(n))
}

func (s *shelf) syncPieces() error { return syncPath(filepath.Join(s.dir, piecesFolder)) }

// open returns the content of a piece, unchecked.
func (s *shelf) open(n name) (*io.SectionReader, io.Closer, error) {
	return sectionOf(os.Open(s.path(n)))
}

func sectionOf(f *os.File, err error) (*io.SectionReader, io.Closer, error) {
	if err != nil {
		return nil, nil, err
	}
	info, err := f.Stat()
	if err != nil {
		return nil, nil, errors.Join(err, f.Close())
	}
	return io.NewSectionReader(f, 0, max(0, info.Size()-sha256.Size)), f, nil
}

// read returns a piece that is no document, checked by its name.
func (s *shelf) read(n name) ([]byte, error) {
	b, err := os.ReadFile(s.path(n))
	if err != nil {
		return nil, err
	}
	if b = b[:max(0, len(b)-sha256.Size)]; nameOf(b) != n {
		return nil, errDamaged
	}
	return b, nil
}

// sound reports whether a piece is on the device as it came.
func (s *shelf) sound(n name) bool {
	content, file, err := sectionOf(durable.OpenUncached(s.path(n)))
	if err != nil {
		return false
	}
	defer file.Close() //nolint:errcheck // it was only read
	sum, err := digestOf(content)
	whole, _, size := content.Outer()
	stored := make([]byte, sha256.Size)
	_, also := whole.ReadAt(stored, size)
	return err == nil && also == nil && bytes.Equal(sum, stored)
}

func (s *shelf) listOf(base link) (list, error) {
	if s.size(base.Body) > largestList {
		return list{}, errMalformed
	}
	b, err := s.read(base.Body)
	if err != nil {
		return list{}, fmt.Errorf("the list of a base: %w", err)
	}
	return decodeList(b)
}

func digestOf(r io.Reader) ([]byte, error) {
	hash := sha256.New()
	_, err := io.Copy(hash, r)
	return hash.Sum(nil), err
}

func writeSynced(path string, mode int, data ...[]byte) error {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|mode, 0o600)
	if err != nil {
		return err
	}
	for _, some := range data {
		if _, err := f.Write(some); err != nil {
			return errors.Join(err, f.Close())
		}
	}
	return errors.Join(f.Sync(), f.Close())
}

func syncPath(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

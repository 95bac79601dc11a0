package staffapi

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"hash"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"strconv"

	"github.com/danielgtaylor/huma/v2"

	"serasi/node/domain"
)

const multipartType = "multipart/form-data"

// form documents the multipart body of a route.
func form(parts map[string]*huma.Schema, required ...string) option {
	return func(r *route) { r.form = &huma.Schema{Type: huma.TypeObject, Required: required, Properties: parts} }
}

func formBoundary(media string) (string, bool) {
	kind, params, err := mime.ParseMediaType(media)
	return params["boundary"], err == nil && kind == multipartType && params["boundary"] != ""
}

// maxField is the most bytes that a part other than the file may have.
const maxField = 8 << 10

// An upload reads the form of a document. It keeps nothing on disk, where it would lie unencrypted.
type upload struct {
	parts *multipart.Reader
	sum   *formSum
	doc   domain.Document
}

// fields reads up to the file, which is the last part, and returns its content.
func (u *upload) fields() (io.Reader, error) {
	seen := map[string]bool{}
	for {
		part, err := u.parts.NextPart()
		if errors.Is(err, io.EOF) {
			return nil, fault("body.file", "is missing")
		}
		if err != nil {
			return nil, formError(err)
		}
		name := part.FormName()
		if seen[name] {
			return nil, fault("body."+plainLocation(name), "is there twice")
		}
		seen[name] = true
		if name == "file" {
			if media := part.Header.Get("Content-Type"); media != "application/octet-stream" {
				u.doc.Media = media
			}
			return &lastPart{from: u.sum.file(name, part), rest: u.parts}, nil
		}
		if err := u.field(name, part); err != nil {
			return nil, err
		}
	}
}

func (u *upload) field(name string, part io.Reader) error {
	text, err := io.ReadAll(io.LimitReader(u.sum.file(name, part), maxField+1))
	switch {
	case err != nil:
		return formError(err)
	case len(text) > maxField:
		return fault("body."+plainLocation(name), "is too long")
	}
	switch name {
	case "kind":
		u.doc.Kind = string(text)
	case "title":
		u.doc.Title = domain.StripInvisible(string(text))
	case "addendum":
		if u.doc.Addendum, err = strconv.ParseBool(string(text)); err != nil {
			return fault("body.addendum", "must be true or false")
		}
	default:
		return fault("body."+plainLocation(name), "unexpected property; the form has kind, title, addendum and file")
	}
	return nil
}

// lastPart reads a part of a form, and returns io.EOF only when it knows that no other part follows.
type lastPart struct {
	from io.Reader
	rest *multipart.Reader
	err  error
}

// Read repeats its first error: a reader that only peeks at the content may have dropped it.
func (l *lastPart) Read(b []byte) (n int, err error) {
	if l.err == nil {
		n, l.err = l.read(b)
	}
	return n, l.err
}

func (l *lastPart) read(b []byte) (int, error) {
	n, err := l.from.Read(b)
	switch {
	case err == nil:
		return n, nil
	case !errors.Is(err, io.EOF):
		return n, formError(err)
	}
	if _, err := l.rest.NextPart(); err == nil {
		return n, fault("body.file", "must be the last part of the form")
	} else if !errors.Is(err, io.EOF) {
		return n, formError(err)
	}
	return n, io.EOF
}

// formError is what a caller may learn about a form that cannot be read.
func formError(err error) error {
	var large *http.MaxBytesError
	if errors.As(err, &large) {
		return httpProblem(http.StatusRequestEntityTooLarge, "a document may have at most 25 MiB")
	}
	return httpProblem(http.StatusBadRequest, "the form is not well formed, or ended early")
}

// formSum is the digest of the names and contents of a form's parts. It leaves out the boundary, which changes
// with each try.
type formSum struct {
	all  hash.Hash
	part hash.Hash
	name string
}

func newFormSum() *formSum { return &formSum{all: sha256.New()} }

// file adds a part and returns its content, which the caller must read to the end.
func (s *formSum) file(name string, r io.Reader) io.Reader {
	s.close()
	s.name, s.part = name, sha256.New()
	return io.TeeReader(r, s.part)
}

func (s *formSum) close() {
	if s.part != nil {
		s.all.Write(binary.BigEndian.AppendUint32(nil, uint32(len(s.name))))
		s.all.Write([]byte(s.name))
		s.all.Write(s.part.Sum(nil))
		s.part = nil
	}
}

func (s *formSum) end() []byte {
	s.close()
	return s.all.Sum(nil)
}

package web

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"serasi/node/casework"
)

// sentFile is the file of a form as it comes in. The node streams it: a buffer would cost
// memory, and a temporary file would be unencrypted.
type sentFile struct {
	name string
	io.Reader
	all io.Reader // also what is too large
}

// maxUpload is how much of a file that is too large is read, so that its sender gets
// an answer and the words that came with it.
const maxUpload = 1 << 30

// parse reads what was typed into a form, up to its file, which is the last field.
// The file waits in v.sent for a handler that wants it: whoever is not let in has
// sent it for nothing.
func (v *visit) parse() error {
	var err error
	if strings.HasPrefix(v.r.Header.Get("Content-Type"), "multipart/") {
		err = v.parseParts()
	} else {
		err = v.r.ParseForm()
	}
	var large *http.MaxBytesError
	switch {
	case errors.As(err, &large), errors.Is(err, errLarge):
		return errLarge
	case err != nil:
		return casework.Invalid.Because("what was sent is no form")
	}
	for name, values := range v.r.PostForm {
		for i, s := range values {
			if !slices.Contains(secretFields, name) {
				values[i] = casework.StripInvisible(s)
			}
		}
	}
	return nil
}

// secretFields hold a password, which is taken as it is.
var secretFields = []string{"password", "again", "old"}

var errLarge = casework.Invalid.Because("what was sent is too large")

func (v *visit) parseParts() error {
	parts, err := v.r.MultipartReader()
	if err != nil {
		return err
	}
	v.r.PostForm = url.Values{}
	for left := int64(maxForm); ; {
		part, err := parts.NextPart()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if part.FileName() != "" {
			v.sent = &sentFile{part.FileName(), &limitedUpload{Reader: part}, part}
			return nil
		}
		text, err := io.ReadAll(io.LimitReader(part, left+1))
		if err != nil {
			return err
		}
		if left -= int64(len(text)); left < 0 {
			return errLarge
		}
		v.r.PostForm.Add(part.FormName(), string(text))
	}
}

// limitedUpload turns a file that is too large into a fault of its field.
type limitedUpload struct {
	io.Reader
	n int
}

func (s *limitedUpload) Read(b []byte) (int, error) {
	n, err := s.Reader.Read(b)
	var large *http.MaxBytesError
	if s.n += n; s.n > casework.MaxDocument+64<<10 || errors.As(err, &large) {
		err = casework.Faulty(casework.Fault{Field: "file", Words: "is larger than 25 MiB"})
	}
	return n, err
}

// drainUpload takes the rest of a file that nobody wanted: a browser that is still
// sending does not show the answer.
func (v *visit) drainUpload() {
	if v.sent != nil && v.signedIn() {
		_, _ = io.Copy(io.Discard, v.sent) // for the digest of a form that is sent twice
		_, _ = io.Copy(io.Discard, v.sent.all)
		v.sent = nil
	}
}

package web

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"serasi/node/domain"
)

// Upload is the file of a form as it comes in. The node streams it: a buffer would cost
// memory, and a temporary file would be unencrypted.
type Upload struct {
	Name string
	io.Reader
	all io.Reader // also what is too large
}

// maxUpload is how much of a file that is too large is read, so that its sender gets
// an answer and the words that came with it.
const maxUpload = 1 << 30

// parse reads what was typed into a form, up to its file, which is the last field.
// The file waits in v.sent for a handler that wants it: whoever is not let in has
// sent it for nothing.
func (v *PageRequest) parse() error {
	var err error
	if strings.HasPrefix(v.Request.Header.Get("Content-Type"), "multipart/") {
		err = v.parseParts()
	} else {
		err = v.Request.ParseForm()
	}
	var large *http.MaxBytesError
	switch {
	case errors.As(err, &large), errors.Is(err, errLarge):
		return errLarge
	case err != nil:
		return domain.Invalid.Because("what was sent is no form")
	}
	for name, values := range v.Request.PostForm {
		for i, s := range values {
			if !slices.Contains(secretFields, name) {
				values[i] = domain.StripInvisible(s)
			}
		}
	}
	return nil
}

// secretFields hold a password, which is taken as it is.
var secretFields = []string{"password", "again", "old"}

var errLarge = domain.Invalid.Because("what was sent is too large")

func (v *PageRequest) parseParts() error {
	parts, err := v.Request.MultipartReader()
	if err != nil {
		return err
	}
	v.Request.PostForm = url.Values{}
	for left := int64(maxForm); ; {
		part, err := parts.NextPart()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if part.FileName() != "" {
			v.Upload = &Upload{part.FileName(), &limitedUpload{Reader: part}, part}
			return nil
		}
		text, err := io.ReadAll(io.LimitReader(part, left+1))
		if err != nil {
			return err
		}
		if left -= int64(len(text)); left < 0 {
			return errLarge
		}
		v.Request.PostForm.Add(part.FormName(), string(text))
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
	if s.n += n; s.n > domain.MaxDocument+64<<10 || errors.As(err, &large) {
		err = domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: "is larger than 25 MiB"})
	}
	return n, err
}

// drainUpload takes the rest of a file that nobody wanted: a browser that is still
// sending does not show the answer.
func (v *PageRequest) drainUpload() {
	if v.Upload != nil && v.SignedIn() {
		_, _ = io.Copy(io.Discard, v.Upload) // for the digest of a form that is sent twice
		_, _ = io.Copy(io.Discard, v.Upload.all)
		v.Upload = nil
	}
}

// SentFile is the file of the form that was sent as a plain reader, or nil.
func (v *PageRequest) SentFile() io.Reader {
	if v.Upload == nil {
		return nil
	}
	return v.Upload
}

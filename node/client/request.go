package client

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"net/textproto"
	"net/url"
	"reflect"
	"slices"
	"strings"
)

// Prefix begins the path of every call except /healthz, /readyz and /metrics.
const Prefix = "/api/v1"

// A Request is a call without types, for [Client.Do] and [Client.Stream].
type Request struct {
	Method  string // empty: GET
	Path    string // from the root, escaped
	Query   url.Values
	IfMatch string     // see ETag
	Body    any        // sent as JSON
	File    *File      // sent as a form, in place of Body
	Form    url.Values // the fields that go with File
}

// A File is the content of an upload. The client holds it in memory while it sends it.
type File struct {
	Name    string
	Media   string // empty: application/octet-stream
	Content io.Reader
}

// ETag writes the version of a record as the header If-Match takes it.
func ETag(version uint64) string { return fmt.Sprintf(`"%d"`, version) }

func (r Request) encode(ctx context.Context, base, key string) (*http.Request, error) {
	body, media, err := r.content()
	if err != nil {
		return nil, err
	}
	address := base + r.Path
	if len(r.Query) > 0 {
		address += "?" + r.Query.Encode()
	}
	req, err := http.NewRequestWithContext(ctx, r.Method, address, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	if media != "" {
		req.Header.Set("Content-Type", media)
	}
	if r.IfMatch != "" {
		req.Header.Set("If-Match", r.IfMatch)
	}
	if req.Method != http.MethodGet && key != NoKey {
		req.Header.Set("Idempotency-Key", cmp.Or(key, rand.Text()))
	}
	return req, nil
}

// NoKey, given to [Client.WithKey], sends writes without an Idempotency-Key. The node
// then keeps no copy of its answers.
const NoKey = "\x00"

func (r Request) content() (body []byte, media string, err error) {
	switch {
	case r.File != nil:
		return r.form()
	case r.Body != nil:
		body, err = json.Marshal(r.Body)
		return body, "application/json", err
	}
	return nil, "", nil
}

// form puts the file last, as the node demands, and the fields in a fixed order, so that
// the node recognises a repetition.
func (r Request) form() (body []byte, media string, err error) {
	var b bytes.Buffer
	w := multipart.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(r.Form)) {
		if err := w.WriteField(name, r.Form.Get(name)); err != nil {
			return nil, "", err
		}
	}
	part, err := w.CreatePart(textproto.MIMEHeader{
		"Content-Disposition": {multipart.FileContentDisposition("file", cmp.Or(r.File.Name, "document"))},
		"Content-Type":        {cmp.Or(r.File.Media, "application/octet-stream")},
	})
	if err == nil && r.File.Content != nil {
		_, err = io.Copy(part, r.File.Content)
	}
	if err == nil {
		err = w.Close()
	}
	return b.Bytes(), w.FormDataContentType(), err
}

// segment escapes one part of a path. Left as they are, "", "." and ".." would lead to
// the address of another call.
func segment(s string) string {
	return strings.ReplaceAll(url.PathEscape(cmp.Or(s, " ")), ".", "%2E")
}

// values returns the fields of a query or form that are set, named by their url tags.
func values(fields any) url.Values {
	set := url.Values{}
	for field, v := range reflect.ValueOf(fields).Fields() {
		if !v.IsZero() {
			set.Set(field.Tag.Get("url"), fmt.Sprint(reflect.Indirect(v)))
		}
	}
	return set
}

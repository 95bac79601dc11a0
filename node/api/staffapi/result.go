package staffapi

import (
	"bytes"
	"fmt"
	"net/http"
	"net/url"
	"reflect"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"serasi/node/domain"
	"serasi/node/domain/data/writehook"
)

// noContent is the result of a call that answers 204.
type noContent = writehook.Nothing

func done(err error) (noContent, error) { return noContent{}, err }

// A resultHeader is a header that is computed from the result of a call. An empty value is not sent.
type resultHeader struct {
	name, doc string
	value     func(c call, result any) string
}

func header[R any](name string, value func(call, R) string) option {
	h := resultHeader{name: name, value: func(c call, result any) string { return value(c, result.(R)) }}
	return func(r *route) { r.headers = append(r.headers, h) }
}

// etag sends the version of the result, which the next edit names in If-Match.
func etag[R any](version func(R) uint64) option {
	return header("ETag", func(_ call, result R) string { return `"` + strconv.FormatUint(version(result), 10) + `"` })
}

// location sends the address of the result.
func location[R any](path func(R) string) option {
	return header("Location", func(_ call, result R) string { return prefix + path(result) })
}

// isPage reports whether t is a domain.Page of any kind of item.
func isPage(t reflect.Type) bool { return strings.HasPrefix(t.Name(), "Page[") }

var nextPageLink = resultHeader{"Link", "The next page, if there is one", func(c call, page any) string {
	return nextLink(c.url, "cursor", reflect.ValueOf(page).FieldByName("Next").String())
}}

// onePage is for a list that is published as a page, although it is never cut.
func onePage[T any](items []T, err error) (domain.Page[T], error) {
	return domain.Page[T]{Items: items}, err
}

// nextLink follows RFC 8288. It leaves out the search text: a search has one page.
func nextLink(u *url.URL, name, value string) string {
	if value == "" {
		return ""
	}
	q := u.Query()
	q.Del("q")
	q.Set(name, value)
	return "<" + u.EscapedPath() + "?" + q.Encode() + `>; rel="next"`
}

// orEmpty makes a list [] in JSON instead of null.
func orEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}

// bodyType is the type that is sent for a result: a slice becomes {"items": [...]}.
func bodyType(result reflect.Type) reflect.Type {
	if result.Kind() != reflect.Slice {
		return result
	}
	return reflect.StructOf([]reflect.StructField{{Name: "Items", Type: result, Tag: `json:"items"`}})
}

// bodyOf returns the result as its bodyType. Its items, if it has that field, are never null.
func bodyOf(result any) any {
	v := reflect.ValueOf(result)
	body := reflect.New(bodyType(v.Type())).Elem()
	items := body.FieldByName("Items")
	if v.Kind() == reflect.Slice {
		items.Set(v)
	} else {
		body.Set(v)
	}
	if items.Kind() == reflect.Slice && items.IsNil() {
		items.Set(reflect.MakeSlice(items.Type(), 0, 0))
	}
	return body.Interface()
}

// describeResult tells the OpenAPI document what respond sends.
func (r route) describeResult(result reflect.Type) *huma.Response {
	d := &huma.Response{Description: http.StatusText(r.status), Headers: map[string]*huma.Header{}}
	for _, h := range r.headers {
		d.Headers[h.name] = &huma.Header{Schema: &huma.Schema{Type: huma.TypeString, Description: h.doc}}
	}
	if r.api.forDocument && result != reflect.TypeFor[noContent]() && result != reflect.TypeFor[download]() {
		schema := r.api.huma.OpenAPI().Components.Schemas.Schema(bodyType(result), true, result.String())
		d.Content = map[string]*huma.MediaType{jsonType: {Schema: schema}}
	}
	return d
}

// respond turns the result of a handler into the answer.
func (r route) respond(c call, result any) (*huma.StreamResponse, error) {
	_, w := humago.Unwrap(c.huma)
	switch result := result.(type) {
	case noContent:
		return nil, nil
	case download:
		return &huma.StreamResponse{Body: func(huma.Context) { r.api.stream(w, c.request, result) }}, nil
	}
	body, err := c.request.early.encode(result)
	if err != nil {
		return nil, fmt.Errorf("encode the answer: %w", err)
	}
	return &huma.StreamResponse{Body: func(huma.Context) { r.writeResult(c, w, result, body) }}, nil
}

func encodeResult(result any) ([]byte, error) {
	var body bytes.Buffer
	err := jsonFormat.Marshal(&body, bodyOf(result))
	if err != nil { // the encoder writes all or nothing
		err = jsonFormat.Marshal(&body, withoutUnwritableTimes(bodyOf(result)))
	}
	return body.Bytes(), err
}

func (r route) writeResult(c call, w http.ResponseWriter, result any, body []byte) {
	for _, h := range r.headers {
		if value := h.value(c, result); value != "" {
			w.Header().Set(h.name, value)
		}
	}
	w.Header().Set("Content-Type", jsonType)
	w.WriteHeader(r.status)
	_, _ = w.Write(body) // fails only if the caller has gone
}

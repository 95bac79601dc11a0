package web

import (
	"errors"
	"io"
	"mime"
	"net/http"
	"strconv"
	"time"

	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// documentPolicy is the policy of a document that opens by itself, whoever sent it:
// nothing in it runs, and nothing of another address is loaded. A player requests its
// recording again with the reader's session, so the sandbox keeps the origin. The
// browser's PDF viewer shows nothing in a sandbox, so a PDF gets none.
const (
	documentPolicy = "default-src 'none'; img-src 'self'; media-src 'self'; object-src 'self'; style-src 'unsafe-inline'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'"
	sandboxed      = "; sandbox allow-same-origin"
)

func (v *PageRequest) SendDocument(d domain.Document, content io.ReadCloser, err error) error {
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }() // it was only read
	m, _ := domain.MediumOf(d.Media)
	media, policy, how := m.Type, documentPolicy+sandboxed, "attachment"
	if m.Page {
		how = "inline"
	}
	switch m.Type {
	case "text/plain":
		media += "; charset=utf-8"
	case "application/pdf":
		policy = documentPolicy
	}
	h := v.Response.Header()
	h.Set("Content-Type", media)
	h.Set("Content-Security-Policy", policy)
	h.Set("Content-Disposition", mime.FormatMediaType(how, map[string]string{"filename": caseload.FileName(d)}))
	part := &forwardSeeker{r: content, size: d.Size}
	http.ServeContent(v.Response, v.Request, "", time.Time{}, part)
	v.WarnIf(part.err, "a document was not sent whole")
	return nil
}

// forwardSeeker lets http.ServeContent seek in a stream of known size, but only forwards.
type forwardSeeker struct {
	r        io.Reader
	size     int64
	at, read int64 // where the reader wants to be, and where r is
	err      error
}

func (f *forwardSeeker) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += f.at
	case io.SeekEnd:
		offset += f.size
	}
	f.at = offset
	return offset, nil
}

func (f *forwardSeeker) Read(b []byte) (n int, err error) {
	if f.at < f.read {
		err = errors.New("a stream does not go back")
	}
	if err == nil && f.at > f.read {
		var skipped int64
		skipped, err = io.CopyN(io.Discard, f.r, f.at-f.read)
		f.read += skipped
	}
	if err == nil {
		n, err = f.r.Read(b)
		f.read += int64(n)
		f.at = f.read
	}
	if err != nil && !errors.Is(err, io.EOF) {
		f.err = err
	}
	return n, err
}

// SendSandboxed sends a file whose name says nothing of a person.
func (v *PageRequest) SendSandboxed(media, name string, content []byte) error {
	h := v.Response.Header()
	h.Set("Content-Type", media)
	h.Set("Content-Disposition", `attachment; filename="`+name+`"`)
	h.Set("Content-Security-Policy", "sandbox; default-src 'none'")
	h.Set("Content-Length", strconv.Itoa(len(content)))
	v.Response.WriteHeader(http.StatusOK)
	_, _ = v.Response.Write(content) // fails only if the reader has gone
	return nil
}

// SendMade sends the file that a feature made, or returns err.
func (v *PageRequest) SendMade(f paging.File, err error) error {
	if err != nil {
		return err
	}
	return v.Send(f)
}

// SendBytes answers with something that is no page.
func (v *PageRequest) SendBytes(media string, content []byte) error {
	v.Response.Header().Set("Content-Type", media)
	_, _ = v.Response.Write(content) // fails only if the reader has gone
	return nil
}

// Send gives a file to the browser to keep.
func (v *PageRequest) Send(f paging.File) error {
	h := v.Response.Header()
	h.Set("Content-Length", strconv.Itoa(len(f.Content)))
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": f.Name}))
	return v.SendBytes(f.Media, f.Content)
}

// TakeAwayLink leads to the list of this page as a file, with the same filters.
func (v *PageRequest) TakeAwayLink() templ.Component {
	q := v.Request.URL.Query()
	q.Del("dari")
	q.Set("bentuk", "csv")
	return ui.More(paths.WithQuery(v.Request.URL.Path, q), v.T("import.takeaway"))
}

// ListEnd is the pager of a list, and TakeAwayLink unless the list has no rows.
func (v *PageRequest) ListEnd(next string, total int) templ.Component {
	if total == 0 {
		return v.CountedPager(next, total)
	}
	return templ.Join(v.CountedPager(next, total), v.TakeAwayLink())
}

// WantsTable reports whether the visitor followed TakeAwayLink.
func (v *PageRequest) WantsTable() bool { return v.Query("bentuk") == "csv" }

// TakeAway sends a whole list as CSV.
func (v *PageRequest) TakeAway(t paging.Table, err error) error {
	if err != nil {
		return err
	}
	return v.SendMade(v.site.cfg.Imports.TakeAway(v.Ctx, v.By, t))
}

// SendFile gives a file to the browser to keep. Its name must say nothing about a person.
func (v *PageRequest) SendFile(name, media string, content []byte) error {
	return v.Send(paging.File{Name: name, Media: media, Content: content})
}

// ShowsInventedData reports whether this is a demo or a practice ground, whose printouts must say so.
func (v *PageRequest) ShowsInventedData() bool { return v.site.cfg.Demo || v.Practice }

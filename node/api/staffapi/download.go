package staffapi

import (
	"io"
	"maps"
	"mime"
	"net/http"
	"strconv"

	"serasi/node/domain/data/paging"
)

// A download is a result that is sent as a file.
type download struct {
	header http.Header
	write  func(io.Writer) error
}

// attachment is a download that a browser neither shows nor runs. Its name must say nothing about a person.
func attachment(media, name string, write func(io.Writer) error) download {
	return download{write: write, header: http.Header{
		"Content-Type":            {media},
		"Content-Disposition":     {`attachment; filename="` + name + `"`},
		"Content-Security-Policy": {"sandbox; default-src 'none'"},
	}}
}

// disposition quotes a file name that may hold any character.
func disposition(name string) string {
	return mime.FormatMediaType("attachment", map[string]string{"filename": name})
}

func writeBytes(content []byte) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}
}

func sendFile(f paging.File, err error) (download, error) {
	d := attachment(f.Media, "", writeBytes(f.Content))
	d.header.Set("Content-Disposition", disposition(f.Name))
	d.header.Set("Content-Length", strconv.Itoa(len(f.Content)))
	return d, err
}

// streamWriter sends the headers with the first byte, so that an earlier error can still become a problem.
type streamWriter struct {
	w       http.ResponseWriter
	head    http.Header
	started bool
}

func (s *streamWriter) Write(b []byte) (int, error) {
	s.start()
	return s.w.Write(b)
}

func (s *streamWriter) start() {
	if !s.started {
		s.started = true
		maps.Copy(s.w.Header(), s.head)
		s.w.WriteHeader(http.StatusOK)
	}
}

// stream sends d. An error after the first byte cuts the connection, so that nobody takes a part for the whole.
func (a *API) stream(w http.ResponseWriter, req *request, d download) {
	s := &streamWriter{w: w, head: d.header}
	switch err := d.write(s); {
	case err == nil:
		s.start()
	case !s.started:
		a.fail(w, req, a.refuse(req, err))
	default:
		a.cfg.Log.Error("an answer broke off", "request", req.id, "route", req.route.pattern(), "err", err)
		panic(http.ErrAbortHandler)
	}
}

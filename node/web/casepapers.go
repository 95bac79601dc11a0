package web

import (
	"errors"
	"io"
	"mime"
	"net/http"
	"strings"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/letter"
	"serasi/node/web/ui"
)

func (s *Site) paperRoutes() {
	s.page("GET /kasus/{id}/berkas", unfilled((*visit).showPapers), "getCase listDocuments listLetters listCivilPapers listDoubles", casework.ReadCase)
	s.leadsTo("GET /kasus/{id}/dokumen", "berkas#dokumen", "listDocuments", casework.ReadCase)
	s.leadsTo("GET /kasus/{id}/surat", "berkas#surat", "listLetters", casework.ReadCase)
	s.upload("POST /kasus/{id}/dokumen", (*visit).addDocument, "addDocument", casework.AddToCase)
	s.upload("GET /kasus/{id}/dokumen/{doc}", (*visit).openDocument, "getDocument", casework.ReadCase)
}

// documentsPerPage is small, because the node decodes a picture for each thumbnail.
const documentsPerPage = 12

// casePapers is what the tab Berkas shows.
type casePapers struct {
	documents casework.Page[casework.Document]
	letters   casework.Page[letter.Card]
	welfare   care.File
	doubles   []caseload.Double
}

func (v *visit) showPapers(form *ui.Form) error {
	f, err := v.file()
	if err != nil {
		return err
	}
	var p casePapers
	if p.documents, err = v.cfg.Cases.Documents(v.ctx, v.by, v.caseID(), v.query("dari"), documentsPerPage); err != nil {
		return err
	}
	if v.may(casework.Find) {
		if p.letters, _, err = v.cfg.Letters.ListAndCount(v.ctx, v.by, letter.Query{Case: v.caseID(), Limit: perPage}); err != nil {
			return err
		}
	}
	if p.welfare, err = v.carePart(care.PartWelfare); err != nil {
		return err
	}
	if p.doubles, err = v.cfg.Cases.Doubles(v.ctx, v.by, v.caseID()); err != nil {
		return err
	}
	form.Action = v.casePath("dokumen")
	if v.query("kamera") != "" {
		form.Action += "?kamera=1"
	}
	return v.show(ui.PageProps{Title: v.t("tab.papers"), OwnHead: true, Form: form}, papersBody(v, form, f, p))
}

// archiveLink is for the kepala balai, who alone may take a case out.
func (v *visit) archiveLink(f caseFile) []ui.NavItem {
	if path := v.casePath("arsip"); v.may(casework.SignReport) && v.opensUnder(f, path) {
		return []ui.NavItem{{Href: path, Label: v.t("casefile.part.arsip")}}
	}
	return nil
}

func (v *visit) addDocument() error {
	form := v.plain()
	d := casework.Document{Kind: form.Value("kind"), Title: form.Trim("title"), Addendum: form.Value("addendum") != ""}
	err := casework.Faulty(casework.Fault{Field: "file", Words: "is missing"})
	if v.sent != nil {
		_, err = v.cfg.Cases.AddDocument(v.ctx, v.by, v.caseID(), d, v.sent)
	}
	return v.finish(form, faultsAt(err, "file", "content", "media"), v.showPapers, v.casePath("berkas"), v.t("casefile.document.added"))
}

// documentPolicy is the policy of a document that opens by itself, whoever sent it:
// nothing in it runs, and nothing of another address is loaded. A player requests its
// recording again with the reader's session, so the sandbox keeps the origin. The
// browser's PDF viewer shows nothing in a sandbox, so a PDF gets none.
const (
	documentPolicy = "default-src 'none'; img-src 'self'; media-src 'self'; object-src 'self'; style-src 'unsafe-inline'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'"
	sandboxed      = "; sandbox allow-same-origin"
)

// openDocument sends a document to be shown or kept, as its kind allows. Parts of it
// may be asked for: without that some players play nothing.
func (v *visit) openDocument() error {
	if v.query("kecil") != "" {
		return v.sendThumbnail()
	}
	return v.sendDocument(v.cfg.Cases.OpenDocument(v.ctx, v.by, v.caseID(), casework.DocumentID(v.part("doc"))))
}

func (v *visit) sendDocument(d casework.Document, content io.ReadCloser, err error) error {
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }() // it was only read
	m, _ := casework.MediumOf(d.Media)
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
	h := v.w.Header()
	h.Set("Content-Type", media)
	h.Set("Content-Security-Policy", policy)
	h.Set("Content-Disposition", mime.FormatMediaType(how, map[string]string{"filename": caseload.FileName(d)}))
	part := &forwardSeeker{r: content, size: d.Size}
	http.ServeContent(v.w, v.r, "", time.Time{}, part)
	v.warnIf(part.err, "a document was not sent whole")
	return nil
}

func (v *visit) sendThumbnail() error {
	picture, err := v.cfg.Cases.Thumbnail(v.ctx, v.by, v.caseID(), casework.DocumentID(v.part("doc")))
	if err != nil {
		return err
	}
	media := "image/jpeg"
	if picture == nil { // a clear picture lets the name of the format show through
		media, picture = "image/svg+xml", []byte(`<svg xmlns="http://www.w3.org/2000/svg"/>`)
	}
	return v.sendBytes(media, picture)
}

// thumbnailPath is "" for what has no thumbnail. Medical and police pictures may show injuries,
// so they appear only when somebody opens them.
func (v *visit) thumbnailPath(d casework.Document) string {
	if !caseload.HasThumbnail(d) || d.Kind == "medical" || d.Kind == "police" {
		return ""
	}
	return v.casePath("dokumen", string(d.ID)) + "?kecil=1"
}

// canBeHeard includes films: a voice recording in 3GP, WebM or MP4 begins with the same bytes as a film.
func canBeHeard(d casework.Document) bool {
	m, _ := casework.MediumOf(d.Media)
	return m.Page && (strings.HasPrefix(m.Type, "audio/") || strings.HasPrefix(m.Type, "video/"))
}

func documentFormat(d casework.Document) string {
	m, _ := casework.MediumOf(d.Media)
	return strings.ToUpper(strings.TrimPrefix(m.End, "."))
}

func documentDigests(list []casework.Document) (facts []ui.Fact) {
	for _, d := range list {
		facts = append(facts, ui.Fact{Label: d.Title, Value: d.Digest[:min(len(d.Digest), 16)]})
	}
	return facts
}

// documentSources switch the one file field between stored files and the camera.
func (v *visit) documentSources() []ui.NavItem {
	camera := v.query("kamera") != ""
	return []ui.NavItem{
		{Href: v.casePath("berkas") + "?kamera=#tambah", Label: v.t("doc.choose"), Current: !camera},
		{Href: v.casePath("berkas") + "?kamera=1#tambah", Label: v.t("doc.camera"), Current: camera},
	}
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

// acceptedMedia is what a page lets people choose from their files.
func acceptedMedia() string {
	var all []string
	for _, m := range casework.Media {
		all = append(all, m.Type, m.End)
	}
	return strings.Join(all, ",")
}

// mayRecover reports whether the reader can upload a lost document again although the case is closed.
func (f caseFile) mayRecover(list []casework.Document) bool {
	_, anyLost := casework.First(list, func(d casework.Document) bool { return !d.Lost.IsZero() })
	return anyLost && f.Can(casework.AddToCase) && f.Case.State == casework.Closed
}

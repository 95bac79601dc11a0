package casefile

import (
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/letter"
	"serasi/node/web"
	"serasi/node/web/internal/careparts"
	"serasi/node/web/ui"
)

func paperRoutes(r router) {
	r.Page("GET /kasus/{id}/berkas", web.Unfilled((*visit).showPapers),
		"getCase listDocuments listLetters listCivilPapers listDoubles", casework.ReadCase)
	r.LeadsTo("GET /kasus/{id}/dokumen", "berkas#dokumen", "listDocuments", casework.ReadCase)
	r.LeadsTo("GET /kasus/{id}/surat", "berkas#surat", "listLetters", casework.ReadCase)
	r.Upload("POST /kasus/{id}/dokumen", (*visit).addDocument, "addDocument", casework.AddToCase)
	r.Upload("GET /kasus/{id}/dokumen/{doc}", (*visit).openDocument, "getDocument", casework.ReadCase)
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
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	var p casePapers
	if p.documents, err = v.cases.Documents(v.Ctx, v.By, v.CaseID(), v.Query("dari"), documentsPerPage); err != nil {
		return err
	}
	if v.May(casework.Find) {
		if p.letters, _, err = v.letters.ListAndCount(v.Ctx, v.By, letter.Query{Case: v.CaseID(), Limit: web.PerPage}); err != nil {
			return err
		}
	}
	if p.welfare, err = careparts.ReadPart(v.Visit, v.care, care.PartWelfare); err != nil {
		return err
	}
	if p.doubles, err = v.cases.Doubles(v.Ctx, v.By, v.CaseID()); err != nil {
		return err
	}
	form.Action = v.CasePath("dokumen")
	if v.Query("kamera") != "" {
		form.Action += "?kamera=1"
	}
	return v.Show(ui.PageProps{Title: v.T("tab.papers"), OwnHead: true, Form: form}, papersBody(v, form, f, p))
}

// archiveLink is for the kepala balai, who alone may take a case out.
func (v *visit) archiveLink(f web.CaseFile) []ui.NavItem {
	if path := v.CasePath("arsip"); v.May(casework.SignReport) && v.OpensUnder(f, path) {
		return []ui.NavItem{{Href: path, Label: v.T("casefile.part.arsip")}}
	}
	return nil
}

func (v *visit) addDocument() error {
	form := v.Form()
	d := casework.Document{Kind: form.Value("kind"), Title: form.Trim("title"), Addendum: form.Value("addendum") != ""}
	err := casework.Faulty(casework.Fault{Field: "file", Words: "is missing"})
	if v.Upload != nil {
		_, err = v.cases.AddDocument(v.Ctx, v.By, v.CaseID(), d, v.Upload)
	}
	return v.Finish(form, web.FaultsAt(err, "file", "content", "media"), v.showPapers, v.CasePath("berkas"), v.T("casefile.document.added"))
}

// openDocument sends a document to be shown or kept, as its kind allows. Parts of it
// may be asked for: without that some players play nothing.
func (v *visit) openDocument() error {
	if v.Query("kecil") != "" {
		return v.sendThumbnail()
	}
	return v.SendDocument(v.cases.OpenDocument(v.Ctx, v.By, v.CaseID(), casework.DocumentID(v.Part("doc"))))
}

func (v *visit) sendThumbnail() error {
	picture, err := v.cases.Thumbnail(v.Ctx, v.By, v.CaseID(), casework.DocumentID(v.Part("doc")))
	if err != nil {
		return err
	}
	media := "image/jpeg"
	if picture == nil { // a clear picture lets the name of the format show through
		media, picture = "image/svg+xml", []byte(`<svg xmlns="http://www.w3.org/2000/svg"/>`)
	}
	return v.SendBytes(media, picture)
}

// thumbnailPath is "" for what has no thumbnail. Medical and police pictures may show injuries,
// so they appear only when somebody opens them.
func (v *visit) thumbnailPath(d casework.Document) string {
	if !caseload.HasThumbnail(d) || d.Kind == "medical" || d.Kind == "police" {
		return ""
	}
	return v.CasePath("dokumen", string(d.ID)) + "?kecil=1"
}

// lacksPreview reports whether d is a picture in a format that the node cannot decode, such as HEIC.
func lacksPreview(d casework.Document) bool {
	return strings.HasPrefix(d.Media, "image/") && !caseload.HasThumbnail(d)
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
	camera := v.Query("kamera") != ""
	return []ui.NavItem{
		{Href: v.CasePath("berkas") + "?kamera=#tambah", Label: v.T("doc.choose"), Current: !camera},
		{Href: v.CasePath("berkas") + "?kamera=1#tambah", Label: v.T("doc.camera"), Current: camera},
	}
}

// acceptedMedia is what a page lets people choose from their files.
func acceptedMedia() string {
	var all []string
	for _, m := range casework.Media {
		all = append(all, m.Type, m.End)
	}
	return strings.Join(all, ",")
}

package casefileui

import (
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/ui"
)

func paperRoutes(r router) {
	r.Page("GET /kasus/{id}/berkas", web.Unfilled((*pageRequest).showPapers),
		"getCase listDocuments listLetters listCivilPapers listDoubles", domain.ReadCase)
	r.LeadsTo("GET /kasus/{id}/dokumen", "berkas#dokumen", "listDocuments", domain.ReadCase)
	r.Upload("POST /kasus/{id}/dokumen", (*pageRequest).addDocument, "addDocument", domain.AddToCase)
	r.Upload("GET /kasus/{id}/dokumen/{doc}", (*pageRequest).openDocument, "getDocument", domain.ReadCase)
}

// documentsPerPage is small, because the node decodes a picture for each thumbnail.
const documentsPerPage = 12

// casePapers is what the tab Berkas shows.
type casePapers struct {
	documents domain.Page[domain.Document]
	letters   domain.Page[letter.Card]
	welfare   care.File
	doubles   []caseload.Double
}

func (v *pageRequest) showPapers(form *ui.Form) error {
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	var p casePapers
	if p.documents, err = v.Cases.Documents(v.Ctx, v.By, v.CaseID(), v.Query("dari"), documentsPerPage); err != nil {
		return err
	}
	if v.May(domain.Find) {
		if p.letters, _, err = v.Letters.ListAndCount(v.Ctx, v.By, letter.Query{Case: v.CaseID(), Limit: web.PerPage}); err != nil {
			return err
		}
	}
	if p.welfare, err = careparts.ReadPart(v.PageRequest, v.Care, care.PartWelfare); err != nil {
		return err
	}
	if p.doubles, err = v.Cases.Doubles(v.Ctx, v.By, v.CaseID()); err != nil {
		return err
	}
	form.Action = v.CasePath("dokumen")
	if v.Query("kamera") != "" {
		form.Action += "?kamera=1"
	}
	return v.Show(ui.PageProps{Title: v.T("tab.papers"), OwnHead: true, Form: form}, papersBody(v, form, f, p))
}

// archiveLink is for the kepala balai, who alone may take a case out.
func (v *pageRequest) archiveLink(f web.CaseFile) []ui.NavItem {
	if path := v.CasePath("arsip"); v.May(domain.SignReport) && v.OpensUnder(f, path) {
		return []ui.NavItem{{Href: path, Label: v.T("casefile.part.arsip")}}
	}
	return nil
}

func (v *pageRequest) addDocument() error {
	form := v.Form()
	d := domain.Document{Kind: form.Value("kind"), Title: form.Trim("title"), Addendum: form.Value("addendum") != ""}
	err := domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: "is missing"})
	if v.Upload != nil {
		_, err = v.Cases.AddDocument(v.Ctx, v.By, v.CaseID(), d, v.Upload)
	}
	return v.Finish(form, web.FaultsAt(err, "file", "content", "media"), v.showPapers, v.CasePath("berkas"), v.T("casefile.document.added"))
}

// openDocument sends a document to be shown or kept, as its kind allows. Parts of it
// may be asked for: without that some players play nothing.
func (v *pageRequest) openDocument() error {
	if v.Query("kecil") != "" {
		return v.sendThumbnail()
	}
	return v.SendDocument(v.Cases.OpenDocument(v.Ctx, v.By, v.CaseID(), domain.DocumentID(v.Part("doc"))))
}

func (v *pageRequest) sendThumbnail() error {
	picture, err := v.Cases.Thumbnail(v.Ctx, v.By, v.CaseID(), domain.DocumentID(v.Part("doc")))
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
func (v *pageRequest) thumbnailPath(d domain.Document) string {
	if !caseload.HasThumbnail(d) || d.Kind == "medical" || d.Kind == "police" {
		return ""
	}
	return v.CasePath("dokumen", string(d.ID)) + "?kecil=1"
}

// lacksPreview reports whether d is a picture in a format that the node cannot decode, such as HEIC.
func lacksPreview(d domain.Document) bool {
	return strings.HasPrefix(d.Media, "image/") && !caseload.HasThumbnail(d)
}

// canBeHeard includes films: a voice recording in 3GP, WebM or MP4 begins with the same bytes as a film.
func canBeHeard(d domain.Document) bool {
	m, _ := domain.MediumOf(d.Media)
	return m.Page && (strings.HasPrefix(m.Type, "audio/") || strings.HasPrefix(m.Type, "video/"))
}

func documentFormat(d domain.Document) string {
	m, _ := domain.MediumOf(d.Media)
	return strings.ToUpper(strings.TrimPrefix(m.End, "."))
}

func documentDigests(list []domain.Document) (facts []ui.Fact) {
	for _, d := range list {
		facts = append(facts, ui.Fact{Label: d.Title, Value: d.Digest[:min(len(d.Digest), 16)]})
	}
	return facts
}

// documentSources switch the one file field between stored files and the camera.
func (v *pageRequest) documentSources() []ui.NavItem {
	camera := v.Query("kamera") != ""
	return []ui.NavItem{
		{Href: v.CasePath("berkas") + "?kamera=#tambah", Label: v.T("doc.choose"), Current: !camera},
		{Href: v.CasePath("berkas") + "?kamera=1#tambah", Label: v.T("doc.camera"), Current: camera},
	}
}

// acceptedMedia is what a page lets people choose from their files.
func acceptedMedia() string {
	var all []string
	for _, m := range domain.Media {
		all = append(all, m.Type, m.End)
	}
	return strings.Join(all, ",")
}

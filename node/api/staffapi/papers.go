package staffapi

import (
	"io"
	"mime/multipart"
	"net/http"
	"strconv"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/danger"
)

func (a caseCalls) paperRoutes() {
	r, cases := a.chapter("papers"), a.cases
	r.post("/cases/{id}/notes", "addNote", domain.AddToCase, created).does("Add a note; while the case is on its way, an addendum",
		withBody(func(c call, b noteInput) (domain.Note, error) {
			return cases.Alarms().AddNote(c, c.by, c.caseID(), into[domain.Note](b), danger.Kind(b.Danger))
		}))
	r.get("/cases/{id}/notes", "listNotes", domain.ReadCase).does("Notes, newest first",
		withParams(func(c call, q Paging) (domain.Page[domain.Note], error) {
			return cases.Notes(c, c.by, c.caseID(), q.Cursor, q.Limit)
		}))
	r.post("/cases/{id}/consents", "addConsent", domain.WriteCase, or(domain.Offer), created).does(
		"Add a consent (one tick of form F4), or a refusal",
		withBody(func(c call, b consentInput) (domain.Consent, error) {
			return cases.AddConsent(c, c.by, c.caseID(), into[domain.Consent](b))
		}))
	r.get("/cases/{id}/consents", "listConsents", domain.ReadCase, or(domain.FollowUp)).does("All consents of a case, with those withdrawn",
		passID(cases.Consents))
	r.post("/cases/{id}/consents/{consent}/withdraw", "withdrawConsent", domain.WriteCase).does(
		"End a consent now, and all others about the same matter; possible in every state of a case",
		noInput(func(c call) (domain.Consent, error) {
			return cases.WithdrawConsent(c, c.by, c.caseID(), domain.ConsentID(c.param("consent")))
		}))

	documentForm := form(map[string]*huma.Schema{
		"kind":     {Type: huma.TypeString},
		"title":    {Type: huma.TypeString},
		"addendum": {Type: huma.TypeString, Enum: []any{"true", "false"}},
		"file":     {Type: huma.TypeString, Format: "binary", Description: "The last part"},
	}, "kind", "title", "file")
	r.get("/cases/{id}/documents", "listDocuments", domain.ReadCase).does("Documents, newest first, without their contents",
		withParams(func(c call, q Paging) (domain.Page[domain.Document], error) {
			return cases.Documents(c, c.by, c.caseID(), q.Cursor, q.Limit)
		}))
	r.post("/cases/{id}/documents", "addDocument", domain.AddToCase, created, streams, documentForm).does(
		"Add a document of at most 25 MiB. A form with kind, title, perhaps addendum, and file as the last part",
		noInput(a.addDocument))
	r.get("/cases/{id}/documents/{document}", "getDocument", domain.ReadCase, streams).does("The content of a document",
		noInput(a.getDocument))
	r.post("/cases/{id}/archive", "archiveCase", domain.Export, or(domain.KeepPrivacy), readOnly, streams).does(
		"A case as a ZIP that is readable without this program; an export, recorded as one",
		withBody(func(c call, b archiveInBody) (download, error) {
			f, err := a.imports.Archive(c, c.by, c.caseID(), b.Kind)
			h := http.Header{"Content-Type": {f.Media}, "Content-Disposition": {disposition(f.Name)}}
			return download{h, f.Write}, err
		}))
}

func (a caseCalls) addDocument(c call) (doc domain.Document, err error) {
	boundary, ok := formBoundary(c.media)
	if !ok {
		return doc, httpProblem(http.StatusUnsupportedMediaType, "send the document as "+multipartType)
	}
	u := &upload{parts: multipart.NewReader(c.body, boundary), sum: newFormSum()}
	file, err := u.fields()
	if err != nil {
		return doc, err
	}
	doc, err = a.cases.AddDocument(c, c.by, c.caseID(), u.doc, file)
	c.digest = u.sum.end()
	return doc, err
}

func (a caseCalls) getDocument(c call) (download, error) {
	return documentDownload(a.cases.OpenDocument(c, c.by, c.caseID(), domain.DocumentID(c.param("document"))))
}

func documentDownload(doc domain.Document, content io.ReadCloser, err error) (download, error) {
	if err != nil {
		return download{}, err
	}
	medium, _ := domain.MediumOf(doc.Media)
	d := attachment(medium.Type, "", func(w io.Writer) error {
		defer func() { _ = content.Close() }()
		_, err := io.Copy(w, content)
		return err
	})
	d.header.Set("Content-Disposition", disposition(caseload.FileName(doc)))
	d.header.Set("Content-Length", strconv.FormatInt(doc.Size, 10))
	return d, nil
}

// noteInput is a note as a caller may write one (form F6).
type noteInput struct {
	Kind         string    `json:"kind,omitempty" default:"progress" doc:"progress, visit, incident, conference or rapid assessment"`
	Text         string    `json:"text" doc:"What was observed"`
	At           time.Time `json:"at,omitzero" doc:"When it happened; without it: now"`
	Place        string    `json:"place,omitempty"`
	Profession   string    `json:"profession,omitempty" doc:"Of who writes: pekerja sosial, perawat"`
	Activity     string    `json:"activity,omitempty" doc:"What was done"`
	Response     string    `json:"response,omitempty" doc:"How the person took it"`
	FollowUp     string    `json:"followUp,omitempty"`
	Event        string    `json:"event,omitempty" doc:"For kind incident: sakit, kecelakaan, berkelahi, kekerasan, meninggalkan balai, meninggal or lainnya"`
	For          string    `json:"for,omitempty" doc:"Id of a colleague who may read the note; they get a task to do so"`
	Confidential bool      `json:"confidential,omitempty"`
	Addendum     bool      `json:"addendum,omitempty" doc:"You know that the case is on its way"`
	Corrects     string    `json:"corrects,omitempty" doc:"A note of your own that this one takes the place of; it stays readable at this balai"`
	Danger       string    `json:"danger,omitempty" into:"-" doc:"This is urgent: the kind of danger, such as other. It marks the person"`
}

type consentInput struct {
	Scope     string    `json:"scope" doc:"processing, sharing, medical or photo"`
	Recipient string    `json:"recipient,omitempty" doc:"Code of the balai, for sharing"`
	Partner   string    `json:"partner,omitempty" doc:"For sharing with one that runs no node: a hospital, an LKS"`
	Purpose   string    `json:"purpose"`
	How       string    `json:"how" doc:"written, spoken, signs, thumbprint, guardian or video"`
	GivenBy   string    `json:"givenBy" doc:"person, guardian, family or officer"`
	Name      string    `json:"name,omitempty" doc:"Who gave it, if that is not the person"`
	Witness   string    `json:"witness,omitempty"`
	Text      string    `json:"text,omitempty" doc:"Version of the consent text"`
	Language  string    `json:"language,omitempty" doc:"It was explained in"`
	Means     string    `json:"means,omitempty" doc:"speech, signs, braille, pictures or companion"`
	Why       string    `json:"why,omitempty" doc:"Why an officer gave it"`
	At        time.Time `json:"at,omitzero" doc:"When it was given; without it: now"`
	Until     time.Time `json:"until,omitzero" doc:"When it ends by itself; without it: when it is withdrawn"`
	Refused   bool      `json:"refused,omitempty" doc:"The answer was no: earlier consents end. For sharing without a recipient, all of them"`
}

type archiveInBody struct {
	Kind string `json:"kind" doc:"whole, or subject: the copy for the person it is about"`
}

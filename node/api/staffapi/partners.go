package staffapi

import (
	"io"
	"mime/multipart"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
)

// PartnerCalls returns the calls about partners and what they send.
func PartnerCalls(partners *partner.Register, district *partnerintake.StaffService) Calls {
	return func(a *API) { partnerCalls{a, partners, district}.partnerRoutes() }
}

type partnerCalls struct {
	*API
	partners *partner.Register
	district *partnerintake.StaffService
}

func (a partnerCalls) partnerRoutes() {
	r, partners := a.chapter("partners"), a.partners
	partnerETag := etag(func(p knownPartner) uint64 { return p.Version })
	partnerURL := location(func(p knownPartner) string { return "/partners/" + string(p.Code) })
	r.get("/partners", "listPartners", domain.Find, or(domain.SetUp)).does("Organisations that run no node",
		withParams(func(c call, q partnersQuery) ([]partner.Partner, error) {
			return partners.Partners(c, c.by, q.Q)
		}))
	r.get("/partners.csv", "listPartnersCSV", domain.Find, or(domain.SetUp), streams).does("The same as a table, without contact persons",
		withParams(func(c call, q partnersQuery) (download, error) {
			return c.takeAway(partners.Table(c, c.by, q.Q, c.lang))
		}))
	r.post("/partners", "addPartner", domain.SetUp, created, partnerETag, partnerURL).does(
		"Register one; it gets a code that consents can name",
		withBody(func(c call, b partnerBody) (knownPartner, error) {
			p, err := partners.Add(c, c.by, partner.Details(b))
			return knownPartner{Partner: p}, err
		}))
	r.get("/partners/{partner}", "getPartner", domain.Find, or(domain.SetUp), partnerETag, partnerURL).does(
		"One of them, with what speaks against it today",
		noInput(func(c call) (knownPartner, error) {
			p, warnings, err := partners.Partner(c, c.by, c.code())
			return knownPartner{p, warnings}, err
		}))
	r.put("/partners/{partner}", "changePartner", domain.SetUp, ifMatch, partnerETag, partnerURL).does("Change what is known of it",
		withBody(func(c call, b partnerBody) (knownPartner, error) {
			p, err := partners.Change(c, c.by, c.code(), c.version, partner.Details(b))
			return knownPartner{Partner: p}, err
		}))

	r.put("/partners/{partner}/places", "setPartnerPlaces", domain.SetUp).does("The places of an LKS as of today; all balai see them",
		withBody(func(c call, b partner.FreePlaces) (noContent, error) {
			return done(partners.SetPlaces(c, c.by, c.code(), b))
		}))
	scanForm := form(map[string]*huma.Schema{
		"title": {Type: huma.TypeString},
		"file":  {Type: huma.TypeString, Format: "binary", Description: "The last part"},
	}, "title", "file")
	r.post("/partners/{partner}/scans", "addPartnerScan", domain.SetUp, created, streams, scanForm).does(
		"Keep the scan of an agreement: a PDF or a picture of at most 25 MiB", noInput(a.addPartnerScan))
	r.get("/partners/{partner}/scans/{scan}", "getPartnerScan", domain.Find, or(domain.SetUp), streams).does("Its content", noInput(a.getPartnerScan))
	r.delete("/partners/{partner}/scans/{scan}", "dropPartnerScan", domain.SetUp).does("Remove it",
		noInput(func(c call) (noContent, error) { return done(partners.DropScan(c, c.by, c.code(), c.param("scan"))) }))
	a.inboundRoutes()

	outsideURL := location(func(o referral.PartnerReferral) string { return "/outside/" + string(o.ID) })
	r.post("/cases/{id}/outside", "referOutside", domain.Offer, created, outsideURL).does(
		"Refer somebody to a partner by letter, with a reply code", passIDBody(partners.Refer))
	r.get("/outside", "listOutside", domain.Find, or(domain.SetUp)).does("Letters to partners, the overdue first",
		withParams(func(c call, q outsidesQuery) (domain.Page[referral.PartnerReferral], error) {
			return partners.Outsides(c, c.by, into[referral.PartnerReferralQuery](q))
		}))
	r.get("/outside/{id}", "getOutside", domain.ReadCase, or(domain.FollowUp), outsideURL).does("One of them, with its reply code", passID(partners.Outside))
	r.post("/outside/{id}/answer", "answerOutside", domain.PrepareOffer, outsideURL).does(
		"Enter what the partner answered by letter or phone",
		withBody(func(c call, b ReplyBody) (referral.PartnerReferral, error) {
			return partners.Answer(c, c.by, c.handoffID(), into[referral.Reply](b))
		}))
	r.post("/outside/{id}/close", "closeOutside", domain.PrepareOffer, outsideURL).does("The answer was read: the loop is closed",
		passID(partners.Close))
	r.post("/outside/{id}/recall", "recallOutside", domain.PrepareOffer, outsideURL).does("Take the letter back; its code is void",
		withBody(func(c call, b recallInBody) (referral.PartnerReferral, error) {
			return partners.Recall(c, c.by, c.handoffID(), b.Text)
		}))
	r.post("/replies/look", "lookUpReply", noRight, public, readOnly).does(
		"For a partner: what letter a reply code belongs to; nothing of a person",
		withBody(func(c call, b lookUpInBody) (referral.PartnerReferralNote, error) {
			return partners.Note(c, c.from, b.Code)
		}))
	r.post("/replies", "reply", noRight, public).does("For a partner: answer a letter with its reply code",
		withBody(func(c call, b replyInBody) (noContent, error) {
			return done(partners.ReplyTo(c, c.from, b.Code, into[referral.Reply](b.ReplyBody)))
		}))
}

func (a partnerCalls) addPartnerScan(c call) (scan partner.AgreementScan, err error) {
	boundary, ok := formBoundary(c.media)
	if !ok {
		return scan, httpProblem(http.StatusUnsupportedMediaType, "send the document as "+multipartType)
	}
	u := &upload{parts: multipart.NewReader(c.body, boundary), sum: newFormSum()}
	file, err := u.fields()
	if err != nil {
		return scan, err
	}
	scan, err = a.partners.AddScan(c, c.by, c.code(), u.doc.Title, file)
	c.digest = u.sum.end()
	return scan, err
}

func (a partnerCalls) getPartnerScan(c call) (download, error) {
	scan, content, err := a.partners.OpenScan(c, c.by, c.code(), c.param("scan"))
	return attachment(scan.Media, scan.FileName(), func(w io.Writer) error {
		defer func() { _ = content.Close() }() // only read
		_, err := io.Copy(w, content)
		return err
	}), err
}

// partnerBody gives the schema of partner.Details its published name.
type partnerBody partner.Details

type knownPartner struct {
	partner.Partner
	Warnings []string `json:"warnings,omitempty" doc:"What speaks against it today; never a block"`
}

// A ReplyBody is what a partner answered.
type ReplyBody struct {
	Answer string `json:"answer" doc:"diterima, diterima bersyarat, daftar tunggu, ditolak, sudah dilayani or tidak datang"`
	Text   string `json:"text,omitempty" doc:"Conditions, advice, a date; no name is needed"`
	Signed string `json:"signed" doc:"Who answers, and for which office"`
}

type partnersQuery struct {
	Q string `query:"q" maxLength:"100" doc:"Part of the name, kind, services, region or code"`
}

type outsidesQuery struct {
	State   string `query:"state" enum:"open,overdue,sent,answered,closed,recalled" doc:"Without it: all"`
	Case    hexID  `query:"case"`
	Partner string `query:"partner" pattern:"^[A-Z0-9]{2,8}$" patternDescription:"the code of a partner"`
	Paging
}

type recallInBody struct {
	Text string `json:"text" doc:"Why"`
}

type lookUpInBody struct {
	Code string `json:"code" maxLength:"40" doc:"As printed in the letter"`
}

type replyInBody struct {
	Code string `json:"code" maxLength:"40" doc:"As printed in the letter"`
	ReplyBody
}

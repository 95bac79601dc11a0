package staffapi

import (
	"bytes"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/referrals/programme"
)

// LetterCalls returns the calls about letters and proposals.
func LetterCalls(letters *letter.Service, proposals *programme.Service) Calls {
	return func(a *API) {
		calls := letterCalls{a, letters, proposals}
		calls.letterRoutes()
		calls.proposalRoutes()
	}
}

type letterCalls struct {
	*API
	letters   *letter.Service
	proposals *programme.Service
}

func (a letterCalls) letterRoutes() {
	r, letters := a.chapter("letters"), a.letters
	letterETag := etag(func(v letter.View) uint64 { return v.Letter.Version })
	letterURL := location(func(v letter.View) string { return "/letters/" + string(v.Letter.ID) })
	r.post("/letters", "beginLetter", domain.PrepareOffer, or(domain.PrepareAnswer), created, letterETag, letterURL).does(
		"Draft a letter, filled with what is known; of a handoff there is one of each kind",
		withBody(func(c call, b beginLetterInBody) (letter.View, error) {
			return letters.Begin(c, c.by, into[letter.NewLetter](b))
		}))
	r.get("/letters", "listLetters", domain.Find).does("Letters, newest change first; nothing of a person stands there",
		withParams(func(c call, q listLettersQuery) (domain.Page[letter.Card], error) {
			return letters.List(c, c.by, into[letter.Query](q))
		}))
	r.get("/letters/{letter}", "getLetter", domain.ReadCase, or(domain.FollowUp, domain.PrepareAnswer), letterETag).does("One letter", passID(letters.Get))
	r.patch("/letters/{letter}", "editLetter", domain.PrepareOffer, or(domain.PrepareAnswer), ifMatch, letterETag).does(
		"Change a draft; parts are named by key, what is left out stays",
		withBody(func(c call, b letterPatchInput) (letter.View, error) {
			return letters.Edit(c, c.by, c.letterID(), c.version, into[letter.Patch](b))
		}))
	r.post("/letters/{letter}/acts/{act}", "actOnLetter", domain.Assign, or(domain.PrepareOffer, domain.Offer, domain.PrepareAnswer, domain.Answer, domain.SetUp), ifMatch, letterETag).does(
		"submit, check, initial, sign, archive, deliver, back, drop or revoke",
		withParams(func(c call, in actOnLetterIn) (letter.View, error) {
			if in.Body.Through {
				return letters.ActThrough(c, c.by, c.letterID(), c.version, letter.Act(in.Act))
			}
			return letters.Act(c, c.by, c.letterID(), c.version, letter.Act(in.Act), in.Body.Words)
		}))
	r.post("/letters/{letter}/correction", "correctLetter", domain.PrepareOffer, created, letterETag, letterURL).does(
		"Begin a letter that replaces a signed one and names it", passID(letters.Correct))
	r.post("/letters/{letter}/scan", "attachScan", domain.PrepareOffer, ifMatch, letterETag).does(
		"Say which document of the case is the scan of the signed paper",
		withBody(func(c call, b attachScanInBody) (letter.View, error) {
			return letters.Attach(c, c.by, c.letterID(), c.version, domain.DocumentID(b.Document))
		}))
	r.get("/letters/{letter}/file", "letterFile", domain.ReadCase, or(domain.FollowUp, domain.PrepareAnswer), streams).does(
		"A signed letter as a text file with its seal, which serasi letter verify reads", noInput(a.letterFile))
	r.get("/letters/{letter}/braille", "letterBraille", domain.ReadCase, or(domain.FollowUp, domain.PrepareAnswer), streams).does(
		"A letter as a BRF file: uncontracted Braille, 40 cells, 25 lines", noInput(a.letterBraille))
	r.get("/letters/{letter}/text", "letterText", domain.ReadCase, or(domain.FollowUp, domain.PrepareAnswer), streams).does(
		"A letter as plain text of so many columns, for a Braille display", withParams(a.letterText))
	r.post("/verify", "verifyLetter", noRight, public, readOnly).does(
		"Is a letter genuine: by its QR code, its file, or its code; the answer names nobody",
		withBody(func(c call, b verifyLetterInBody) (letter.Verdict, error) {
			proof := into[letter.Proof](b)
			proof.Source = c.from
			return letters.Verify(proof)
		}))

	settingsETag := etag(func(s letter.Settings) uint64 { return s.Version })
	r.get("/letters/register", "letterRegister", domain.Find).does(
		"The numbers of a year without gaps: letters, and what is void with its reason",
		withParams(func(c call, q registerQuery) ([]letter.RegisterEntry, error) {
			return letters.Register(c, c.by, q.Year)
		}))
	r.get("/letters/register.csv", "letterRegisterCSV", domain.Find, streams).does(
		"The register for a spreadsheet: UTF-8, semicolons, nothing that runs",
		withParams(func(c call, q registerQuery) (download, error) {
			var csv bytes.Buffer
			err := letters.RegisterCSV(c, c.by, q.Year, &csv)
			return attachment("text/csv; charset=utf-8", "agenda-surat.csv", writeBytes(csv.Bytes())), err
		}))
	r.get("/letters/settings", "letterSettings", domain.Find, settingsETag).does(
		"Letterheads, officials, delegations, numbering, classes and copies, with the days they hold",
		passActor(letters.Settings))
	r.put("/letters/settings", "setUpLetters", domain.Offer, or(domain.SetUp), ifMatch, settingsETag).does(
		"Replace the settings of letters; who may sign for the head only the head changes",
		withBody(func(c call, b letterSettingsInput) (letter.Settings, error) {
			return letters.SetUp(c, c.by, c.version, into[letter.Settings](b))
		}))
}

func (a letterCalls) letterFile(c call) (download, error) {
	v, err := a.letters.Print(c, c.by, c.letterID())
	if err != nil {
		return download{}, err
	}
	if v.Letter.Seal == nil {
		return download{}, domain.Conflict.Because("this letter is not signed yet")
	}
	return attachment("text/plain; charset=utf-8", "surat-"+v.Letter.Code+".txt", writeBytes(v.Letter.File())), nil
}

func (a letterCalls) letterBraille(c call) (download, error) {
	v, err := a.letters.Print(c, c.by, c.letterID())
	if err != nil {
		return download{}, err
	}
	return attachment("application/octet-stream", "surat.brf", writeBytes([]byte(v.Letter.Braille()))), nil
}

func (a letterCalls) letterText(c call, q letterTextQuery) (download, error) {
	v, err := a.letters.Print(c, c.by, c.letterID())
	if err != nil {
		return download{}, err
	}
	return attachment("text/plain; charset=utf-8", "surat.txt", writeBytes([]byte(v.Letter.Plain(q.Columns)))), nil
}

type letterTextQuery struct {
	Columns int `query:"columns" minimum:"20" maximum:"200" default:"40"`
}

type letterPatchInput struct {
	Nature     *letter.Nature    `json:"nature,omitempty" doc:"ordinary, urgent or secret"`
	Subject    *string           `json:"subject,omitempty"`
	Enclosures *string           `json:"enclosures,omitempty"`
	Class      *string           `json:"class,omitempty"`
	To         *letter.Addressee `json:"to,omitempty"`
	Parts      []letter.Part     `json:"parts,omitempty"`
	Copies     *[]string         `json:"copies,omitempty"`
}

type actOnLetterIn struct {
	Act  string `path:"act" enum:"submit,check,initial,sign,archive,deliver,back,drop,revoke"`
	Body struct {
		Words   string `json:"words,omitempty" maxLength:"1000" doc:"Why, or to whom; needed for deliver, back, drop and revoke"`
		Through bool   `json:"through,omitempty" doc:"With initial or sign: first the check and the initials that are still missing, if you may give them"`
	}
}

// letterSettingsInput is the settings without their version, which comes in If-Match.
type letterSettingsInput struct {
	Heads       []letter.Letterhead `json:"heads"`
	Officials   []letter.Official   `json:"officials,omitempty"`
	Delegations []letter.Delegation `json:"delegations,omitempty"`
	Numberings  []letter.Numbering  `json:"numberings"`
	Classes     []letter.ClassCode  `json:"classes,omitempty"`
	Copies      []letter.CopyList   `json:"copies,omitempty"`
	Checked     []letter.Kind       `json:"checked,omitempty" doc:"Kinds that others check and initial before the head signs, also if they go with a handoff"`
	Site        string              `json:"site,omitempty" doc:"Address at which strangers reach this node to verify a letter"`
}

type beginLetterInBody struct {
	Kind    string `json:"kind" doc:"referral, answer, handover, report or termination"`
	Case    string `json:"case,omitempty"`
	Handoff string `json:"handoff,omitempty"`
}

type listLettersQuery struct {
	Kind    string `query:"kind" maxLength:"20"`
	State   string `query:"state" maxLength:"20" doc:"draft, checking, initials, signing, signed, archived, delivered or dropped"`
	Case    hexID  `query:"case"`
	Handoff hexID  `query:"handoff"`
	Year    string `query:"year" pattern:"^[0-9]{4}$" patternDescription:"a year of four digits"`
	Number  string `query:"number" maxLength:"100" doc:"Part of a number, or of a case number"`
	Paging
}

type attachScanInBody struct {
	Document hexID `json:"document"`
}

type verifyLetterInBody struct {
	QR     string `json:"qr,omitempty" maxLength:"2000" doc:"Text of the QR code"`
	File   string `json:"file,omitempty" maxLength:"200000" doc:"Content of the letter's file"`
	Number string `json:"number,omitempty" maxLength:"200"`
	Code   string `json:"code,omitempty" maxLength:"20" doc:"Such as SRK-7K3M9Q2X"`
}

type registerQuery struct {
	Year string `query:"year" pattern:"^[0-9]{4}$" patternDescription:"a year of four digits" doc:"Without it: all"`
}
